import {
  moneyOf,
  PaymentProvider,
  PaymentRefusedError,
  RefundElsewhereError,
  type AmountRange,
  type MovedMoney,
  type WebhookReading,
  type PaymentOrder,
  type ProviderPayment,
  type Span,
} from '@floodgate/payment-providers';
import type { OutsideMoney, OutsideMoneyStore } from '../money-records/outside-money.store.js';

export const outsideName = 'outside';

/**
 * Money that the shop takes itself: in its own checkout, at a till, through a sales partner. The shop's server reports it
 * (report-money.controller.ts). This class reads the statement of these reports, and cannot move any money.
 */
export class OutsideProvider extends PaymentProvider {
  readonly name = outsideName;

  constructor(private readonly records: OutsideMoneyStore) {
    super();
  }

  /** Buyers cannot start a payment here. */
  override amounts(): AmountRange | null {
    return null;
  }

  override async open(): Promise<{ redirectUrl: string }> {
    throw new PaymentRefusedError('the shop takes this payment itself');
  }

  override async read(paymentId: string): Promise<ProviderPayment | null> {
    const found = await this.records.find(paymentId);
    return found && paymentOf(found);
  }

  override async close({ paymentId, orderId, amount }: PaymentOrder): Promise<ProviderPayment> {
    return (await this.read(paymentId)) ?? { paymentId, orderId, amount, state: 'closed' };
  }

  /** @throws RefundElsewhereError until the shop has reported the refund */
  override async refund(paymentId: string, refundId: string): Promise<ProviderPayment> {
    const found = await this.records.find(paymentId);
    if (found && (found.returned === found.amount || found.refunds.includes(refundId))) return paymentOf(found);
    throw new RefundElsewhereError('the shop has not reported that it has returned this money');
  }

  override async *statement(orderPrefix: string): AsyncIterable<ProviderPayment> {
    for await (const money of this.records.ofOrders(orderPrefix)) yield withSurplus(money);
  }

  /** The shop's server calls another route, with the merchant's token. */
  override readWebhook(): WebhookReading {
    return 'bad-signature';
  }

  override async *moved({ fromMs, untilMs }: Span): AsyncIterable<MovedMoney> {
    for await (const money of this.records.moved(new Date(fromMs), new Date(untilMs)))
      yield moneyOf(withSurplus(money));
  }

  override async money(paymentId: string): Promise<MovedMoney | null> {
    const found = await this.records.find(paymentId);
    return found && moneyOf(withSurplus(found));
  }
}

/** The payment as a provider would report it. Its amount is the price, because webhooks with another amount are refused. */
export function paymentOf(money: Omit<OutsideMoney, 'refunds' | 'paid'>): ProviderPayment {
  const { paymentId, orderId, amount, currency } = money;
  const payment = { paymentId, orderId, amount: { amount, currency } };
  if (money.returned === amount) return { ...payment, state: 'refunded' };
  const returned = money.returned + money.returnedSurplus;
  return { ...payment, state: 'captured', ...(returned > 0 ? { returned } : {}) };
}

/**
 * The payment for audit and settlement. Its amount includes a surplus, so that its refunds never exceed it. See
 * `capturedInStatementSql`.
 */
function withSurplus(money: OutsideMoney): ProviderPayment {
  const { amount, currency, paid } = money;
  const captured = paid?.currency === currency ? Math.max(amount, paid.amount) : amount;
  return { ...paymentOf(money), amount: { amount: captured, currency } };
}
