import { because, fieldError, type Cause } from '@floodgate/contracts';
import type { InputError, SaleInput } from './draft/sale-input-schema.js';
import type { SaleItem } from './sale.js';

type Item = Pick<SaleInput['items'][number], 'title' | 'product' | 'options' | 'productLimit' | 'extra'>;
type StoredItem = Item & Pick<SaleItem, 'formerTitles'>;

/** A page shows all variants of a product on one card. */
export const variantsMax = 250;

/** A client that sends a title back has read it at most so many corrections ago. */
const formerTitlesMax = 10;

/**
 * The title to store. Orders, mails, slips, exports and payments show only the title, so it must name the variant: "Runner (Black, 42)".
 * A title of the merchant's own stays as it is.
 * @param stored the item before this change. Clients send its title back, also if they change the product or an option. If they
 * repeat that request, the title is a former one
 */
export function titleOf(item: Item, stored?: StoredItem): string {
  const { title, product } = item;
  const isMade = title === undefined || title === product || (stored && madeTitles(stored).includes(title));
  return (isMade ? fullTitle(item) : undefined) ?? title ?? '';
}

/** The changed item, with the titles that were made for it before. */
export function withFormerTitles(item: SaleItem, before: SaleItem | undefined): SaleItem {
  const present = fullTitle(item);
  const former = before ? madeTitles(before).filter((title) => title !== present) : [];
  return former.length > 0 ? { ...item, formerTitles: former.slice(-formerTitlesMax) } : item;
}

function madeTitles(item: StoredItem): string[] {
  const { formerTitles = [] } = item;
  const present = fullTitle(item);
  return present === undefined ? formerTitles : [...formerTitles, present];
}

const fullTitle = ({ product, options }: Item): string | undefined =>
  product && options?.length ? `${product} (${options.map(({ value }) => value).join(', ')})` : undefined;

/**
 * Finds variants that a page cannot offer with one row of buttons for each option, that an order cannot tell apart, or
 * that disagree about their limit or about being an extra.
 */
export function variantErrors(items: SaleInput['items'], stored: SaleInput['items'] = []): InputError[] {
  const before = new Map(stored.map((item) => [item.skuId, item]));
  const variants = items.flatMap((item, index): Variant[] => {
    const { skuId, product, options } = item;
    if (!product || !options?.length) return [];
    const names = JSON.stringify(options.map(({ name }) => name));
    const values = JSON.stringify(options.map(({ value }) => value));
    return [
      {
        index,
        skuId,
        product,
        names,
        values,
        limit: item.productLimit ?? null,
        isExtra: Boolean(item.extra),
        title: titleOf(item, before.get(skuId)),
      },
    ];
  });
  const products = Map.groupBy(variants, ({ product }) => product);
  return [...items.flatMap(itemErrors), ...[...products.values()].flatMap(productErrors)];
}

/** `names` and `values` are JSON, so that they can be compared. */
type Variant = { index: number; limit: number | null; isExtra: boolean } & Record<
  'skuId' | 'product' | 'names' | 'values' | 'title',
  string
>;

const errorAt = (index: number, field: keyof Item, cause: Cause): InputError[] => [
  fieldError(`/items/${index}/${field}`, cause),
];

function itemErrors({ title, product, options }: Item, index: number): InputError[] {
  const names = options?.map(({ name }) => name) ?? [];
  if (!product && names.length > 0) return errorAt(index, 'product', 'product-needed');
  if (!product) return title === undefined ? errorAt(index, 'title', 'required') : [];
  if (names.length === 0) return errorAt(index, 'options', 'options-needed');
  return new Set(names).size < names.length ? errorAt(index, 'options', 'option-names-repeated') : [];
}

function productErrors(variants: readonly Variant[]): InputError[] {
  const surplus = variants[variantsMax];
  if (surplus) return errorAt(surplus.index, 'product', because('too-many-variants', { max: variantsMax }));
  return variants.flatMap(({ index, names, values, title, limit, isExtra }, place) => {
    const earlier = variants.slice(0, place);
    const [first] = earlier;
    if (first && names !== first.names)
      return errorAt(index, 'options', because('option-names-differ', { names: first.names, skuId: first.skuId }));
    if (first && limit !== first.limit)
      return errorAt(
        index,
        'productLimit',
        because('product-limit-differs', { skuId: first.skuId, limit: first.limit }),
      );
    if (first && isExtra !== first.isExtra)
      return errorAt(index, 'extra', because('product-extra-differs', { skuId: first.skuId }));
    const twin = earlier.find((other) => other.names === names && other.values === values);
    if (twin) return errorAt(index, 'options', because('options-repeated', { skuId: twin.skuId }));
    const namesake = earlier.find((other) => other.title === title);
    return namesake ? errorAt(index, 'title', because('title-repeated', { skuId: namesake.skuId })) : [];
  });
}
