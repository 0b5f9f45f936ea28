import { cellText, ColumnCheck, currencyDecimals, readInteger, type DamageKind } from '@floodgate/contracts/tables';
import type { Columns, Field } from './columns.js';
import { currenciesIn } from './currency.js';
import { markOf, readNumber, type DecimalMark } from './number-text.js';
import { itemsMax, type Cell, type Sheet } from './sheet.js';

/** One row of an assortment, whatever file or form it comes from. */
export interface ProductRow {
  number: number;
  values: Readonly<Partial<Record<Field, Cell>>>;
}

/** What holds for the whole list. */
export interface Rules {
  /** Null: nothing says it yet. */
  currency: string | null;
  /** The merchant's answer to what `1.000` means. Null: the other numbers decide. */
  mark: DecimalMark | null;
  /** The units of each product, if no column has them. */
  quota: number | null;
}

export type FaultKind =
  | DamageKind
  | 'missing'
  | 'repeated'
  | 'too-long'
  | 'no-number'
  | 'too-precise'
  | 'ambiguous'
  | 'other-currency'
  | 'below-price'
  | 'no-picture'
  | 'refused';

export interface CellFault {
  row: number;
  field: Field;
  kind: FaultKind;
  /** The number of another row, or what the platform says. */
  detail?: string | number;
}

export interface Product {
  skuId: string;
  title: string;
  price: { amount: number; currency: string };
  listPrice: { amount: number; currency: string } | null;
  quota: number;
  perAccount: number | null;
  imageUrl: string | null;
  description?: string;
}

export interface Checked {
  /** Of the rows without a fault, by the row's number. */
  products: ReadonlyMap<number, Product>;
  /** In the order of the rows. */
  faults: readonly CellFault[];
  /** Rows that are no products: headings, sums, notes. */
  leftOut: readonly number[];
  isTooLong: boolean;
}

