import type { Money, Schemas } from '@floodgate/client';
import { amountText } from '@floodgate/contracts/tables';
import { openBook, sheetOf, type OpenedFile } from '../../spreadsheet/columns/opened-file.js';
import type { Product } from '../../spreadsheet/products/check.js';
import { possibleCurrencies } from '../../spreadsheet/products/currency.js';
import { optionFields, productLayout, type Field } from '../../spreadsheet/products/product-columns.js';
import { productRows, textOf, type ProductRow } from '../../spreadsheet/products/product-rows.js';
import type { Rules } from '../../spreadsheet/products/read-numbers.js';
import { fromShop } from '../../spreadsheet/products/shop-exports.js';
import type { Cell, Workbook } from '../../spreadsheet/sheet.js';
import { taxRateText } from '../../spreadsheet/tax-rate.js';

export type SaleItem = Schemas['SaleItem'];
export type ProductFile = OpenedFile<Field>;

/** The products of a sale while somebody works on them. What was typed stays apart from the file, so it survives other columns. */
export interface Assortment {
  file: ProductFile | null;
  /** Rows that come from no file. */
  rows: readonly ProductRow[];
  rules: Rules;
  edits: Readonly<Record<number, Partial<Record<Field, string>>>>;
  removed: readonly number[];
}

/** A new assortment, or a change of the newest one. Undo needs the latter: other things may have been typed since. */
export type AssortmentChange = Assortment | ((newest: Assortment) => Assortment);

const noRules: Rules = { currency: null, mark: null, quota: null };
export const emptyRow = (number: number): ProductRow => ({ number, values: {} });
export const noAssortment: Assortment = { file: null, rows: [], rules: noRules, edits: {}, removed: [] };

/** Opens a file with the sheet, header and columns that fit best. */
export const opened = (name: string, book: Workbook): Assortment =>
  withFile(noAssortment, openBook(productLayout, name, { ...book, sheets: book.sheets.map(fromShop) }));

/** After an answer about the file. What was said about other cells does not count for those that are read now. */
export function withFile(assortment: Assortment, file: ProductFile): Assortment {
  const { file: before, rules } = assortment;
  const isSameSheet = before?.sheet === file.sheet;
  const isSame = (field: Field): boolean => isSameSheet && before.header.columns[field] === file.header.columns[field];
  const base = isSameSheet ? { ...assortment, file } : { ...noAssortment, file };
  if (isSame('price') && isSame('quota')) return base;
  const [first = null, ...others] = currenciesOf(file);
  const currency = isSame('price') ? rules.currency : others.length === 0 ? first : null;
  return {
    ...base,
    rules: {
      ...noRules,
      currency,
      quota: base.rules.quota,
      ...(base.rules.taxRate && { taxRate: base.rules.taxRate }),
    },
  };
}

/** The cells of the column with the prices. */
export function pricesOf(file: ProductFile): Cell[] {
  const { at, columns } = file.header;
  const below = sheetOf(file).rows.slice(at + 1);
  return below.map(({ cells }) => cells[columns.price ?? -1] ?? '').filter((cell) => /\d/.test(String(cell)));
}

/** The currencies that the prices can be in, by their cells, their heading and the number formats. */
export function currenciesOf(file: ProductFile): string[] {
  const { rows, units } = sheetOf(file);
  const { at, columns } = file.header;
  if (columns.price === undefined) return [];
  const named = possibleCurrencies([rows[at]?.cells[columns.price] ?? '', ...pricesOf(file)]);
  return named.length > 0 ? named : possibleCurrencies(units);
}

/** All rows with what was typed, without the removed ones. */
export function typedRows({ file, rows, edits, removed }: Assortment): ProductRow[] {
  const gone = new Set(removed);
  return [...(file ? productRows(file) : []), ...rows]
    .filter(({ number }) => !gone.has(number))
    .map((row) => (edits[row.number] ? { ...row, values: { ...row.values, ...edits[row.number] } } : row));
}

/** The rows that are checked. A typed product without a SKU gets one from its name, such as `trail-runner-42`. */
export const rowsOf = (assortment: Assortment): ProductRow[] =>
  typedRows(assortment).map((row) => {
    const { card, values } = row;
    if (card === undefined || textOf(values.skuId) !== '' || textOf(values.title) === '') return row;
    const [title = '', ...options] = [values.title, ...optionFields.map((field) => values[field])].map(slugOf);
    const skuId = [title.replace(/(?<=^.{30}).*/u, '') || `product-${card}`, ...options].filter(Boolean).join('-');
    return { ...row, values: { ...values, skuId } };
  });

