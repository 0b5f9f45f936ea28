import type { Recipient } from '../recipient.js';
import type { ItemQuantity } from '../ids.js';
import type { OrderLineView } from '../order-lines.js';
import type { Money } from '../views.js';
import type { OrderView } from './order.views.js';

/** Everything about one order, for staff, exports and other systems. It has every field of the buyer's view, except the codes. */
export interface OrderDocumentView extends OrderView {
  accountId: string;
  lines: OrderLineView[];
  sale: { id: string; title: string; merchantId: string };
  /** The number of the reservation in its sale. */
  number: number;
  /** Rises with each change of the order's state. */
  version: number;
  reservedAt: string;
  /** Null: the order was never paid. */
  paidAt: string | null;
  /** The whole payment is on its way back, so the order must not be delivered. The buyer still sees PAID. */
  refunding: boolean;
  /** In the sequence in which they began. */
  payments: OrderPaymentView[];
  money: OrderMoneyView;
  /** Null: not given yet. Absent while the fulfilment service does not answer. */
  recipient?: Recipient | null;
  refunds: OrderRefundDocumentView[];
}

/** The money of the payment that pays an order. Other payments of the order go back, and do not count here. */
export interface OrderMoneyView {
  /** What the buyer really paid. */
  taken: Money;
  /** Refunds that are made, and refunds that are not made yet. */
  returned: Money;
  waiting: Money;
  /** What can still be refunded. */
  left: Money;
  /** `returned` and `waiting`, without the part of a late payment that was more than the price. */
  refunded: Money;
}

export interface OrderPaymentView {
  id: string;
  provider: string;
  amount: Money;
  /** The shop's own number, if the shop took the payment itself. */
  reference?: string;
  /** What the buyer paid in the shop's own checkout, if it was not the price. */
  paid?: Money;
  state: 'STARTING' | 'OPEN' | 'CAPTURED' | 'DECLINED' | 'EXPIRED' | 'CLOSED' | 'REFUNDED';
  /** This payment pays the order. */
  pays: boolean;
  createdAt: string;
  updatedAt: string;
}

/** Money that goes back. `madeAt` is null until the provider has sent it. */
export interface OrderRefundDocumentView {
  id: string;
  paymentId: string;
  amount: Money;
  /** The units for which it is returned. Null if it is the whole payment, or an amount that staff have named. */
  items: ItemQuantity[] | null;
  reason: string;
  createdAt: string;
  madeAt: string | null;
}

/** How many units of each item were sold. `open`: of these, those that are still to be shipped. `refunded` do not count as sold. */
export interface SoldItemsView {
  saleId: string;
  items: { itemId: string; sold: number; open: number; refunded: number }[];
}