const charactersMax: Partial<Record<Field, number>> = { skuId: 100, title: 500, description: 5_000, imageUrl: 2_048 };
/** Damages that cannot be meant in a title. `Total` or `“Best”` can. */
const neverInTitle = new Set<DamageKind>(['error', 'tooNarrow', 'encoding', 'misread', 'escaped', 'markup', 'program']);
/** Titles without these characters have none of those damages. */
const mayBeDamaged = /[#<&{[(\\\uFFFD\u00C2\u00C3]|^(?:Err|Fehler|Fout|错误)/;
const besideTable = new Set<DamageKind | null>(['below', 'ruler', 'around']);
/** So many values show what the column of SKUs contains. */
const learned = 500;

/** The rows below the header, with the columns that the merchant has chosen. */
export function productRows(sheet: Sheet, headerAt: number, columns: Columns): ProductRow[] {
  const header = JSON.stringify(sheet.rows[headerAt]?.cells);
  const chosen = Object.entries(columns) as [Field, number][];
  return sheet.rows.slice(headerAt + 1).flatMap(({ number, cells }) => {
    // Files that were joined from several repeat the header.
    if (JSON.stringify(cells) === header) return [];
    return { number, values: Object.fromEntries(chosen.map(([field, column]) => [field, cells[column] ?? ''])) };
  });
}

const textOf = (cell: Cell | undefined): string => cellText(String(cell ?? ''));

/** Checks all rows. Each fault names its cell. */
export function check(rows: readonly ProductRow[], rules: Rules): Checked {
  const skus = new ColumnCheck('sku');
  skus.learn(rows.slice(0, learned).map(({ values }) => textOf(values.skuId)));
  const [own, leftOut] = [true, false].map((isOwn) => rows.filter((row) => isProduct(row, skus) === isOwn));
  const mark = rules.mark ?? commonMark(own!, rules.currency);
  const products = new Map<number, Product>();
  const faults: CellFault[] = [];
  const firstWith = new Map<string, number>();
  const has = (field: Field): boolean => own!.some(({ values }) => textOf(values[field]) !== '');
  const list = {
    ...rules,
    mark,
    skus,
    firstWith,
    hasSkus: has('skuId'),
    hasQuotas: has('quota'),
  };
  for (const row of own!) {
    const read = readRow(row, list);
    faults.push(...read.faults);
    if (read.product) products.set(row.number, read.product);
  }
  return {
    products,
    faults,
    leftOut: leftOut!.map(({ number }) => number),
    isTooLong: own!.length > itemsMax,
  };
}

/** Whether a row is a product. Headings of groups, sums and notes have a name at most. */
function isProduct({ values }: ProductRow, skus: ColumnCheck): boolean {
  const names = [textOf(values.skuId), textOf(values.title)].filter(Boolean);
  const filled = Object.values(values).filter((cell) => textOf(cell) !== '').length;
  const isWide = Object.keys(values).length > 2;
  if (names.length === 0 || (isWide && filled === 1)) return false;
  return names.length === 2 ? /[\p{L}\d]/u.test(names[0]!) : !besideTable.has(skus.faultOf(names[0]!));
}

/** The decimal mark of a list, if all numbers that show one have the same. */
function commonMark(rows: readonly ProductRow[], currency: string | null): DecimalMark | null {
  const decimals = decimalsOf(currency);
  const marks = new Set(
    rows.flatMap(({ values }) => [
      markOf(values.price ?? '', decimals),
      markOf(values.listPrice ?? '', decimals),
      markOf(values.quota ?? '', 0),
    ]),
  );
  marks.delete(null);
  return marks.size === 1 ? [...marks][0]! : null;
}

const decimalsOf = (currency: string | null): number => currencyDecimals.get(currency ?? '') ?? 2;

interface List extends Rules {
  skus: ColumnCheck;
  /** The first row with each SKU. */
  firstWith: Map<string, number>;
  hasSkus: boolean;
  hasQuotas: boolean;
}

function readRow(row: ProductRow, list: List): { product: Product | null; faults: CellFault[] } {
  const faults: CellFault[] = [];
  const fault = (field: Field, kind: FaultKind, detail?: string | number): null => {
    faults.push({ row: row.number, field, kind, ...(detail === undefined ? {} : { detail }) });
    return null;
  };
  const price = readPrice(row, 'price', list, fault);
  const listPrice = readPrice(row, 'listPrice', list, fault);
  if (price !== null && listPrice !== null && listPrice < price) fault('listPrice', 'below-price');
  const quota = readCount(row, 'quota', list, fault);
  const perAccount = readCount(row, 'perAccount', list, fault);
  const { skuId, title } = readNames(row, list, fault);
  const imageUrl = readText(row, 'imageUrl', fault);
  const description = readText(row, 'description', fault);
  const isBlocked = faults.some(blocks);
  if (imageUrl !== '' && !/^(?:https:\/\/\S|\/)/i.test(imageUrl)) fault('imageUrl', 'no-picture');
  if (isBlocked || price === null || quota === null || list.currency === null) return { product: null, faults };
  const money = (amount: number) => ({ amount, currency: list.currency! });
  return {
    faults,
    product: {
      ...{ skuId, title, quota, perAccount, price: money(price) },
      listPrice: listPrice === null ? null : money(listPrice),
      imageUrl: imageUrl || null,
      ...(description ? { description } : {}),
    },
  };
}

/** Whether a sale can be made only without this fault. */
export const blocks = ({ kind }: CellFault): boolean => kind !== 'no-picture';

type Tell = (field: Field, kind: FaultKind, detail?: string | number) => null;

function readText({ values }: ProductRow, field: Field, fault: Tell): string {
  const text = textOf(values[field]);
  if (text.length > (charactersMax[field] ?? Infinity)) fault(field, 'too-long', charactersMax[field]);
  return text;
}

/** A list without SKUs takes the titles as SKUs. */
function readNames(row: ProductRow, list: List, fault: Tell): Pick<Product, 'skuId' | 'title'> {
  const title = readText(row, 'title', fault).replaceAll(/[\s\p{Cc}]+/gu, ' ');
  const skuId = list.hasSkus ? readText(row, 'skuId', fault) : title;
  const field = list.hasSkus ? 'skuId' : 'title';
  const damage = list.hasSkus ? list.skus.faultOf(skuId) : null;
  const first = list.firstWith.get(skuId);
  if (skuId === '') fault(field, 'missing');
  else if (damage) fault(field, damage);
  else if (first !== undefined) fault(field, 'repeated', first);
  else if (!list.hasSkus && skuId.length > charactersMax.skuId!) fault(field, 'too-long', charactersMax.skuId);
  else list.firstWith.set(skuId, row.number);
  const titleDamage = mayBeDamaged.test(title) ? list.skus.faultOf(title) : null;
  if (title === '' && list.hasSkus) fault('title', 'missing');
  else if (titleDamage && neverInTitle.has(titleDamage)) fault('title', titleDamage);
  return { skuId, title };
}

function readPrice({ values }: ProductRow, field: 'price' | 'listPrice', list: List, fault: Tell): number | null {
  const cell = values[field] ?? '';
  if (textOf(cell) === '') return field === 'price' ? fault(field, 'missing') : null;
  const named = currenciesIn(cell);
  if (list.currency !== null && named.length > 0 && !named.includes(list.currency))
    return fault(field, 'other-currency', named[0]);
  const read = readNumber(typeof cell === 'number' ? cell : textOf(cell), decimalsOf(list.currency), list.mark);
  return typeof read === 'string' ? fault(field, read) : read.value;
}

/** `12`, `12 pcs` or `12 Stück`. */
function readCount({ values }: ProductRow, field: 'quota' | 'perAccount', list: List, fault: Tell): number | null {
  const cell = values[field] ?? '';
  const text = textOf(cell);
  if (text === '' && field === 'perAccount') return null;
  if (text === '') return list.hasQuotas || list.quota === null ? fault(field, 'missing') : list.quota;
  // Spreadsheets also write 12 as `1.2E+1`.
  const whole = readInteger(text);
  if (whole !== null) return field === 'perAccount' && whole === '0' ? fault(field, 'no-number') : Number(whole);
  const read = readNumber(typeof cell === 'number' ? cell : text.replace(/\s*\p{L}+\.?$/u, ''), 0, list.mark);
  if (typeof read === 'string') return fault(field, read === 'too-precise' ? 'no-number' : read);
  return read.value === 0 && field === 'perAccount' ? fault(field, 'no-number') : read.value;
}
