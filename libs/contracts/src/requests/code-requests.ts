import { z } from 'zod';
import { itemQuantitySchema } from '../message-parts/message-fields.js';
import type * as View from '../views/views.js';
import { accountId, actor, itemId, listOf, reason, rid, saleId } from './fields.js';
import { toOrder, toSeckill } from './row.js';

/** The most vouchers in one `find-short-vouchers` request. */
export const vouchersComparedMax = 10_000;

const codeIds = z.array(z.int().min(1));

/** A redemption code: 1 to 200 printable characters, without spaces at its ends. */
export const codeSchema = z
  .string()
  .min(1)
  .max(200)
  .regex(/^[^\p{C}\p{Z}](?:[^\p{C}\p{Zl}\p{Zp}]*[^\p{C}\p{Z}])?$/u);
/** A code alone, or with the PIN that belongs to it. */
const importedCode = z.union([codeSchema, z.object({ code: codeSchema, pin: codeSchema })]);
export type ImportedCode = z.infer<typeof importedCode>;
/** The most codes in one `import-codes` request. */
export const importChunkMax = 1_000;

/** Redemption codes. Their text is only in `import-codes`, and in answers to accounts that may see it. */
export const codeRequests = {
  /**
   * The same chunk sent again gets the same response, so a lost response does not change the counts. Duplicates are codes that the
   * merchant has already, for any item of any sale. `merchantId`: the order service does not know the merchant of a draft.
   */
  'import-codes': toOrder({
    importId: z.uuid(),
    chunk: z.int().min(0),
    actor,
    saleId,
    itemId,
    merchantId: accountId.optional(),
    codes: listOf(importedCode, importChunkMax),
  }).response<{ added: number; duplicates: number; places?: CodePlace[] }>(),
  /**
   * Deletes the item's codes that no buyer has and that no reservation can still need. If `isDone` is false, there may be more such codes:
   * send the same request with the next `part`.
   */
  'remove-codes': toOrder({ actor, saleId, itemId, part: z.int().min(0) }).response<{
    removed: number;
    isDone: boolean;
  }>(),
  /** Moves the codes that `remove-codes` would delete to an item of another sale of the same merchant, also part by part. */
  'move-codes': toOrder({
    actor,
    from: z.object({ saleId, itemId }),
    to: z.object({ saleId, itemId }),
    part: z.int().min(0),
  }).response<{ moved: number; isDone: boolean }>(),
  /** Those of the vouchers that have fewer free codes than units without a code. `quota` counts until the sale is copied. */
  'find-short-vouchers': toOrder({
    vouchers: z.array(z.object({ saleId, itemId, quota: z.int().min(0) })).max(vouchersComparedMax),
  }).response<Pick<View.Schema<'CodeShortage'>, 'items'>>(),
  'get-code-pool': toOrder({ saleId, itemId }).response<View.CodePoolView>(),
  'set-code-policy': toOrder({
    actor,
    saleId,
    itemId,
    onRefund: z.enum(['burn', 'return']),
  }).response<View.CodePoolView>(),
  'reissue-codes': toOrder({
    actor,
    rid,
    key: z.string(),
    codes: listOf(codeSchema, 100),
    reason,
  }).outcome<{ replayed: boolean; reissued: View.ReissueView }>(),
  'redeem-codes': toOrder({
    actor,
    rid,
    codes: listOf(codeSchema, 100),
    despiteHold: z.boolean().optional(),
    despiteWithdrawal: z.boolean().optional(),
  }).outcome<View.RedemptionView>(),
  /** The same for a till that does not know the orders of the codes. All codes are the merchant's. */
  'redeem-at-till': toOrder({
    actor,
    codes: listOf(codeSchema, 100),
    reference: z.string().optional(),
    despiteHold: z.boolean().optional(),
    despiteWithdrawal: z.boolean().optional(),
  }).outcome<View.TillRedemptionView>(),
  /** What a code of the merchant is for, and whether it can be redeemed. Changes nothing. `fuzzy`: also in other spellings. */
  'look-up-code': toOrder({ actor, code: codeSchema, fuzzy: z.boolean().optional() }).outcome<
    View.Schema<'CodeLookUp'>
  >(),
  /**
   * Takes ids of free codes for paid orders from Redis: all that an order needs, or none. A repetition returns the same ids.
   * `short`: Redis has too few codes of `itemId`; `pool` says up to which id it was loaded, for `load-codes`.
   */
  'issue-codes': toSeckill({
    saleId,
    orders: listOf(z.object({ rid, items: z.array(itemQuantitySchema).min(1) }), 256),
  }).outcome<DispensedCodes[]>(),
  /**
   * Adds free ids to the pool in Redis: those after `after`, up to and including `upTo`. `stale`: the pool was loaded up to another
   * id than `after`, so nothing was added. Mode `anew` empties the pool first.
   */
  'load-codes': toSeckill({
    saleId,
    itemId,
    mode: z.enum(['append', 'anew']),
    load: z.string().max(64),
    after: z.int().min(0),
    upTo: z.int().min(0),
    codeIds: codeIds.max(5_000),
  }).outcome<'loaded' | 'stale'>(),
  /**
   * Tells Redis what became of the ids that it has issued. `forget`: Postgres has recorded their owner. `return`: they were not used, and
   * are free again.
   */
  'settle-codes': toSeckill({
    saleId,
    orders: listOf(z.object({ rid, what: z.enum(['forget', 'return']), itemIds: z.array(itemId) }), 256),
  }).outcome<'settled'>(),
};

/** An item that already has some of the repeated codes. */
export interface CodePlace {
  saleId: string;
  itemId: string;
  /** Null until the sale is approved. */
  skuId: string | null;
  /** How many of the repeated codes this item has. */
  codes: number;
  /** The position in the request's `codes` of the first of them. */
  first: number;
}

/** Up to which id an item's pool in Redis was loaded, and a token of that load. */
export interface PoolCursor {
  load: string;
  upTo: number;
}

export type DispensedCodes =
  | { rid: string; word: 'issued'; items: { itemId: string; codeIds: number[] }[] }
  | { rid: string; word: 'short'; itemId: string; pool: PoolCursor };
