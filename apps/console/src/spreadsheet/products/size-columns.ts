import { hasWord, namedHeaderAt } from '@floodgate/contracts/tables';
import type { FilledColumn } from '../columns/column.js';
import { filledColumns } from '../columns/filled-columns.js';
import { moved } from '../columns/sheets.js';
import { placeOf, type Sheet, type SheetRow } from '../sheet.js';
import { productLayout } from './product-layout.js';
import { textOf } from './product-rows.js';
import { isSize } from './sizes.js';

/** The word before a size in a heading, as in `Size 41` or `Qty M`. */
const prefix = /^(?:sizes?|größen?|gr\.?|qty|quantity|units|stock|menge|bestand|尺码|鞋码|数量|库存)[\s:_-]*/i;
const sizeWord = /^(?:size|gr|尺码|鞋码)/i;
const noUnits = /^[-–—/]?$/;
/** Children's sizes are up to 12 apart. Numbers such as 10, 50 and 100 are quantities with their prices. */
const stepMax = 12;

const sizeOf = (head: string): string => head.replace(prefix, '');

/** Turns a sheet with the units of each size in a column into one with a row for each size. Other sheets stay as they are. */
export function fromSizeColumns(sheet: Sheet): Sheet {
  const at = namedHeaderAt(productLayout, sheet);
  const header = sheet.rows[at];
  if (!header?.cells.some((cell) => isSize(sizeOf(textOf(cell))))) return sheet;
  const columns = filledColumns(sheet, at);
  const sizes = columns.filter(({ head }) => isSize(sizeOf(head)));
  if (!areSizes(sizes, columns)) return sheet;
  const below = sheet.rows.slice(at + 1);
  const sums = columns.filter((column) => !sizes.includes(column) && isSum(column, sizes, below));
  const kept = columns.filter((column) => !sizes.includes(column) && !sums.includes(column));
  const sources = kept.map((column) => column.at);
  const shared = kept.map((_, column) => column);
  const wasHidden = new Set(sheet.hidden);
  const rows: SheetRow[] = [];
  const hidden: number[] = [];
  for (const row of below) {
    const base = { ...moved(row, sources), place: placeOf(row) };
    const filled = sizes.filter((size) => !noUnits.test(textOf(row.cells[size.at])));
    const parts = filled.map((size) => ({
      ...base,
      cells: [...base.cells, sizeOf(size.head), row.cells[size.at]!],
      shared: row.shared?.includes(size.at) ? [...shared, shared.length + 1] : shared,
    }));
    for (const part of parts.length > 0 ? parts : [base]) {
      const number = header.number + rows.length + 1;
      if (wasHidden.has(row.number)) hidden.push(number);
      rows.push({ ...part, number });
    }
  }
  const heads = [...kept.map(({ head }) => head), ...newHeadings(header)];
  return {
    ...sheet,
    hidden,
    sizes: sizes.map(({ head }) => sizeOf(head)),
    sums: sums.map(({ head }) => head),
    rows: [...sheet.rows.slice(0, at), { number: header.number, cells: heads }, ...rows],
  };
}

function areSizes(sizes: readonly FilledColumn[], columns: readonly FilledColumn[]): boolean {
  const isCount = (text: string): boolean => /^-?\d+$/.test(text) || noUnits.test(text);
  const hasCounts = sizes.every(({ samples }) => samples.filter(isCount).length * 2 > samples.length);
  // Without another column for prices, the cells may be the price of each size.
  const hasPrices = columns.some((one) => !sizes.includes(one) && hasWord(productLayout.rules.price, one.head));
  const numbers = sizes.filter(({ head }) => !sizeWord.test(head)).map(({ head }) => Number(sizeOf(head)));
  const isRun = numbers.every((number, at) => !(Math.abs(number - (numbers[at - 1] ?? number)) > stepMax));
  return sizes.length > 1 && hasCounts && hasPrices && isRun;
}

/** Whether a column only adds up the sizes. */
function isSum({ at, head }: FilledColumn, sizes: readonly FilledColumn[], rows: readonly SheetRow[]): boolean {
  if (hasWord(productLayout.rules.price, head)) return false;
  const sumOf = ({ cells }: SheetRow): number => sizes.reduce((sum, size) => sum + (Number(cells[size.at]) || 0), 0);
  return rows.every((row) => Number(row.cells[at] ?? 0) === sumOf(row));
}

/** Buyers see the name of the option, so it is in the language of the file. */
function newHeadings({ cells }: SheetRow): [size: string, units: string] {
  const text = cells.join(' ');
  if (/\p{Script=Han}/u.test(text)) return ['尺码', '数量'];
  return /preis|farbe|bezeichnung|artikel/i.test(text) ? ['Größe', 'Menge'] : ['Size', 'Units'];
}
