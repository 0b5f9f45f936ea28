import type { JSX } from 'preact';
import { Field } from '../../parts/field.js';
import { readLimit } from '../../spreadsheet/products/check.js';
import { useProductTexts } from '../products/products-texts.js';
import type { Assortment } from './assortment.js';
import { useErrorTexts } from './error-texts.js';

/** The limit of a file's products that have none of their own. It counts when somebody leaves the field, like the tax rate. */
export function LimitField(props: { assortment: Assortment; onChange: (next: Assortment) => void }): JSX.Element {
  const { assortment, onChange } = props;
  const t = useProductTexts();
  const { fields } = useErrorTexts();
  const { rules } = assortment;
  const error = readLimit(rules.productLimit) === undefined ? fields['no-number'] : null;
  return (
    <div class="tax-field">
      <Field label={t.limit} hint={t.limitForAllHint} error={error}>
        <input
          name="productLimit"
          inputMode="numeric"
          placeholder={t.noLimit}
          defaultValue={rules.productLimit}
          onChange={({ currentTarget }) =>
            onChange({ ...assortment, rules: { ...rules, productLimit: currentTarget.value } })
          }
        />
      </Field>
    </div>
  );
}
