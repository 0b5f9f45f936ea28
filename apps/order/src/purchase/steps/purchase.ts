import type { Allotment, EndCause, ItemQuantity, ReleaseReason } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import type { LaneStock } from '../../stock/ledger/lane-stock.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import type { OrderRow } from '../order/order-row.js';
import { holdsUnits, isSold } from '../order/order-transitions.js';
import { offerFieldsOf, type AgreedReservation } from './order-offer.js';

/**
 * The data that all saga steps of one transaction use. `nowMs` is the time of the database's clock after the locks were
 * granted.
 */
export interface PurchaseWork {
  tx: Transaction;
  sale: SaleCopy;
  stock: LaneStock;
  nowMs: number;
  /** The lane's epoch, if Redis certainly has the reservations of the new orders. */
  epoch?: number;
  /** If present, the orders that Redis must get in one message are collected here. */
  together?: OrderRow[];
  /** If present, the smaller allotments that belong to these orders are collected here. */
  allotments?: Allotment[];
  /** Why the orders are closed, if their reason does not say it. */
  cause?: EndCause | undefined;
  /** The new order that gets the rest of the closed one, because staff have these units in their hands. */
  replacedBy?: string;
  /** The new orders are won in a raffle. */
  areWon?: boolean;
  /** The items whose units go to the next numbers if these winners do not pay. */
  passingOn?: ReadonlySet<string>;
  /** A provider has captured exactly the price of each order, so their payments need not be read. */
  arePaidExactly?: boolean;
}

/** An order in the saga, and what the order has taken so far. An undo gives back exactly this. */
export interface Purchase {
  order: OrderRow;
  hasRow: boolean;
  holdsStock: 'no' | 'held' | 'sold';
}

/** Creates the purchase of a reservation that has no order yet, with the offer that its buyer has accepted. */
export function newPurchase(
  work: PurchaseWork,
  lane: number,
  reservation: AgreedReservation,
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
    payBy: state === 'PENDING' ? payByOf(sale, nowMs) : null,
    reservedAt: new Date(reservation.reservedAtMs),
    createdAt: now,
    updatedAt: now,
    paidAt: null,
    closingSince: null,
    missing: null,
    refundedUnits: null,
    reference: null,
  };
  return { order, hasRow: false, holdsStock: 'no' };
}

/** Marks the order of a new purchase if it costs more than its buyer accepts. The caller must then refuse it. */
export function markIfTooExpensive(purchase: Purchase, { maxTotal }: AgreedReservation): boolean {
  if (maxTotal === undefined || purchase.order.amount <= maxTotal) return false;
  purchase.order = { ...purchase.order, cause: 'price-changed', maxTotal };
  return true;
}

/** Buyers who pay at pickup have until the sale's date. Those who come later have as long as others have to pay. */
export const payByOf = ({ collectByMs, paymentWindowMs }: SaleCopy, nowMs: number): Date =>
  new Date(Math.max(collectByMs ?? 0, nowMs + paymentWindowMs));

/** Creates the purchase of an existing order, whose row must be locked. The order's state shows which units it has. */
export function purchaseOf(order: OrderRow): Purchase {
  return {
    order,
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
