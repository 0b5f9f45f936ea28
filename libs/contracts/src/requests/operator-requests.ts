import { z } from 'zod';
import { accountSchema } from '../people/account.js';
import { idSchema, itemQuantitySchema } from '../message-parts/message-fields.js';
import { reservationStates } from '../sales/sale-state.js';
import type * as View from '../views/views.js';
import type { ReconciliationView } from '../views/views.js';
import { actor, listOf, nowMs, page, reason, rid, saleId } from './fields.js';
import { within } from './person-requests.js';
import { toOrder } from './row.js';

/** How many orders a person of the support may refund or cancel a day. */
const dayMax = z.int().min(0).optional();

/** The members of an export's certificate that identify its contents. */
export type SaleProof = View.Schema<'SaleProof'>;

/** What operators and auditors ask the order service: stock, reports, comparisons, and orders that need help. */
export const operatorRequests = {
  /**
   * A positive `delta` adds units, a negative one takes free units back. After UNAVAILABLE with `outcome: 'unknown'` the change may
   * have been made; a repetition with the same key returns the outcome.
   */
  'change-stock': toOrder({
    actor,
    saleId,
    itemId: idSchema,
    key: z.string(),
    delta: z.int(),
    reason: z.string().min(1),
    nowMs,
  }).outcome<{ replayed: boolean; change: View.StockChangeView }>(),
  'list-sale-orders': toOrder({
    actor,
    saleId,
    state: z.enum(reservationStates).nullish(),
    accountId: accountSchema.nullish(),
    id: rid.nullish(),
    reference: z.string().nullish(),
    ...page,
  }).outcome<View.Page<View.OrderView> & { merchantId?: string }>(),
  'get-sale-report': toOrder({ actor, saleId }).outcome<View.ReportView>(),
  /** How many orders of a sale there are, by state. Reads each of its orders once. `asOfMs`: when, by the clock of Postgres. */
  'count-orders': toOrder({ saleId }).outcome<View.OrderCounts & { asOfMs: number }>(),
  /**
   * Compares Redis with Postgres. With `fix` repairs what can be repaired, and logs the actor and the reason.
   * UNAVAILABLE: the records cannot be read, and nothing was changed.
   */
  'reconcile-sale': toOrder({ saleId, fix: z.object({ actor, reason }).nullable() }).outcome<ReconciliationView>(),
  /**
   * With `units` refunds a whole paid order, or what is left of its money. `missing`: its units do not exist any more, so they are not sold
   * again. With `amount` or `items` refunds a part. Exactly one of the three is present.
   */
  'refund-order': toOrder({
    actor,
    rid,
    key: z.string(),
    reason,
    units: z.enum(['sell', 'missing']).optional(),
    amount: z.object({ amount: z.int().min(1), currency: z.string() }).optional(),
    items: listOf(itemQuantitySchema, 20).optional(),
    /** What becomes of `items`. The values are those of `units`. */
    itemUnits: z.enum(['sell', 'missing']).optional(),
    shipping: z.boolean().optional(),
    dayMax,
  }).outcome<{ replayed: boolean; refund: View.RefundedOrderView }>(),
  /** What happened to an order, in words. */
  'tell-order': toOrder({ actor, rid }).outcome<View.TimelineView>(),
  /** What happened to a person, in one sale or in the newest orders. */
  /** `tell-person` for a sale's merchant. `otherAccounts` may be the same person, and are only returned if they took part in the sale. */
  'look-up-entrant': toOrder({
    actor,
    saleId,
    accountId: accountSchema,
    otherAccounts: z.array(accountSchema),
  }).outcome<{
    isFound: boolean;
    items: View.TimelineView[];
  }>(),
  'tell-person': toOrder({ accountId: accountSchema, saleId: saleId.nullable(), within }).outcome<View.TimelineView>(),
  /** Cancels an unpaid order for its buyer. */
  'cancel-buyers-order': toOrder({
    actor,
    rid,
    reason,
    dayMax,
    paymentFailed: z.boolean().optional(),
  }).outcome<{
    id: string;
    state: string;
  }>(),
  /** `withdrawn`: promotion has withdrawn the sale, but the order service may not know it yet. */
  'get-withdrawal': toOrder({ actor, saleId, withdrawn: z.boolean().optional() }).outcome<View.SaleWithdrawalView>(),
};
