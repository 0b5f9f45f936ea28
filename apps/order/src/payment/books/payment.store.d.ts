import type { Money, ReleaseReason, SaleDocument } from '@floodgate/contracts';
import type { PaymentOrder } from '@floodgate/payment-providers';
import { Database, type Transaction } from '@floodgate/platform';
import { type PaymentState } from '../../purchase/money/payment-states.js';
import type { OrderState } from '../../purchase/order/order.transitions.js';
/** One row of `payment`. `amount` in minor units of `currency`. */
export interface PaymentRow {
  paymentId: string;
  saleId: string;
  rid: string;
  provider: string;
  amount: number;
  currency: string;
  state: PaymentState;
  redirectUrl: string | null;
  returnUrl: string | null;
  expiresAt: Date;
  /** The order is paid with this payment's money. */
  pays: boolean;
  /** The order id that the provider has for this payment, if its money pays another order now. Null: `rid` itself. */
  openedFor: string | null;
  /**
   * The idempotency key of the request that opened the payment. Its answer follows from this row. Null if the answer is stored
   * with the key (idempotency-key.store.ts).
   */
  startKey: string | null;
  /** Shop and goods. It never changes. Null: an earlier release opened the payment, or the shop took the money itself. */
  description: string | null;
}
/** A payment that is not stored yet. */
export type NewPayment = Omit<PaymentRow, 'description'>;
export type OrderRef = Pick<PaymentRow, 'saleId' | 'rid'>;
/** A payment with the lane of its order. */
export type KnownPayment = PaymentRow & {
  lane: number;
};
/** One payment's transition; `from` is the state in which it was read. */
export interface PaymentMove {
  paymentId: string;
  from: PaymentState;
  to: PaymentState;
  pays: boolean;
}
/** A payment and the state of its order, read by one statement. */
export interface PaymentStanding {
  paymentId: string;
  provider: string;
  state: PaymentState;
  pays: boolean;
  rid: string;
  orderState: OrderState;
  orderReason: ReleaseReason | null;
  /** What happens to late money. Also `refund` if the sale has left Redis, because units are reserved there. */
  latePayment: SaleDocument['latePayment'];
  afterDecline: NonNullable<SaleDocument['afterDecline']>;
  saleWithdrawn: boolean;
}
export declare const paymentColumns =
  'p.payment_id AS "paymentId", p.sale_id AS "saleId", p.rid, p.provider, p.amount::float8 AS amount, p.currency, p.state,\n  p.redirect_url AS "redirectUrl", p.return_url AS "returnUrl", p.expires_at AS "expiresAt", p.pays, p.opened_for AS "openedFor", p.start_key AS "startKey", p.description';
export declare const isLive: ({ state }: PaymentRow) => boolean;
export declare const moneyOf: ({ amount, currency }: Money) => Money;
/** What the provider needs to open this payment. A repeated request gets the same data. */
export declare const paymentOrderOf: (row: PaymentRow) => PaymentOrder;
export declare class PaymentStore {
  private readonly database;
  constructor(database: Database);
  /** The payments with these ids, in the same order; null for an unknown id. */
  findAll(paymentIds: readonly string[]): Promise<(KnownPayment | null)[]>;
  /** Live payments of these orders (of any sale). In a transaction that has locked the orders, they stay live. */
  liveOf(from: Database | Transaction, orders: readonly OrderRef[]): Promise<PaymentRow[]>;
  /** All payments of these orders. */
  ofOrders(from: Database | Transaction, orders: readonly OrderRef[]): Promise<PaymentRow[]>;
  /**
   * Inserts payments before the provider gets the request: after a crash in between there is a row to close. Returns
   * those that were inserted. A payment whose `expiresAt` has passed is not inserted; the database's clock decides,
   * because it also closes orders.
   */
  insert(tx: Transaction, rows: readonly NewPayment[]): Promise<PaymentRow[]>;
  /** STARTING → OPEN. Returns the ids that this call opened; the others were opened by another request or have ended. */
  opened(
    tx: Transaction,
    payments: readonly {
      paymentId: string;
      redirectUrl: string;
      startKey: string | null;
    }[],
  ): Promise<Set<string>>;
  /**
   * Closes a payment that its provider refused to open. The provider has no such payment, so the poller does not ask
   * about it.
   */
  refused(paymentId: string): Promise<void>;
  /** Returns the payments that are open or captured, each with its start key. */
  areOpen(tx: Transaction, paymentIds: readonly string[]): Promise<Map<string, string | null>>;
  /**
   * Reads payments and the states of their orders, by payment id. Call it under the lane's lock: then the result stays
   * correct, except that a payment in STARTING may become OPEN.
   */
  standings(tx: Transaction, paymentIds: readonly string[]): Promise<Map<string, PaymentStanding>>;
  /**
   * Changes the states of payments. Throws if a payment has changed since it was read, so that the transaction is
   * repeated.
   */
  move(tx: Transaction, moves: readonly PaymentMove[]): Promise<void>;
  /**
   * Assigns captured money that pays no order to another order that costs at most as much. False: there is no such money, and
   * nothing was written.
   */
  takeOver(
    tx: Transaction,
    paymentId: string,
    order: Money & {
      rid: string;
    },
  ): Promise<boolean>;
  /** The names of the providers of a sale's payments. */
  providersOf(saleId: string): Promise<string[]>;
}
//# sourceMappingURL=payment.store.d.ts.map
