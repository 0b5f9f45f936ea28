import type { ItemQuantity } from '../ids.js';
import type { EndCause, OrderLineView } from '../order-lines.js';
import type { ReleaseReason, ReservationState } from '../sale-state.js';
import type { Money } from '../views.js';
import type { ParcelView } from './parcel.views.js';
import type { OrderRefundView } from './payment.views.js';

export interface ReservationView {
  id: string;
  saleId: string;
  items: ItemQuantity[];
  state: ReservationState;
  terminal: boolean;
  reason: ReleaseReason | null;
  orderId: string | null;
  amount: Money | null;
  payBy: string | null;
  number: number;
  ahead: number | null;
  version: number;
  updatedAt: string;
  pollAfterMs: number;
  /** The shop's own reference. Absent in answers of older services. */
  reference?: string | null;
  /** After a late payment, a new order gets the units: its id, or on the new order the id of the old one. */
  replacedBy?: string;
  replaces?: string;
  /** Absent if no money goes back. */
  refund?: OrderRefundView;
}

export interface OrderView {
  id: string;
  reservationId: string;
  saleId: string;
  /** `codes`: those of the order that belong to this item; sent together with the order's `codes`. */
  items: { itemId: string; skuId: string; title: string; quantity: number; price: Money; codes?: string[] }[];
  amount: Money;
  state: ReservationState;
  reason: ReleaseReason | null;
  payBy: string | null;
  /** After a late payment, a new order gets the units: its id, or on the new order the id of the old one. */
  replacedBy?: string;
  replaces?: string;
  /** Absent if no money goes back. */
  refund?: OrderRefundView;
  createdAt: string;
  updatedAt: string;
  reference?: string | null;
  /** What became of each item, in the sequence of `items`. Absent in answers of older services. */
  lines?: OrderLineView[];
  /** Why the order has ended, or is being refunded. Absent otherwise. */
  cause?: EndCause;
  /** The buyer pays when collecting the goods. */
  atPickup?: boolean;
  /** When staff have handed the goods to the buyer. */
  handedOverAt?: string;
  /** The sale was withdrawn. The buyer keeps goods that have left and codes that were issued, without a refund. */
  saleWithdrawn?: boolean;
  /** Only for the owner, after Postgres has assigned the codes to the order. */
  codes?: string[];
  /** The buyer; only for staff. */
  accountId?: string;
  /** All parcels. Absent: the order is not packed, or the fulfilment service is away. */
  parcels?: ParcelView[];
  /** The one of them that is least far. */
  parcel?: ParcelView;
}

/** Counts of an item's redemption codes. `onRefund`: whether a refund burns issued codes or returns them to the pool. */
export interface CodePoolView {
  saleId: string;
  itemId: string;
  total: number;
  free: number;
  issued: number;
  redeemed: number;
  burned: number;
  onRefund: 'burn' | 'return';
}

/** `codes`: all codes that the order has now. */
export interface ReissueView {
  orderId: string;
  replaced: number;
  codes: string[];
}

export interface RedemptionView {
  orderId: string;
  redeemed: number;
  /** Codes of the order that are not redeemed yet. */
  left: number;
  redeemedAt: string;
}

/** What each of the codes was for, in the sequence of the request. */
export interface TillRedemptionView {
  redeemedAt: string;
  codes: { orderId: string; itemId: string; skuId: string; title: string }[];
}

/** `replaces`: the order that this one has replaced, because some of its units were missing. */
export interface HandedOverView {
  orderId: string;
  state: 'FULFILLED';
  amount: Money;
  replaces?: string;
  /** Absent if the order has no goods. */
  handedOverAt?: string;
}

export interface PaymentView {
  paymentId: string;
  provider: string;
  amount: Money;
  redirectUrl: string;
  expiresAt: string;
}

/** A refund. `WAITING`: the buyer does not have the money yet. */
export interface RefundView {
  paymentId: string;
  orderId: string;
  amount: Money;
  state: 'WAITING' | 'DONE';
}
