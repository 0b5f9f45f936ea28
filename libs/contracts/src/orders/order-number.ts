import { quotedText } from './code-text.js';

/** The characters of an id, without regard to case. The first four are those with which an id can end. */
const characters = 'agqwbcdefhijklmnoprstuvxyz0123456789-_';
const endLength = 6;
/** No number begins with a zero, which spreadsheets would drop. */
const least = 100_000_000;

/**
 * The number of an order for people, such as `204-881-537`: the end of its id, written in digits. So it is not stored,
 * and the index on that end finds it. Two orders have the same with a chance of 1 in 220 million. The client has no
 * dependencies, so it repeats this function.
 */
export function orderNumber(id: string): string {
  const end = id.slice(-endLength).toLowerCase().split('');
  const value = end.reduceRight((sum, one) => sum * characters.length + Math.max(0, characters.indexOf(one)), 0);
  return String(least + value).replace(/\B(?=(\d{3})+$)/g, '-');
}

/**
 * The end of an order's id that a text names, in small letters; null if the text is something else. The text is an order's number, or the
 * end itself, which older mails show. People copy the word and the marks before it too.
 */
export function idEndIn(text: string): string | null {
  const quoted = quotedText(text);
  const digits = /^(?:order\b|订单号?)?[ #.:]*((?:\d[ -]?){9,10})$/i.exec(quoted)?.[1]?.replaceAll(/\D/g, '');
  if (digits) return endOf(Number(digits) - least);
  return /^(?:order\b|订单)?[ #.:]*((?:[\w-] ?){6})$/i.exec(quoted)?.[1]?.replaceAll(' ', '').toLowerCase() ?? null;
}

/**
 * The end of an id, as {@link idEndIn} returns it. An index of the list of paid orders has this expression.
 * @param rid an SQL expression
 */
export const idEndSql = (rid: string): string => `lower(right(${rid}, ${endLength}) COLLATE "C")`;

function endOf(value: number): string | null {
  const base = characters.length;
  if (value < 0 || value >= base ** endLength) return null;
  return Array.from({ length: endLength }, (_, at) => characters[Math.floor(value / base ** at) % base]).join('');
}
