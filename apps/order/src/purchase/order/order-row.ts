import {
  refuse,
  type ChargeAmounts,
  type EndCause,
  type ItemQuantity,
  type Refusal,
  type ReleaseReason,
  type ShopTerms,
} from '@floodgate/contracts';
import { chargeColumnsSql } from '../../common/charges-sql.js';
import type { OrderState } from './order-transitions.js';
import type { RefundedUnits } from './refunded-units.js';

/**
 * One row of the table `orders`. `amount` is in minor units of `currency`. Times come from the database's clock, in
 * whole milliseconds.
 */
export interface OrderRow extends ChargeAmounts {
  saleId: string;
  rid: string;
  lane: number;
  accountId: string;
  ipHash: string;
  /** 0 if the number of the reservation is unknown (a tombstone). */
  number: number;
  items: ItemQuantity[];
  state: OrderState;
  /** Why the order is closing (CLOSING, REFUNDING) or was closed (CLOSED). */
  reason: ReleaseReason | null;
  /** Set if `reason` does not say truly why the order ends. Read it with `causeOf`. */
  cause: EndCause | null;
  version: number;
  /** It includes the charges. */
  amount: number;
  /** The highest total that the buyer accepted. Only in an order that was refused because `amount` is higher. */
  maxTotal: number | null;
  currency: string;
  /** Null for an order that never waited for payment. */
  payBy: Date | null;
  reservedAt: Date;
  createdAt: Date;
  updatedAt: Date;
  paidAt: Date | null;
  closingSince: Date | null;
  /**
   * The units that were written off when the order ended, because they had left or did not exist. Null: none. Also null if an
   * earlier release refunded the order as `out-of-inventory`; then all of its units are written off.
   */
  missing: ItemQuantity[] | null;
  /** Null: no refund by item has freed or written off units. `missing` includes those that were written off. */
  refundedUnits: RefundedUnits | null;
  /** The shop's own reference. */
  reference: string | null;
  /** Set if a shop's server has placed the order. Unlike `reference`, it is unique and never changes. */
  shopOrderNumber: string | null;
  /** When the buyer saw the offer, which names its version (stock/offer). Null: at `reservedAt`. */
  offeredAt: Date | null;
  /** When its items had their names, if they were renamed while the buyer waited. Null: as in the offer. */
  namedAt: Date | null;
  /** When the order's prices applied. Null: at `reservedAt`. */
  pricedAt: Date | null;
  /** The terms in the order's offer. The row has them, so that messages can include them without a further statement. */
  terms: ShopTerms | null;
}

/** The columns of {@link OrderRow}, for statements that read or return whole rows. `orders` needs the alias o. */
export const orderColumns = `o.sale_id AS "saleId", o.rid, o.lane, o.account_id AS "accountId", o.ip_hash AS "ipHash", o.number::float8 AS number,
  o.items, o.state, o.reason, o.cause, o.version, o.amount::float8 AS amount, ${chargeColumnsSql('o')}, o.currency, o.pay_by AS "payBy", o.reserved_at AS "reservedAt",
  o.created_at AS "createdAt", o.updated_at AS "updatedAt", o.paid_at AS "paidAt", o.closing_since AS "closingSince", o.missing, o.reference,
  o.refunded_units AS "refundedUnits", o.offered_at AS "offeredAt", o.priced_at AS "pricedAt", o.terms,
  o.named_at AS "namedAt", o.max_total::float8 AS "maxTotal", o.shop_order_number AS "shopOrderNumber"`;

/** What the start of a payment needs of its order. */
export type OrderToPay = Pick<
  OrderRow,
  'saleId' | 'rid' | 'lane' | 'accountId' | 'state' | 'amount' | 'shipping' | 'currency' | 'payBy'
> & {
  /** A shop is charging the buyer in its own checkout. */
  isInShopCheckout: boolean;
};
export const orderToPayColumns = `o.sale_id AS "saleId", o.rid, o.lane, o.account_id AS "accountId", o.state, o.amount,
  o.shipping, o.currency, o.pay_by AS "payBy",
  (o.state = 'PENDING' AND o.checkout_until > clock_timestamp()) IS TRUE AS "isInShopCheckout"`;

/** The fields that differ after an order was paid. A new order may have got its `reference` after it was inserted. */
export type PaidFields = Pick<
  OrderRow,
  'rid' | 'state' | 'reason' | 'cause' | 'version' | 'updatedAt' | 'paidAt' | 'closingSince' | 'reference'
>;
export const paidColumns = `o.rid, o.state, o.reason, o.cause, o.version, o.updated_at AS "updatedAt",
  o.paid_at AS "paidAt", o.closing_since AS "closingSince", o.reference`;

/** Also the response for an order of another account or merchant. */
export const noSuchOrder = (): Refusal => refuse('NOT_FOUND', 'order-not-found');

export const beingPaid = (): Refusal => refuse('INVALID_TRANSITION', 'payment-being-confirmed', { state: 'ORDERED' });
