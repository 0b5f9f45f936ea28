import type { EndCause, ItemQuantity, ReleaseReason } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import type { LaneStock } from '../../stock/ledger/lane-stock.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import { payByOf } from '../deadline/first-deadline.js';
import type { OrderRow } from '../order/order-row.js';
import { holdsUnits, isSold } from '../order/order-transitions.js';
import type { StockSync } from '../order/stock-sync.js';
import { offerFieldsOf, type AgreedReservation, type QueueWin } from './order-offer.js';

/** A transaction that has locked a sale's stock. `nowMs` is the database's time after the locks were granted. */
export interface PurchaseWork {
  tx: Transaction;
  sale: SaleCopy;
  stock: LaneStock;
  nowMs: number;
}

/** What all saga steps of one transaction share. Anything that concerns an order is in its {@link Purchase} or {@link Closing}. */
export interface SagaWork extends PurchaseWork {
  sync: StockSync;
}

/** An order in the saga, and what the order has taken so far. An undo gives back exactly this. */
export interface Purchase {
  order: OrderRow;
  readonly origin: Origin;
  /** Set in a new purchase for a queue entry. */
  readonly queueWin?: QueueWin | undefined;
  hasRow: boolean;
  holdsStock: 'no' | 'held' | 'sold';
}

/** What brought a purchase into the saga. */
export type Origin =
  /** Redis reserved the units. `epoch` is the lane's epoch, or null if Redis may have lost the reservation since. */
  | { kind: 'reservation'; epoch: number | null }
  /** `passingOn` lists the items whose units go to the next entries if these winners do not pay. */
  | { kind: 'raffle'; passingOn: ReadonlySet<string> }
  /** What is left of an order with missing units. Staff have these units in hand. */
  | { kind: 'remainder' }
  /** A provider captured exactly the price of an existing order, so its payments need not be read. */
  | { kind: 'exact-payment' }
  | { kind: 'existing-order' };

/** Why purchases are undone. Those that share one object are undone in one batch. */
export interface Closing {
  readonly reason: ReleaseReason;
  /** Set if the reason alone does not explain it. */
  readonly cause?: EndCause | undefined;
  /** The new order that gets the remaining units. */
  readonly replacedBy?: string;
}

export const rejected: Closing = { reason: 'order-rejected' };

/** Creates the purchase of a reservation that has no order yet, with the offer that its buyer has accepted. */
export function newPurchase(
  work: PurchaseWork,
  lane: number,
  reservation: AgreedReservation,
  origin: Origin,
  state: 'PENDING' | 'STUCK' = 'PENDING',
): Purchase {
  const { sale, nowMs } = work;
  const now = new Date(nowMs);
  const order: OrderRow = {
    saleId: sale.saleId,
    rid: reservation.rid,
    lane,
    accountId: reservation.accountId,
    ipHash: reservation.ipHash,
    number: reservation.number,
    items: reservation.items,
    state,
    reason: null,
    cause: null,
    version: 1,
    ...offerFieldsOf(work, lane, reservation),
    maxTotal: null,
    currency: sale.currency,
    payBy: state === 'PENDING' ? payByOf(sale, nowMs, reservation.queueWin?.extraWindowMs) : null,
    reservedAt: new Date(reservation.reservedAtMs),
    createdAt: now,
    updatedAt: now,
    paidAt: null,
    closingSince: null,
    missing: null,
    refundedUnits: null,
    reference: null,
    shopOrderNumber: reservation.shopOrderNumber ?? null,
  };
  return { order, origin, queueWin: reservation.queueWin, hasRow: false, holdsStock: 'no' };
}

/** Marks the order of a new purchase if it costs more than its buyer accepts. The caller must then refuse it. */
export function markIfTooExpensive(purchase: Purchase, { maxTotal }: AgreedReservation): boolean {
  if (maxTotal === undefined || purchase.order.amount <= maxTotal) return false;
  purchase.order = { ...purchase.order, cause: 'price-changed', maxTotal };
  return true;
}

/** Creates the purchase of an existing order, whose row must be locked. The order's state shows which units it has. */
export function purchaseOf(order: OrderRow): Purchase {
  return {
    order,
    origin: { kind: 'existing-order' },
    hasRow: true,
    holdsStock: !holdsUnits(order.state) ? 'no' : isSold(order.state) ? 'sold' : 'held',
  };
}

export const ordersOf = (purchases: readonly Purchase[]): OrderRow[] => purchases.map(({ order }) => order);

/**
 * The units of an order that do not exist, for example because no voucher code was left. If a paid `out-of-inventory`
 * order did not record which units are missing, all of its units count as missing.
 */
export const missingUnits = ({ order, holdsStock }: Purchase, reason: ReleaseReason): readonly ItemQuantity[] =>
  order.missing ?? (holdsStock === 'sold' && reason === 'out-of-inventory' ? order.items : []);
