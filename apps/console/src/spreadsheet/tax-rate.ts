import type { Cell } from '@floodgate/contracts/tables';

/**
 * The percentage in a cell such as `19`, `7,7` or `8.875 %`. Null: the cell is empty. A spreadsheet stores `19 %` as 0.19, so a number
 * between 0 and 1 counts only with its percent sign.
 */
export function readTaxRate(cell: Cell | undefined): number | null | 'no-rate' {
  const text = String(cell ?? '').trim();
  if (text === '') return null;
  const [, digits, sign] = /^(\d{1,3}(?:[.,]\d{1,3})?)\s*([%％])?$/.exec(text) ?? [];
  const rate = Number(digits?.replace(',', '.'));
  const isUnclear = rate > 0 && rate < 1 && !sign;
  return rate <= 100 && !isUnclear ? rate : 'no-rate';
}

/** A rate as `readTaxRate` reads it. */
export const taxRateText = (rate: number | undefined): string => (rate === undefined ? '' : `${rate}%`);
