import { createHmac, timingSafeEqual } from 'node:crypto';
import { saleKey } from '../ids.js';

/**
 * The id of a rehearsal begins with this word; other sales have ten random characters. So each service recognizes a rehearsal, its
 * reservations and its orders by their ids alone.
 */
const prefix = 'rehearsal';

/** The most virtual buyers of a rehearsal. They join at about 1,500 a second, and their command needs 1 KB for each. */
export const virtualBuyersMax = 200_000;
/** The draw of a rehearsal takes place this long before its opening, so that nobody has to wait for it. */
export const rehearsalDrawMs = 5_000;

/** @param random letters and digits */
export const rehearsalId = (random: string): string => `${prefix}${random}`;

/** @param id of a sale, a reservation or an order */
export const isRehearsal = (id: string): boolean => id.startsWith(prefix);

/** The condition of {@link isRehearsal} in SQL. */
export const isRehearsalSql = (column: string): string => `starts_with(${column}, '${prefix}')`;

/**
 * The key that signs the tokens of a rehearsal's virtual buyers, hex. It is derived from the secret of the rehearsal, so its tokens are not
 * valid in other sales or after the rehearsal.
 * @param secretHex the rehearsal's `ridSecret`
 */
export const virtualBuyerKey = (secretHex: string): string =>
  createHmac('sha256', saleKey(secretHex)).update('virtual buyers').digest('hex');

/** The bearer token of a virtual buyer. @param keyHex {@link virtualBuyerKey} @param buyer from 0 */
export function virtualBuyerToken(saleId: string, keyHex: string, buyer: number): string {
  const text = `vb1.${saleId}.${buyer}`;
  return `${text}.${createHmac('sha256', saleKey(keyHex)).update(text).digest('base64url')}`;
}

/** The account of a virtual buyer. */
const virtualAccount = (saleId: string, buyer: string): string => `${saleId}~${buyer}`;

/** Whether the account is a virtual buyer of this rehearsal. */
export const isVirtualBuyer = (saleId: string, accountId: string): boolean =>
  accountId.startsWith(virtualAccount(saleId, ''));

/** The rehearsal that a token names, without a check of the signature; null if it is not the token of a virtual buyer. */
export const rehearsalOfToken = (token: string): string | null =>
  /^vb1\.([A-Za-z0-9]+)\.\d+\./.exec(token)?.[1] ?? null;

/** The account behind the token, or null if it was not signed with this key. */
export function accountOfVirtualBuyer(token: string, keyHex: string): string | null {
  const [, saleId = '', buyer = ''] = token.split('.');
  const given = Buffer.from(token);
  const expected = Buffer.from(virtualBuyerToken(saleId, keyHex, Number(buyer)));
  return given.length === expected.length && timingSafeEqual(given, expected) ? virtualAccount(saleId, buyer) : null;
}
