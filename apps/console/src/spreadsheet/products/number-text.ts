import { currencyDecimals, type Cell } from '@floodgate/contracts/tables';

export type DecimalMark = ',' | '.';

/** A number in units of its last decimal: `2.499,00` with two decimals is 249900. `isRounded`: it has more decimals. */
export type ReadNumber = Value | 'ambiguous' | 'no-number';
type Value = { value: number; isRounded?: true };

/** The letters and signs of currencies, which may stand on both sides of a price. */
const unit = `(?:[A-Z]{0,3}\\p{Sc}|${[...currencyDecimals.keys()].join('|')}|RMB|rmb|[Ee]uro?|EURO|[Ff]r\\.?|[Kk]r\\.?|zł|Kč|руб\\.?|р\\.|元|圆|円|원)`;
const currency = new RegExp(`^${unit}\\s*|\\s*${unit}$`, 'gu');
/** `49,-` and `49.–` have no cents. */
const noCents = /[.,][-–—]{1,2}$/;
const groupedByBlank = /^\d{1,3}(?:['’ \u00A0\u2009\u202F]\d{3})+(?=$|[.,])/;

/** The digits and separators of a number, without a currency and blanks. Null if there is something else. */
function bareNumber(text: string): string | null {
  if (/^\d[\d.,]*$/.test(text)) return text;
  const plain = text.normalize('NFKC').trim().replaceAll(currency, '').replace(noCents, '').trim();
  const joined = plain.replace(groupedByBlank, (digits) => digits.replaceAll(/\D/g, ''));
  return /^\d[\d.,]*$/.test(joined) ? joined : null;
}

/** Digits in groups, by the mark of the decimals. India also groups by two digits: 1,00,000. */
const grouped = {
  ',': /^[1-9]\d{0,2}(?:\.\d{3})+$/,
  '.': /^[1-9]\d{0,2}(?:,\d{2,3})*,\d{3}$/,
} as const;

/** What a text means if `mark` separates the decimals. */
function meaning(text: string, mark: DecimalMark, decimals: number): Value | null {
  const [whole = '', fraction = '', ...rest] = text.split(mark);
  if (rest.length > 0 || !/^\d*$/.test(fraction) || !(grouped[mark].test(whole) || /^\d+$/.test(whole))) return null;
  const digits = fraction.replace(/0+$/, '');
  const value = Number(whole.replaceAll(/[.,]/g, '') + digits.slice(0, decimals).padEnd(decimals, '0'));
  if (!Number.isSafeInteger(value)) return null;
  if (digits.length <= decimals) return { value };
  return { value: value + (digits.charAt(decimals) >= '5' ? 1 : 0), isRounded: true };
}

/** What a text can mean, by the mark of its decimals. */
function meanings(cell: string, decimals: number): Record<DecimalMark, Value | null> {
  // Most numbers are like `49` or `49.90`, which have one meaning.
  const [, whole, mark, fraction = ''] = /^(\d{1,6})(?:([.,])(\d{1,2}))?$/.exec(cell) ?? [];
  if (whole !== undefined && fraction.length <= decimals) {
    const read = { value: Number(whole + fraction.padEnd(decimals, '0')) };
    return { ',': mark === '.' ? null : read, '.': mark === ',' ? null : read };
  }
  const text = bareNumber(cell);
  if (text === null) return { ',': null, '.': null };
  const comma = meaning(text, ',', decimals);
  const point = meaning(text, '.', decimals);
  // Units and yen have no decimals, and countries that write these signs first have no decimal comma.
  const isGrouped = (one: Value | null, other: Value | null) => decimals === 0 && one && other?.isRounded;
  if (isGrouped(point, comma) || (point && comma?.isRounded && /^[$£¥￥]/.test(cell))) return { ',': null, '.': point };
  return { ',': comma, '.': isGrouped(comma, point) ? null : point };
}

/**
 * Reads a number with so many decimals. `1.000` is one in some countries and a thousand in others.
 * @param mark separates the decimals where both are possible; null: such a number is ambiguous
 */
export function readNumber(cell: Cell, decimals: number, mark: DecimalMark | null): ReadNumber {
  if (typeof cell === 'number') {
    // Computed prices such as 0.1 + 0.2 are a little off.
    const exact = Number((cell * 10 ** decimals).toPrecision(14));
    const value = Math.round(exact);
    if (cell < 0 || !Number.isSafeInteger(value)) return 'no-number';
    return exact === value ? { value } : { value, isRounded: true };
  }
  const both = meanings(cell, decimals);
  const { ',': comma, '.': point } = both;
  if (!comma || !point || comma.value === point.value) return comma ?? point ?? 'no-number';
  return (mark && both[mark]) ?? 'ambiguous';
}

/** The mark that a number must have, such as the comma in `0,99`. Null if the number does not show it. */
export function markOf(cell: Cell, decimals: number): DecimalMark | null {
  if (typeof cell === 'number' || !/[.,]/.test(cell)) return null;
  const { ',': comma, '.': point } = meanings(cell, decimals);
  return comma && !point ? ',' : point && !comma ? '.' : null;
}
