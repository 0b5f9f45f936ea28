import type { PaymentOrder, Span } from '../payment-provider.js';

/**
 * What is known of a payment's trade at Alipay or WeChat Pay. A trade belongs to one way of paying, such as a QR code. So a buyer
 * who goes on at another device needs another trade: `number` counts them from 0.
 */
export interface WalletTrade {
  /** Absent: the buyer has not opened a way to pay, so the provider has no trade. */
  way?: string;
  number?: number;
  isClosed?: boolean;
  /** Alipay: the trade that has this payment's money, if the buyer could pay several. */
  tradeNo?: string;
  /** Alipay: the most that it has reported as returned, in minor units. Its query of a trade does not say this. */
  returned?: number;
  /** WeChat Pay: refunds that it has reported, in the order of the reports; amounts in minor units. */
  refunds?: { id: string; amount: number }[];
}

export interface WalletPayment {
  order: PaymentOrder;
  /** Whether the caller has booked this payment as refunded. */
  isRefunded: boolean;
  trade: WalletTrade;
}

/** The trades of each payment. The caller stores them. */
export interface WalletTrades {
  /** Null: no such payment, or its records were deleted. */
  find(paymentId: string): Promise<WalletPayment | null>;

  /** The payments with these ids, in the same order. */
  findAll(paymentIds: readonly string[]): Promise<(WalletPayment | null)[]>;

  /**
   * Records a trade before the provider hears of it, so that every trade can be closed after a crash. False: the payment was closed,
   * or it has another trade than `before`.
   */
  begin(paymentId: string, way: string, number: number, before: WalletTrade): Promise<boolean>;

  /** Records that no other trade may begin. Returns the last one. */
  close(paymentId: string): Promise<WalletTrade | null>;

  /**
   * Records a refund, once. Returns what was returned up to this refund: the same for a repeated report, also if other refunds came
   * after it. Null: no such payment.
   */
  noteRefund(paymentId: string, id: string, amount: number): Promise<number | null>;

  /** Records what was returned of a payment in all. An older report, with less money, changes nothing. */
  noteReturned(paymentId: string, returned: number): Promise<void>;

  /** Records the trade that has the payment's money, unless one is recorded. Returns the recorded one. */
  choose(paymentId: string, tradeNo: string): Promise<string>;

  /**
   * Stores another paid trade of a payment as a closed payment of the same order, once. It is due for the poller at once, so its money is
   * handled even if no webhook comes.
   */
  addSecondCharge(paymentId: string, secondId: string, tradeNo: string): Promise<void>;

  /** The payments of a provider whose order id starts with the prefix, and that have a trade. */
  ofOrders(provider: string, orderPrefix: string): Promise<string[]>;

  /** The payments of a provider that have a trade, and that are open or were captured or refunded within the span. */
  changed(provider: string, within: Span): Promise<string[]>;

  /** When money of a provider moved for the first time, in epoch milliseconds. Null: never. */
  firstMovedMs(provider: string): Promise<number | null>;

  /** The time in which the payments whose order id starts with the prefix could be paid. Null: the provider has none. */
  spanOf(provider: string, orderPrefix: string): Promise<Span | null>;
}

export const returnedBy = (refunds: WalletTrade['refunds'] = []): number =>
  refunds.reduce((sum, { amount }) => sum + amount, 0);
