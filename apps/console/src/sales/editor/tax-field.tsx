import type { JSX } from 'preact';
import { Field } from '../../parts/field.js';
import { readTaxRate } from '../../spreadsheet/tax-rate.js';
import { useTaxTexts } from '../tax-texts.js';
import { useFixed } from '../terms/fixed-fields.js';
import type { Assortment } from './assortment.js';
import { useErrorTexts } from './error-texts.js';

/** The tax rate of the products without their own. It counts when somebody leaves the field, because each change checks the whole list. */
export function TaxField(props: { assortment: Assortment; onChange: (next: Assortment) => void }): JSX.Element {
  const { assortment, onChange } = props;
  const t = useTaxTexts();
  const { cells } = useErrorTexts();
  const { rules } = assortment;
  const error = readTaxRate(rules.taxRate) === 'no-rate' ? cells['no-rate']('') : null;
  return (
    <div class="tax-field">
      <Field label={t.forAll} hint={t.forAllHint} error={error}>
        <input
          name="taxRate"
          disabled={useFixed().item('taxRate')}
          inputMode="decimal"
          placeholder={t.none}
          defaultValue={rules.taxRate}
          onChange={({ currentTarget }) =>
            onChange({ ...assortment, rules: { ...rules, taxRate: currentTarget.value } })
          }
        />
      </Field>
    </div>
  );
}
