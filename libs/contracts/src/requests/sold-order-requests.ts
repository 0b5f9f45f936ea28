import { z } from 'zod';
import { itemQuantitySchema } from '../message-parts/message-fields.js';
import type { OrderOffer } from '../sales/offer.js';
import { orderLineSchema } from '../orders/order-lines.js';
import { soldStates } from '../orders/sold-order.js';
import type * as View from '../views/views.js';
import { actor, itemId, listOf, rid, saleId } from './fields.js';
import { toOrder } from './row.js';

const timeMs = z.int().min(0);

/** A paid order as the order service stores it, for the list of fulfilment. */
const soldOrderSchema = z.object({
  rid,
  state: z.enum(soldStates),
  version: z.int().min(1),
  paidAtMs: timeMs,
  items: z.array(itemQuantitySchema),
  reference: z.string().nullable(),
  /** As in an order's event. Absent only if fulfilment has the order from an event that an earlier release has stored. */
  lines: z.array(orderLineSchema).optional(),
  linesVersion: z.int().min(0).optional(),
});
export type SoldOrder = z.infer<typeof soldOrderSchema>;

/** A sale of the order service. An archived one has ended, and its orders seldom change. */
export interface SoldSale {
  saleId: string;
  merchantId: string;
  isArchived: boolean;
  onePerHousehold: boolean;
}

/** A part of a sale's paid orders: see `soldSumSql`. */
export interface SoldSum {
  part: string;
  count: number;
  hash: string;
}

/** Paid orders: their documents, and the list that staff search. */
export const soldOrderRequests = {
  /**
   * The documents of these orders, in the same sequence. Orders that do not exist are left out, and with `actor` also those that this
   * person may not see. `purged`: those whose sale's records were deleted. With `isExport`, a standby may answer.
   */
  'describe-orders': toOrder({
    rids: listOf(rid, 200),
    actor: actor.nullable(),
    isExport: z.boolean().optional(),
  }).response<{
    orders: View.OrderDocumentView[];
    purged: string[];
    /** Only for an export: the new orders and other requests per second that the instance has handled since an export last asked. */
    loadPerSecond?: number;
  }>(),
  /** The offers of these orders, for mails. Orders that do not exist are left out. Two statements answer it, so it fits into a rush. */
  'describe-offers': toOrder({ rids: listOf(rid, 200) }).response<{
    offers: (OrderOffer & { rid: string })[];
  }>(),
  /**
   * Paid orders by the id of a payment or a voucher's code, or the newest thousand of an account; unpaid orders by
   * account, reference or short number. Merchant and sale apply before the limits. The caller must still filter the response by them.
   */
  'find-paid-orders': toOrder({
    text: z.string(),
    /** Further accounts that the text stands for. */
    accountIds: z.array(z.string()).optional(),
    merchantId: z.string().nullish(),
    saleId: saleId.nullish(),
  }).checkedResponse({ rids: z.array(rid) }),
  /**
   * Unpaid orders of sales that are paid at pickup, the newest first. `atMs`: when the order was created. `total`: all that fit the
   * filters, on all pages.
   */
  'list-waiting-orders': toOrder({
    /** Lists every order that was never paid instead, and counts up to `countMax`. */
    allUnpaid: z.object({ countMax: z.int().min(0) }).optional(),
    merchantId: z.string().nullish(),
    saleId: saleId.nullish(),
    itemId: itemId.nullish(),
    rids: z.array(z.string()).nullish(),
    changedSinceMs: timeMs.nullish(),
    after: z.object({ atMs: z.number(), rid: z.string() }).nullish(),
    limit: z.int().min(1).max(1_000),
  }).response<{ orders: { rid: string; atMs: number }[]; total: number }>(),
  /** The orders with a refund that waits for staff: at most 10,000, those that have waited longest. */
  'find-failed-refunds': toOrder({ merchantId: z.string().nullable() }).checkedResponse({
    rids: z.array(rid),
  }),
  /** The orders with a full or partial refund, the most recently refunded first. `among`: only these orders. */
  'find-refunded-orders': toOrder({
    merchantId: z.string().nullable(),
    saleId: z.string().nullable(),
    among: z.array(z.string()).optional(),
    limit: z.int().min(1),
  }).checkedResponse({ rids: z.array(rid) }),
  /** The orders on hold, each with its reason. Without a filter, those of all merchants. */
  'find-held-orders': toOrder({ merchantId: z.string().nullish(), rids: z.array(rid).optional() }).response<{
    orders: { rid: string; hold: View.OrderHold }[];
  }>(),
  /** Sales that have opened, by id. `archived`: also those that have left Redis. */
  'list-sold-sales': toOrder({ archived: z.boolean(), after: z.string() }).response<{
    sales: SoldSale[];
    next: string | null;
  }>(),
  /** These sales, if the order service has them. `purged`: those whose records were deleted. */
  'find-sold-sales': toOrder({ saleIds: listOf(saleId, 1_000) }).response<{ sales: SoldSale[]; purged: string[] }>(),
  /** A summary of the sale's orders that were paid before this time. */
  'sum-sold-orders': toOrder({ saleId, paidBeforeMs: timeMs }).response<{ sums: SoldSum[] }>(),
  /** The paid orders of one part of a sale, by id. */
  'read-sold-orders': toOrder({ saleId, part: z.string().length(1), after: z.string() }).checkedResponse({
    orders: z.array(soldOrderSchema),
    next: z.string().nullable(),
  }),
};
