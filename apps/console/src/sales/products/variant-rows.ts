import { optionFields, type Field } from '../../spreadsheet/products/product-columns.js';
import type { ProductRow } from '../../spreadsheet/products/product-rows.js';
import { lookOf, variantsMax } from '../../spreadsheet/products/variants.js';
import { shownText } from '../../spreadsheet/sheet.js';

/** The rows of one product: one for each variant, and at least one. A new row has the number 0 until it is put into its list. */
export type Variants = readonly ProductRow[];

/** The text of a field. A saved price of 89.9 is shown as 89.90. */
export function typedIn(row: ProductRow | undefined, field: Field): string {
  const cell = row?.values[field] ?? '';
  const isSavedPrice = typeof cell === 'number' && (field === 'price' || field === 'listPrice');
  return isSavedPrice ? shownText(cell).replace(/\.\d$/, '$&0') : shownText(cell);
}

/** A row that was added in the table is a product of its own. */
export const cardOf = (row: ProductRow): number => row.card ?? -row.number;
export const newCardOf = (rows: readonly ProductRow[]): number =>
  Math.max(0, ...rows.flatMap((row) => [row.number, cardOf(row)])) + 1;
export const optionNamesOf = (variants: Variants): readonly string[] => variants[0]?.optionNames ?? [];

export const withText = (row: ProductRow, field: Field, text: string): ProductRow => ({
  ...row,
  values: { ...row.values, [field]: text },
});

/** The products of a list, by their cards. */
export function productsOf(rows: readonly ProductRow[]): Map<number, ProductRow[]> {
  const products = new Map<number, ProductRow[]>();
  for (const row of rows) products.set(cardOf(row), [...(products.get(cardOf(row)) ?? []), row]);
  return products;
}

/** Replaces the rows of a card, adds a card, or removes one that has no rows. */
export function withProduct(rows: readonly ProductRow[], card: number, variants: Variants): ProductRow[] {
  let last = Math.max(card, ...rows.map(({ number }) => number));
  const own = variants.map((row) => ({ ...row, card, number: row.number || ++last }));
  const places = rows.flatMap((row, at) => (cardOf(row) === card ? [at] : []));
  // The variants of different products may alternate, and a change of a text keeps that order.
  if (places.length === own.length) return rows.map((row, at) => own[places.indexOf(at)] ?? row);
  return rows.filter((row) => cardOf(row) !== card).toSpliced(places[0] ?? rows.length, 0, ...own);
}

/** A product under another name. Its SKUs are made from that name, because no two items may share one. */
export const copyOf = (variants: Variants, title: string): Variants =>
  variants.map((row) => ({ ...row, number: 0, values: { ...row.values, title, skuId: '' } }));

/** The values of an option, in the merchant's order. */
export const valuesOf = (variants: Variants, option: number): string[] =>
  [...new Set(variants.map((row) => typedIn(row, optionFields[option]!)))].filter(Boolean);

const colourName = /colou?r|farbe|couleur|kleur|kolor|цвет|色|カラー/i;

/** The option that has a product's colours, if there are several. */
export function colourOptionOf(variants: Variants): number | null {
  const option = optionNamesOf(variants).findIndex((name) => colourName.test(name));
  return option >= 0 && valuesOf(variants, option).length > 1 ? option : null;
}

/** Whether nothing was typed into this product. Its limit may be the shop's default. */
export const isBlank = ({ values: { perAccount: _limit, ...others } }: ProductRow): boolean =>
  Object.values(others).every((cell) => cell === '');

/** Splits typed values at commas and the like, except at the decimal comma of a half size. */
export function splitValues(text: string): string[] {
  const marked = text.replaceAll(/\d+(?:,\d+)+/g, (run) => withHalves(run.split(',')).join(';'));
  return marked.split(/[，、;；]|(?<!\d),|,(?!5\b)/).flatMap((value) => value.trim() || []);
}

/** A 5 is a half in `4,5` alone, in `41,42,5` and in `4,4,5`. It is a size of its own where it fits the sequence, as in `4,5,6`. */
function withHalves(numbers: readonly string[]): string[] {
  const sizes: string[] = [];
  for (const number of numbers) {
    const last = sizes.at(-1);
    const isWhole = last !== undefined && !last.includes(',');
    const isHalf = number === '5' && isWhole && (numbers.length === 2 || Number(last) > 6 || last === sizes.at(-2));
    sizes.push(isHalf ? `${sizes.pop()},5` : number);
  }
  return sizes;
}

/** One row for each combination of the other options. */
function withoutTwins(variants: Variants, option: number): ProductRow[] {
  const others = optionFields.filter((_, at) => at !== option);
  const keys = variants.map((row) => JSON.stringify(others.map((field) => typedIn(row, field))));
  return variants.filter((_, at) => keys.indexOf(keys[at]!) === at);
}

/**
 * Adds values to an option. Each new variant is like an existing one, but has no units and no SKU yet.
 * @returns null if the product would have too many variants
 */
export function withValues(variants: Variants, option: number, values: readonly string[]): Variants | null {
  const field = optionFields[option]!;
  let rows = variants;
  for (const value of values) {
    const known = valuesOf(rows, option);
    if (known.some((one) => lookOf(one) === lookOf(value))) continue;
    const added = withoutTwins(rows, option).map((row) => ({
      ...row,
      number: 0,
      values: { ...row.values, [field]: value, skuId: '', quota: '' },
    }));
    rows = known.length === 0 ? rows.map((row) => withText(row, field, value)) : [...rows, ...added];
    if (rows.length > variantsMax) return null;
  }
  return rows;
}

/** Removes the variants with this value. The last value only leaves its option empty. */
export function withoutValue(variants: Variants, option: number, value: string): Variants {
  const field = optionFields[option]!;
  const others = variants.filter((row) => typedIn(row, field) !== value);
  return others.length > 0 ? others : variants.map((row) => withText(row, field, ''));
}

export const withOptionNames = (variants: Variants, optionNames: readonly string[]): Variants =>
  variants.map((row) => ({ ...row, optionNames }));

/** Removes an option. Of the variants that differed only in it, the first stays. */
export function withoutOption(variants: Variants, option: number): Variants {
  const rows = withoutTwins(variants, option).map((row) => {
    const [option1 = '', option2 = ''] = optionFields.map((field) => typedIn(row, field)).toSpliced(option, 1);
    return { ...row, values: { ...row.values, option1, option2, option3: '' } };
  });
  return withOptionNames(rows, optionNamesOf(variants).toSpliced(option, 1));
}
