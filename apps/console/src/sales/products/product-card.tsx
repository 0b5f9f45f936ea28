import type { ComponentProps, JSX } from 'preact';
import { Field, Input } from '../../parts/field.js';
import { PictureField } from '../../pictures/picture-field.js';
import { picturesIn, picturesMax } from '../../spreadsheet/products/check.js';
import { optionFields, type Field as Column } from '../../spreadsheet/products/product-columns.js';
import { ColourPictures } from './colour-pictures.js';
import { OptionFields } from './option-fields.js';
import { useFixed } from '../terms/fixed-fields.js';
import { useProductTexts } from './products-texts.js';
import { isCommonError, VariantList, type ProductProps } from './variant-list.js';
import { colourOptionOf, optionNamesOf, typedIn, valuesOf, withText } from './variant-rows.js';

interface Props extends ProductProps {
  /** Whether the sale has a tax rate, from which this product may differ. */
  hasTax: boolean;
  onDuplicate: () => void;
  onRemove: () => void;
}

/** One product. What is typed here counts for all its variants. */
export function ProductCard({ hasTax, onDuplicate, onRemove, ...props }: Props): JSX.Element {
  const { variants, currency, skus, errorOf, onChange } = props;
  const t = useProductTexts();
  const fixed = useFixed();
  const first = variants[0]!;
  const hasVariants = optionNamesOf(variants).some((_, option) => valuesOf(variants, option).length > 0);
  const colours = colourOptionOf(variants);
  const title = typedIn(first, 'title');
  // The check takes a product that has the name of another for a variant without options.
  const isTaken = !hasVariants && errorOf(variants, optionFields) !== undefined;
  const field = (name: Column, placeholder = '') => {
    const isSame = variants.every((row) => typedIn(row, name) === typedIn(first, name));
    // A wrong price of some variants is shown beside them.
    const isOwn = name === 'price' || name === 'listPrice' ? isCommonError(variants, name, errorOf) : isSame;
    return {
      name: `product ${name}`,
      autocomplete: 'off',
      error: isOwn ? errorOf(variants, [name]) : null,
      ...(isSame ? { value: typedIn(first, name), placeholder } : { value: '', placeholder: t.varies }),
      disabled: fixed.item(name),
      onText: (text: string) => onChange(variants.map((row) => withText(row, name, text))),
    };
  };
  /** Variants with their own pictures or description keep them. */
  const setShared = (name: Column, text: string): void =>
    onChange(variants.map((row) => (typedIn(row, name) === typedIn(first, name) ? withText(row, name, text) : row)));
  return (
    <div class="card product-card" role="group" aria-label={title || t.newProduct}>
      <Input {...field('title')} {...(isTaken && { error: t.errors.repeated })} label={t.name} />
      {colours === null && (
        <PictureField
          label={t.pictures}
          error={errorOf([first], ['imageUrl'])}
          urls={picturesIn(first)}
          countMax={picturesMax}
          onChange={(urls) => setShared('imageUrl', urls.join(' '))}
        />
      )}
      <Field label={t.description} error={errorOf([first], ['description'])}>
        <textarea
          name="product description"
          value={typedIn(first, 'description')}
          onInput={({ currentTarget }) => setShared('description', currentTarget.value)}
        />
      </Field>
      <div class="numbers">
        <Input {...field('price')} label={t.price(currency)} inputMode="decimal" />
        <Input {...field('listPrice', t.optional)} label={t.oldPrice} inputMode="decimal" />
        {!hasVariants && <Input {...field('quota')} label={t.units} inputMode="numeric" />}
        <Input
          {...field('perAccount', t.noLimit)}
          label={t.limit}
          hint={hasVariants ? t.variantLimitHint : t.limitHint}
          inputMode="numeric"
        />
        {!hasVariants && <Input {...field('skuId', skus.get(first.number) || t.optional)} label={t.sku} />}
        {hasTax && <Input {...field('taxRate', t.optional)} label={t.taxRate} />}
      </div>
      {variants.some((row) => typedIn(row, 'listPrice') !== '') && <small>{t.oldPriceHint}</small>}
      {!fixed.item('skuId') && <OptionFields variants={variants} onChange={onChange} />}
      {colours !== null && <ColourPictures {...props} option={colours} />}
      {hasVariants && <UnitsForAll {...field('quota')} label={t.unitsForAll} />}
      {hasVariants && <VariantList {...props} />}
      {!fixed.item('skuId') && <ProductActions onDuplicate={onDuplicate} onRemove={onRemove} />}
    </div>
  );
}

/** Fills in the units of every variant. Each variant shows its own error. */
function UnitsForAll(field: ComponentProps<typeof Input>): JSX.Element {
  return (
    <div class="numbers">
      <Input {...field} error={null} inputMode="numeric" />
    </div>
  );
}

function ProductActions({ onDuplicate, onRemove }: Pick<Props, 'onDuplicate' | 'onRemove'>): JSX.Element {
  const t = useProductTexts();
  return (
    <div class="row end">
      <button class="link duplicate-product" onClick={onDuplicate}>
        {t.duplicate}
      </button>
      <button class="link remove-product" onClick={onRemove}>
        {t.remove}
      </button>
    </div>
  );
}
