import type { FieldRow } from '../columns/opened-file.js';
import type { Field } from './product-columns.js';
import { textOf } from './product-rows.js';

type Row = FieldRow<Field>;

const ditto = /^(?:["”“〃„]|''|-?"-|dto\.?|do\.|ditto|dito|idem|same as above|as above|s\. ?o\.|wie oben|同上)$/i;
const sumWord = /\b(?:(?:sub)?total|sum|gesamt\w*)\b|summe\b|合计|小计|总计/i;

/** Gives each cell with a ditto mark, such as `〃` or `同上`, the value above it. */
export function withoutDittos(rows: readonly Row[]): Row[] {
  let above: Row['values'] = {};
  return rows.map((row) => {
    const marked = (Object.keys(row.values) as Field[]).filter((field) => ditto.test(textOf(row.values[field])));
    const repeated = Object.fromEntries(marked.map((field) => [field, above[field] ?? '']));
    const read = marked.length > 0 ? { ...row, values: { ...row.values, ...repeated } } : row;
    above = read.values;
    return read;
  });
}

/**
 * The numbers of the rows that add up others, such as `Total kitchen`. A product can be called `Total Care`, so the units of such a row
 * must also be the sum of several rows above it.
 */
export function sumRows(rows: readonly { number: number; values: Row['values'] }[]): Set<number> {
  const sums = new Set<number>();
  /** The units of the first products: of none, of one, of two and so on. */
  const unitsOfFirst = [0];
  for (const { number, values } of rows) {
    const units = Number(textOf(values.quota)) || 0;
    const all = unitsOfFirst.at(-1)!;
    const isNamedSum = sumWord.test(textOf(values.title)) && textOf(values.skuId) === '';
    if (isNamedSum && units > 0 && unitsOfFirst.slice(0, -2).includes(all - units)) sums.add(number);
    else if (units > 0) unitsOfFirst.push(all + units);
  }
  return sums;
}
