import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Input } from '../../parts/field.js';
import { PictureField } from '../../pictures/picture-field.js';
import { picturesIn, picturesMax } from '../../spreadsheet/products/check.js';
import { optionFields, type Field } from '../../spreadsheet/products/product-columns.js';
import type { ProductRow } from '../../spreadsheet/products/product-rows.js';
import { optionsOf } from '../../spreadsheet/products/variants.js';
import { useFixed } from '../terms/fixed-fields.js';
import { useProductTexts } from './products-texts.js';
import { colourOptionOf, typedIn, withText, type Variants } from './variant-rows.js';

/** What is wrong in one of these fields of these rows. */
export type ErrorOf = (variants: Variants, fields: readonly Field[]) => string | undefined;

export interface ProductProps {
  variants: Variants;
  currency: string | null;
  /** The SKU of each row, also if it is made from the name. */
  skus: ReadonlyMap<number, string>;
  errorOf: ErrorOf;
  onChange: (variants: Variants) => void;
}

/** Whether all variants have the same wrong text in a field of their product. The product shows that fault once. */
export const isCommonError = (variants: Variants, field: Field, errorOf: ErrorOf): boolean =>
  variants.every((row) => typedIn(row, field) === typedIn(variants[0], field) && errorOf([row], [field]) !== undefined);

/** The units of each variant, and what else it has of its own. */
export function VariantList(props: ProductProps): JSX.Element {
  const t = useProductTexts();
  const { variants } = props;
  const common: Field[] = (['price', 'listPrice'] as const).filter((field) =>
    isCommonError(variants, field, props.errorOf),
  );
  const errorOf: ErrorOf = (rows, fields) =>
    props.errorOf(
      rows,
      fields.filter((field) => !common.includes(field)),
    );
  const hasPictures = colourOptionOf(variants) === null;
  return (
    <ul class="variant-list" aria-label={t.variants}>
      {variants.map((row) => (
        <Variant key={row.number} {...props} row={row} errorOf={errorOf} hasPictures={hasPictures} />
      ))}
    </ul>
  );
}

interface VariantProps extends ProductProps {
  row: ProductRow;
  /** False if the pictures are set by colour. */
  hasPictures: boolean;
}

function Variant({ row, hasPictures, variants, currency, skus, errorOf, onChange }: VariantProps): JSX.Element {
  const t = useProductTexts();
  const fixed = useFixed();
  const [isWanted, setWanted] = useState(false);
  const isOpen = isWanted || errorOf([row], ['skuId', 'listPrice', 'variantLimit']) !== undefined;
  const name = optionsOf(row)
    .map(({ value }) => value)
    .join(' / ');
  const set = (field: Field, text: string): void =>
    onChange(variants.map((one) => (one === row ? withText(row, field, text) : one)));
  const input = (field: Field) => ({
    name: `variant ${field}`,
    autocomplete: 'off',
    value: typedIn(row, field),
    error: errorOf([row], [field]),
    disabled: fixed.item(field),
    onText: (text: string) => set(field, text),
  });
  return (
    <li>
      <div role="group" aria-label={name}>
        <div class="variant-name">
          <b dir="auto">{name}</b> <small class="fault">{errorOf([row], optionFields)}</small>
        </div>
        <Input {...input('quota')} label={t.units} inputMode="numeric" />
        <Input {...input('price')} label={t.price(currency)} inputMode="decimal" />
        <button class="link" aria-expanded={isOpen} onClick={() => setWanted(!isOpen)}>
          {isOpen ? t.less : t.details}
        </button>
        {isOpen && (
          // It stays open while somebody corrects the error that has opened it.
          <div class="variant-details" onFocusIn={() => setWanted(true)}>
            <div class="numbers">
              <Input {...input('listPrice')} label={t.oldPrice} inputMode="decimal" />
              <Input {...input('variantLimit')} label={t.variantLimit} placeholder={t.noLimit} inputMode="numeric" />
              <Input {...input('skuId')} label={t.sku} placeholder={skus.get(row.number)} />
            </div>
            {hasPictures && (
              <PictureField
                label={t.ownPictures}
                urls={picturesIn(row)}
                countMax={picturesMax}
                onChange={(urls) => set('imageUrl', urls.join(' '))}
              />
            )}
            {variants.length > 1 && !fixed.item('skuId') && (
              <button class="link" onClick={() => onChange(variants.filter((one) => one !== row))}>
                {t.removeVariant}
              </button>
            )}
          </div>
        )}
      </div>
    </li>
  );
}
