import type { Cell } from '@floodgate/contracts/tables';
import { textOf, type ProductRow } from './product-rows.js';

const ditto = /^(?:["”“〃„]|''|-?"-|dto\.?|do\.|ditto|dito|idem|same as above|as above|s\. ?o\.|wie oben|同上)$/i;
export const sumWord = /\b(?:(?:sub)?total|sum|gesamt\w*)\b|summe\b|合计|小计|总计/i;

/** For the rows of a table, one after the other: gives each cell with a ditto mark, such as `〃` or `同上`, the value above it. */
export function dittoReader(): (cells: readonly Cell[]) => readonly Cell[] {
  const isDitto = (cell: Cell): boolean => typeof cell === 'string' && cell !== '' && ditto.test(cell.trim());
  let above: readonly Cell[] = [];
  return (cells) => {
    above = cells.some(isDitto) ? cells.map((cell, at) => (isDitto(cell) ? (above[at] ?? '') : cell)) : cells;
    return above;
  };
}

/**
 * The numbers of the rows that add up others, such as `Total kitchen`. A product can be called `Total Care`, so the units of such a row
 * must also be the sum of several rows above it.
 */
export function sumRows(rows: readonly ProductRow[]): Set<number> {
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
