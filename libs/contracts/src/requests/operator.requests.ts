import { z } from 'zod';
import { accountSchema } from '../account.js';
import { idSchema, itemQuantitySchema } from '../message-fields.js';
import { reservationStates } from '../sale-state.js';
import { skuSchema } from '../sku.js';
import type * as View from '../views.js';
import type { ReconciliationView } from '../views.js';
import { actor, listOf, nowMs, page, reason, rid, saleId, unfinished } from './fields.js';
import { toOrder } from './row.js';

/** How many orders a person of the support may refund or cancel a day. */
const dayMax = z.int().min(0).optional();

/** The members of an export's certificate that identify its contents. */
const saleProofSchema = z.object({
  chain: z.object({ entries: z.int().min(0), head: z.string() }),
  files: z.record(z.string(), z.object({ sha256: z.string() })),
});
export type SaleProof = z.infer<typeof saleProofSchema>;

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
  /** Without `merchantId` the SKU must belong to one merchant; INVALID_REQUEST names them if there are several. */
  'get-inventory': toOrder({ skuId: skuSchema, merchantId: accountSchema.nullish() }).outcome<View.InventoryView>(),
  'set-inventory': toOrder({
    actor,
    skuId: skuSchema,
    merchantId: accountSchema.nullish(),
    units: z.int().min(0),
  }).outcome<View.InventoryView>(),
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
  /** With `cursor: null` makes a new export and returns its first page. NOT_FOUND also if the export has expired. */
  'export-sale': toOrder({ saleId, cursor: z.string().nullable() }).outcome<View.SaleExportView>(),
  /**
   * Deletes the records of a sale, if `proof` is the certificate of an export that still has all of them. A repetition returns how far it
   * is. INVALID_TRANSITION: orders or other work of the sale are not finished, or `proof` belongs to another export; nothing was deleted.
   */
  'purge-sale': toOrder({ actor, saleId, proof: saleProofSchema.nullable(), unfinished }).outcome<View.SalePurgeView>(),
  'audit-sale': toOrder({ saleId }).outcome<View.AuditView>(),
  /**
   * Compares Redis with Postgres. With `fix` repairs what can be repaired, and logs the actor and the reason.
   * UNAVAILABLE: the records cannot be read, and nothing was changed.
   */
  'reconcile-sale': toOrder({ saleId, fix: z.object({ actor, reason }).nullable() }).outcome<ReconciliationView>(),
  /** Tries a payment provider's credentials with calls that move no money, and stores the result for the checks before a sale. */
  'check-provider': toOrder({ actor, provider: z.string() }).outcome<View.ProviderCheckView>(),
  /** Compares the provider's payments with ours. If the answer is `running`, `get-settlement` returns the result later. `day` is UTC. */
  'compare-settlement': toOrder({ provider: z.string(), day: z.iso.date().nullable() }).outcome<View.SettlementView>(),
  'get-settlement': toOrder({ provider: z.string(), id: idSchema, ...page }).outcome<View.SettlementView>(),
  /**
   * Without `state`: all dead letters, but no messages that are still tried again. `queue` and `error` name a group of dead letters; they do
   * not select messages that are tried again.
   */
  'list-dead-letters': toOrder({
    state: z.enum(['waiting', 'replayed', 'discarded', 'retrying']).nullish(),
    queue: idSchema.nullish(),
    error: z.string().nullish(),
  }).page<View.DeadLetterView>(),
  'get-dead-letter': toOrder({ id: idSchema }).outcome<View.DeadLetterView>(),
  'replay-dead-letter': toOrder({ actor, id: idSchema, dryRun: z.boolean() }).outcome<{
    id: string;
    dryRun: boolean;
    outcome: string;
  }>(),
  'discard-dead-letter': toOrder({ actor, id: idSchema, reason: z.string().min(1) }).outcome<View.DeadLetterView>(),
  'list-stuck-sagas': toOrder({}).page<View.StuckSagaView>(),
  /**
   * For a refund that did not reach the buyer. `by: 'provider'` refunds the payment again in the same way; `'staff'` records
   * that the money went back in another way. INVALID_TRANSITION: the refund does not wait for staff.
   */
  'settle-refund': toOrder({
    actor,
    paymentId: idSchema,
    by: z.enum(['provider', 'staff']),
    reason: z.string().min(1),
  }).outcome<View.RefundView>(),
  /**
   * PAID → FULFILLED for goods. If the sale is paid at pickup, an unpaid order is paid at this moment, with the shop's own number
   * `reference`. `missing`: ordered units that do not exist; the others become a new order.
   */
  'hand-over-order': toOrder({
    actor,
    rid,
    reference: z.string().min(1).max(200).optional(),
    missing: listOf(itemQuantitySchema, 20).optional(),
  }).outcome<View.HandedOverView>(),
  /**
   * The merchant's server has taken or returned the money of an order itself. `reference`: its own number of the payment. `paid`: what the
   * buyer really paid. `refundId`: the refund that was made; without it, everything was returned.
   */
  'report-money': toOrder({
    actor,
    rid,
    state: z.enum(['captured', 'refunded']),
    reference: z.string().min(1).max(200),
    paid: z.object({ amount: z.int().min(0), currency: z.string() }).optional(),
    refundId: idSchema.optional(),
  }).outcome<View.ReportedMoneyView>(),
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
    /** What becomes of `items`. It has its own name, because with `units` an earlier release would refund the whole order. */
    itemUnits: z.enum(['sell', 'missing']).optional(),
    shipping: z.boolean().optional(),
    dayMax,
  }).outcome<{ replayed: boolean; refund: View.RefundedOrderView }>(),
  /** What happened to an order, in words. */
  'tell-order': toOrder({ actor, rid }).outcome<View.StoryView>(),
  /** What happened to a person, in one sale or in the newest orders. */
  'tell-person': toOrder({ accountId: accountSchema, saleId: saleId.nullable() }).outcome<View.StoryView>(),
  /** Cancels an unpaid order for its buyer. */
  'cancel-buyers-order': toOrder({ actor, rid, reason, dayMax, paymentFailed: z.boolean().optional() }).outcome<{
    id: string;
    state: string;
  }>(),
  /** `withdrawn`: promotion has withdrawn the sale, but the order service may not know it yet. */
  'get-withdrawal': toOrder({ actor, saleId, withdrawn: z.boolean().optional() }).outcome<View.WithdrawalView>(),
};
