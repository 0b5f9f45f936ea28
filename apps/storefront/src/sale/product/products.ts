import { optionsOf, productName, returningUnits, type SaleItem } from '@floodgate/client';

/** What an item has even without its stock. */
type Described = Pick<SaleItem, 'options' | 'imageUrl' | 'moreImageUrls'>;
/** A value for each option of a product, by the option's name. */
export type Values = ReadonlyMap<string, string>;

/** Whether all items are one product, so that the sale is a product page. */
export const isOneProduct = (items: readonly SaleItem[]): boolean =>
  items.length === 1 || items.every(({ product }) => product !== undefined && product === items[0]?.product);

export const valuesOf = ({ options = [] }: Described): Values =>
  new Map(options.map(({ name, value }) => [name, value]));

/** One item that stands for several variants: it has their lowest price and all their units. It has no id, so it cannot be reserved. */
export function summaryOf(variants: readonly SaleItem[]): SaleItem | undefined {
  const inStock = variants.filter(({ soldOut }) => !soldOut);
  const [cheapest] = (inStock[0] ? inStock : variants).toSorted((a, b) => a.price.amount - b.price.amount);
  const total = (count: (item: SaleItem) => number): number => variants.reduce((sum, item) => sum + count(item), 0);
  const units = { quota: total(({ quota }) => quota), remaining: total(({ remaining }) => remaining) };
  const returning = { unpaid: total(returningUnits), dueAfterClose: false };
  const pulled = variants.every((item) => item.pulled) || undefined;
  return cheapest && { ...cheapest, ...units, ...returning, pulled, id: '', title: productName(cheapest) };
}

const isSize = (name: string): boolean => /size|grö(ß|ss)e|taille|talla|taglia|maat|尺|码/i.test(name);

export const hasSizes = ({ options = [] }: SaleItem): boolean => options.some(({ name }) => isSize(name));

/** The option that is the size: by its name, or else the last one without swatches. */
export function sizeOptionOf(variants: readonly SaleItem[]): string | undefined {
  const names = [...optionsOf(variants).keys()];
  const swatchOption = swatchOptionOf(variants);
  return names.find(isSize) ?? names.findLast((name) => name !== swatchOption);
}

/** The option whose values each have photos of their own, usually the colour. */
export function swatchOptionOf(variants: readonly SaleItem[]): string | undefined {
  const withPhoto = variants.filter(({ imageUrl }) => imageUrl);
  const photos = new Set(withPhoto.map(({ imageUrl }) => imageUrl)).size;
  const hasOwnPhotos = (name: string, values: Set<string>): boolean => {
    const pairs = new Set(withPhoto.map((item) => `${item.imageUrl} ${valuesOf(item).get(name)}`));
    return pairs.size === photos && optionsOf(withPhoto).get(name)?.size === values.size;
  };
  const fewestFirst = [...optionsOf(variants)].sort(([, a], [, b]) => a.size - b.size);
  return fewestFirst.find(([name, values]) => values.size > 1 && !isSize(name) && hasOwnPhotos(name, values))?.[0];
}

export const picturesOf = ({ imageUrl, moreImageUrls = [] }: Described): string[] =>
  imageUrl ? [imageUrl, ...moreImageUrls] : moreImageUrls;

/**
 * The variant whose pictures stand for these values, also if their combination does not exist or has no picture. The option with the
 * fewest values counts most, because that is usually the colour and not the size.
 */
export function pictured<Item extends Described>(variants: readonly Item[], values: Values): Item | undefined {
  const options = optionsOf(variants);
  const likeness = (item: Item): number =>
    (item.options ?? []).reduce(
      (sum, { name, value }) => sum + (values.get(name) === value ? 1 / (options.get(name)?.size ?? 1) : 0),
      0,
    );
  return variants.filter((item) => picturesOf(item).length > 0).sort((a, b) => likeness(b) - likeness(a))[0];
}

/** How many values to put in a row, so that the longest fits on a phone and the rows are equally full: twelve sizes make two rows of six. */
export function columnsFor(values: readonly string[]): number {
  // Chinese characters are twice as wide.
  const longest = Math.max(...values.map((value) => value.replaceAll(/[\u2e80-\uffff]/g, '..').length));
  const fitting = Math.max(1, Math.min(8, Math.floor(36 / (longest + 2))));
  return Math.ceil(values.length / Math.ceil(values.length / fitting));
}

/** The discount in whole percent. It is rounded down, so that the page never promises too much. */
export const discountOf = ({ price, listPrice }: Pick<SaleItem, 'price' | 'listPrice'>): number =>
  listPrice && listPrice.amount > price.amount
    ? Math.floor((100 * (listPrice.amount - price.amount)) / listPrice.amount)
    : 0;
