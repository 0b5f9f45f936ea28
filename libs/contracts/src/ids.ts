import { createHmac, createSecretKey, hash, type KeyObject } from 'node:crypto';
import { personKeyInSale, type CountingSale } from './people/person.js';

/** One item of a request, reservation or order. `quantity` counts units, 1 to 100. */
export interface ItemQuantity {
  itemId: string;
  quantity: number;
}

/**
 * The id of a reservation: the sale's id, a dot, and 128 bits of an HMAC over account and idempotency key. It does not depend on
 * Redis, so a retry after Redis lost all data finds the same Postgres row.
 * @param secretHex the sale's `ridSecret`, hex
 */
export const deriveRid = (saleId: string, secretHex: string, accountId: string, idempotencyKey: string): string =>
  idOfHolder(saleId, secretHex, holderOf(accountId), idempotencyKey);

/** The id of an operator's stock change, and of the units that it takes back. */
export const stockChangeId = (saleId: string, secretHex: string, itemId: string, operator: string, key: string) =>
  idOfHolder(saleId, secretHex, `${stockAccount} ${itemId} ${operator}`, key);

function idOfHolder(saleId: string, secretHex: string, holder: string, idempotencyKey: string): string {
  // Getting the digest as a Buffer costs as much as computing it.
  const digest = createHmac('sha256', saleKey(secretHex)).update(`${holder}\n${idempotencyKey}`).digest('hex');
  return `${saleId}.${Buffer.from(digest.slice(0, 32), 'hex').toString('base64url')}`;
}

/** Not quick-lru, which needs a newer Node than the CLI does. */
const saleKeys = new Map<string, KeyObject>();
/** More than the number of sales that run at the same time. A key that is missing in the cache is made again. */
const saleKeysMax = 1_000;

/**
 * A secret of a sale, such as its `ridSecret` or the key of its draw, as a key for HMACs. Keys are cached, because making one costs five
 * times as much as the HMAC, and so does passing a Buffer to `createHmac`.
 * @param secretHex hex
 */
export function saleKey(secretHex: string): KeyObject {
  let key = saleKeys.get(secretHex);
  if (!key) {
    if (saleKeys.size >= saleKeysMax) saleKeys.clear();
    saleKeys.set(secretHex, (key = createSecretKey(Buffer.from(secretHex, 'hex'))));
  }
  return key;
}

/**
 * The id of the reservation that replaces `rid` after a late payment. It is the same in every attempt, so a retry takes no second unit. No
 * buyer can make this id, because an idempotency key has no line break.
 */
export function reacquiredId(saleId: string, secretHex: string, accountId: string, orderId: string): string {
  return deriveRid(saleId, secretHex, accountId, `\nreacquire\n${orderId}`);
}

/** The ID of the reservation that a shop's server makes under its own order number. As with {@link reacquiredId}, no buyer can produce it. */
export function shopOrderId(saleId: string, secretHex: string, accountId: string, orderNumber: string): string {
  return deriveRid(saleId, secretHex, accountId, `\nshop-order\n${orderNumber}`);
}

/** The sale in the id of a reservation or order, or null if the id is malformed. */
export function saleOfReservation(rid: string): string | null {
  return /^([A-Za-z0-9]{1,16})\.[A-Za-z0-9_-]{22}$/.exec(rid)?.[1] ?? null;
}

/** The holder of units that an operator takes back. */
export const stockAccount = '@stock';

/** The holder of units in transfer to this lane. */
export const laneAccount = (lane: number): string => `@lane${lane}`;

/** Whether the units are held for an operator or for another lane, not for a buyer. */
export const isStockAccount = (holder: string): boolean => holder.startsWith('@');

/** The reverse of {@link laneAccount}; undefined for any other account. */
export function laneOfAccount(holder: string): number | undefined {
  const digits = /^@lane(\d+)$/.exec(holder)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/**
 * A buyer's account as Redis names the holder of units. A `|` separates the fields of a record there, and a holder that begins with `@`
 * is no buyer, so both are percent-encoded. {@link accountOfHolder} reverses it.
 */
export const holderOf = (accountId: string): string =>
  /^@|[|%]/.test(accountId) ? accountId.replace(/^@|[|%]/g, (character) => encodeURIComponent(character)) : accountId;

export const accountOfHolder = (holder: string): string =>
  holder.includes('%') ? holder.replace(/%(?:25|40|7C)/g, (code) => decodeURIComponent(code)) : holder;

/** The id of an item. Items are numbered within their sale, from 1. */
export const itemId = (saleId: string, number: number): string => `${saleId}-${number}`;

/** The lane of a buyer in a sale; it never changes. One person has one lane, which counts the limits. */
export const laneOf = (sale: CountingSale & { lanes: number }, accountId: string): number =>
  sale.lanes === 1 ? 0 : hash32(personKeyInSale(sale, accountId)) % sale.lanes;

/** The items as the reserve script takes them: `id:quantity`, joined by commas. The order shows them in this sequence. */
export const packItems = (items: readonly ItemQuantity[]): string =>
  items.map((item) => `${item.itemId}:${item.quantity}`).join(',');

/** The reverse of {@link packItems}. */
export function unpackItems(packed: string): ItemQuantity[] {
  return packed.split(',').map((pair) => {
    const at = pair.lastIndexOf(':');
    return { itemId: pair.slice(0, at), quantity: Number(pair.slice(at + 1)) };
  });
}

/**
 * FNV-1a, 32 bits, unsigned. The hash is short, so that every admitted account can be broadcast. After a collision, a gateway leaves a
 * refusal that it could have made itself to Redis.
 */
export function hash32(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}

type AudienceSale = CountingSale & { ridSecret: string };

/** The hash under which a sale's audience stores the person. */
export const memberHash = (sale: AudienceSale, accountId: string): number =>
  audienceHash(sale.ridSecret, personKeyInSale(sale, accountId));

/** The hashes under which a sale's audience may have the person. The first releases hashed a mail address with its capitals. */
export function memberHashes(sale: AudienceSale, accountId: string): number[] {
  const key = personKeyInSale(sale, accountId);
  const keys = sale.personRule === 'mailbox' || key === accountId ? [key] : [key, accountId];
  return keys.map((one) => audienceHash(sale.ridSecret, one));
}

/**
 * The key of a person as 53 bits of a keyed hash, which is a safe integer. At eight bytes each, millions fit into a gateway. With a million
 * in an audience, one of 9,000 million other people matches by chance.
 */
export function audienceHash(secret: string, key: string): number {
  const digest = hash('sha256', `${secret}\naudience\n${key}`, 'buffer');
  return (digest.readUInt32BE(0) & 0x1fffff) * 0x1_0000_0000 + digest.readUInt32BE(4);
}

/** Hashes as eight bytes each, in base64. */
export const packHashes = (hashes: readonly number[]): string =>
  Buffer.from(Float64Array.from(hashes).buffer).toString('base64');

/** The reverse of {@link packHashes}. */
export function unpackHashes(packed: string): Float64Array {
  const bytes = Buffer.from(packed, 'base64');
  return new Float64Array(bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length - (bytes.length % 8)));
}