const slugOf = (cell: Cell | undefined): string =>
  (
    textOf(cell)
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}+]+/gu) ?? []
  ).join('-');

export interface SaleResult {
  /** The variants of a product count as one. */
  products: number;
  variants: number;
  units: number;
  lowest: Money;
  highest: Money;
}

/** What a sale with these items sells. Null if there are none. */
export function resultOf(items: readonly Product[]): SaleResult | null {
  const prices = items.map(({ price }) => price).toSorted((a, b) => a.amount - b.amount);
  const [lowest, highest] = [prices[0], prices.at(-1)];
  if (!lowest || !highest) return null;
  return {
    products: new Set(items.map((item) => item.product ?? item)).size,
    variants: items.filter(({ product }) => product !== undefined).length,
    units: items.reduce((sum, { quota }) => sum + quota, 0),
    ...{ lowest, highest },
  };
}

export const withEdit = (assortment: Assortment, row: number, field: Field, text: string): Assortment => ({
  ...assortment,
  edits: { ...assortment.edits, [row]: { ...assortment.edits[row], [field]: text } },
});

/** Adds an empty row behind all others. */
export function withNewRow(assortment: Assortment): Assortment {
  const { file, rows } = assortment;
  const last = file?.book.sheets[file.sheet]?.rows.at(-1)?.number ?? 0;
  const number = Math.max(last, ...rows.map((row) => row.number)) + 1;
  // A new row may be another variant.
  const optionNames = file && productRows(file).findLast((row) => row.optionNames?.some(Boolean))?.optionNames;
  return { ...assortment, rows: [...rows, { ...emptyRow(number), ...(optionNames && { optionNames }) }] };
}

/** The tax rate that all these items have, or an empty text. */
export const commonTaxRate = (items: readonly SaleItem[]): string =>
  new Set(items.map(({ taxRate }) => taxRate)).size === 1 ? taxRateText(items[0]?.taxRate) : '';

/** The items of a sale as rows, so that they can be changed like those of a file. */
export function rowsOfItems(items: readonly SaleItem[]): ProductRow[] {
  const hasOneRate = commonTaxRate(items) !== '';
  const cards = new Map(items.map((item, at) => [item.product ?? item, at + 1]));
  return items.map((item, at) => ({
    number: at + 1,
    card: cards.get(item.product ?? item)!,
    optionNames: item.options?.map(({ name }) => name) ?? [],
    values: {
      ...{ skuId: item.skuId, title: item.product ?? item.title, quota: item.quota },
      ...Object.fromEntries(item.options?.map(({ value }, option) => [optionFields[option], value]) ?? []),
      price: Number(amountText(item.price)),
      listPrice: item.listPrice ? Number(amountText(item.listPrice)) : '',
      taxRate: hasOneRate ? '' : taxRateText(item.taxRate),
      perAccount: item.perAccount ?? '',
      imageUrl: [item.imageUrl ?? [], item.moreImageUrls ?? []].flat().join(' '),
      description: item.description ?? '',
    },
  }));
}

/** The items that the API gets. What the rows do not have, such as waves and delivery notes, stays as it is in the sale. */
export function itemsFrom(
  products: readonly Product[],
  kind: SaleItem['kind'],
  present: readonly SaleItem[] = [],
): Schemas['SaleItemInput'][] {
  const known = new Map(present.map((item) => [item.skuId, item]));
  return products.map((product) => {
    const before = known.get(product.skuId);
    const { id: _id, stockVersion: _version, waves, ...item } = before ?? { kind };
    const changed = {
      ...{ ...item, description: null, taxRate: null },
      ...(before?.product && { product: null, options: null }),
      ...(before?.moreImageUrls && { moreImageUrls: null }),
      ...product,
      // A variant may have a title of its own, which the rows do not show.
      ...(before?.product && isSameVariant(before, product) && { title: before.title }),
    };
    // The sum of the waves is the quota, so another quota needs no waves.
    const hasWaves = waves && waves.reduce((sum, { units }) => sum + units, 0) === product.quota;
    return hasWaves ? { ...changed, waves } : changed;
  });
}

const isSameVariant = (item: SaleItem, { product, options = [] }: Product): boolean =>
  item.product === product &&
  item.options?.length === options.length &&
  item.options.every(({ value }, at) => value === options[at]?.value);
