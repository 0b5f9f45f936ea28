import type { Schemas } from '@floodgate/client';
import { amountText } from '@floodgate/contracts/tables';
import { productRows, type Product, type ProductRow, type Rules } from '../../spreadsheet/check.js';
import { findHeader, likelySheet, type Columns, type Field, type Header } from '../../spreadsheet/columns.js';
import { commonCurrency } from '../../spreadsheet/currency.js';
import type { Workbook } from '../../spreadsheet/sheet.js';

export type SaleItem = Schemas['SaleItem'];

/** A file, and what the merchant has said about it. */
export interface OpenedFile {
  name: string;
  book: Workbook;
  /** The position of the chosen sheet. */
  sheet: number;
  header: Header;
  withoutHidden: boolean;
}

/** The products of a sale while somebody works on them. What was typed stays apart from the file, so it survives other columns. */
export interface Assortment {
  file: OpenedFile | null;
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
export function opened(name: string, book: Workbook, currency: string | null): Assortment {
  const sheet = likelySheet(book.sheets);
  const header = findHeader(book.sheets[sheet]!);
  const file = { name, book, sheet, header, withoutHidden: false };
  return { ...noAssortment, file, rules: { ...noRules, currency: currencyOf(file) ?? currency } };
}

/** Another sheet begins anew: its rows have nothing to do with what was typed. */
export function withSheet(assortment: Assortment, sheet: number): Assortment {
  const file = { ...assortment.file!, sheet, header: findHeader(assortment.file!.book.sheets[sheet]!) };
  const currency = currencyOf(file) ?? assortment.rules.currency;
  return { ...assortment, file, rules: { ...noRules, currency }, edits: {}, removed: [] };
}

/** A column has one meaning, and a meaning has one column. */
export function withColumn({ at, columns }: Header, column: number, field: Field | ''): Header {
  const others = Object.entries(columns).filter(([name, place]) => place !== column && name !== field);
  return { at, columns: { ...(Object.fromEntries(others) as Columns), ...(field ? { [field]: column } : {}) } };
}

/** The currency that prices, headings and number formats name. */
function currencyOf({ book, sheet, header }: OpenedFile): string | null {
  const { rows, units } = book.sheets[sheet]!;
  const { price, listPrice } = header.columns;
  const heads = rows[header.at]?.cells ?? [];
  const named = [price, listPrice].flatMap((column) => (column === undefined ? [] : [heads[column] ?? '']));
  const prices = price === undefined ? [] : rows.slice(header.at + 1).map(({ cells }) => cells[price] ?? '');
  return commonCurrency(prices) ?? commonCurrency([...named, ...units]);
}

/** All rows with what was typed, without the removed ones. */
export function rowsOf({ file, rows, edits, removed }: Assortment): ProductRow[] {
  const sheet = file?.book.sheets[file.sheet];
  const hidden = new Set(file?.withoutHidden ? sheet?.hidden : []);
  const gone = new Set(removed);
  const own = file && sheet ? productRows(sheet, file.header.at, file.header.columns) : [];
  return [...own.filter(({ number }) => !hidden.has(number)), ...rows]
    .filter(({ number }) => !gone.has(number))
    .map((row) => (edits[row.number] ? { ...row, values: { ...row.values, ...edits[row.number] } } : row));
}

export const withEdit = (assortment: Assortment, row: number, field: Field, text: string): Assortment => ({
  ...assortment,
  edits: { ...assortment.edits, [row]: { ...assortment.edits[row], [field]: text } },
});

/** Adds an empty row behind all others. */
export function withNewRow(assortment: Assortment): Assortment {
  const { file, rows } = assortment;
  const last = file?.book.sheets[file.sheet]?.rows.at(-1)?.number ?? 0;
  return { ...assortment, rows: [...rows, emptyRow(Math.max(last, ...rows.map(({ number }) => number)) + 1)] };
}

/** The items of a sale as rows, so that they can be changed like those of a file. */
export function rowsOfItems(items: readonly SaleItem[]): ProductRow[] {
  return items.map((item, at) => ({
    number: at + 1,
    values: {
      ...{ skuId: item.skuId, title: item.title, quota: item.quota },
      price: Number(amountText(item.price)),
      listPrice: item.listPrice ? Number(amountText(item.listPrice)) : '',
      perAccount: item.perAccount ?? '',
      imageUrl: item.imageUrl ?? '',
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
    const { id: _id, stockVersion: _version, waves, ...item } = known.get(product.skuId) ?? { kind };
    const changed = { ...item, description: null, ...product };
    // The sum of the waves is the quota, so another quota needs no waves.
    const hasWaves = waves && waves.reduce((sum, { units }) => sum + units, 0) === product.quota;
    return hasWaves ? { ...changed, waves } : changed;
  });
}
