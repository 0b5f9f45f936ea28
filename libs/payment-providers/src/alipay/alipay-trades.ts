import { idSchema } from '@floodgate/contracts';
import { z } from 'zod';
import type { WalletPayment, WalletTrade, WalletTrades } from '../wallet/wallet-trades.js';
import { unlessMissing } from '../wallet/wallet-http.js';
import type { FoundTrade, OwnTrade } from '../wallet/wallet-provider.js';
import { yuan } from './alipay-responses.js';
import type { AlipayClient } from './alipay.client.js';
import { tradeNoOf } from './alipay-ids.js';

const tradeSchema = z.object({
  trade_status: z.enum(['WAIT_BUYER_PAY', 'TRADE_CLOSED', 'TRADE_SUCCESS', 'TRADE_FINISHED']),
  total_amount: yuan,
  send_pay_date: z.string().optional(),
  passback_params: z.string().optional(),
});

/** The trade of a payment, and the payment of each of its trades. A trade that was given up without money has none. */
interface SortedTrades {
  own: OwnTrade | null;
  paymentIds: Map<string, string>;
}

/** All trades for which a buyer got an address, oldest first. */
export function tradeNosOf(paymentId: string, { number = 0, tradeNo }: WalletTrade): string[] {
  if (number === 0) return [tradeNo ?? tradeNoOf(paymentId, 0)];
  return Array.from({ length: number + 1 }, (_, at) => tradeNoOf(paymentId, at));
}

/**
 * Finds out which trade has the money of a payment. Earlier releases gave a buyer's second device another trade while the first could still
 * be paid, so any trade of a payment may have money, or several. The payment keeps one of them. Each other one becomes a closed payment of
 * the same order, which payment-race.ts refunds like any second payment.
 */
export class AlipayTrades {
  constructor(
    private readonly client: AlipayClient,
    private readonly store: WalletTrades,
  ) {}

  /** Null: Alipay has no such trade. The response does not say whether a part of the money was returned. */
  async find(tradeNo: string): Promise<FoundTrade | null> {
    const found = await this.client
      .call('later', 'alipay.trade.query', { out_trade_no: tradeNo }, tradeSchema)
      .catch(unlessMissing);
    if (!found) return null;
    const { trade_status: status, total_amount: total, send_pay_date: paidAt, passback_params: order } = found;
    const base = { amount: { amount: total, currency: 'CNY' }, orderId: idSchema.safeParse(order).data };
    if (status === 'WAIT_BUYER_PAY') return { ...base, state: 'open' };
    // A trade is closed if it was never paid, or if all of its money was returned.
    if (status === 'TRADE_CLOSED') return { ...base, state: paidAt ? 'refunded' : 'closed' };
    return { ...base, state: 'captured' };
  }

  /** The trade with the payment's money, or else its last one. Null: Alipay does not know that trade. */
  async own(payment: WalletPayment): Promise<OwnTrade | null> {
    const { own } = await this.sort(payment);
    const { returned } = payment.trade;
    return own?.found.state === 'captured' && returned ? { ...own, found: { ...own.found, returned } } : own;
  }

  /** The payment to which one of its trades belongs. Null: the trade was given up, and has no money. */
  async paymentIdOf(payment: WalletPayment, tradeNo: string): Promise<string | null> {
    if (!payment.trade.number) return payment.order.paymentId;
    return (await this.sort(payment)).paymentIds.get(tradeNo) ?? null;
  }

  private async sort(payment: WalletPayment): Promise<SortedTrades> {
    const { paymentId } = payment.order;
    const tradeNos = tradeNosOf(paymentId, payment.trade);
    const trades: OwnTrade[] = [];
    for (const tradeNo of tradeNos) {
      const found = await this.find(tradeNo);
      if (found) trades.push({ tradeNo, found });
    }
    const paid = trades.filter(({ found }) => found.state === 'captured' || found.state === 'refunded');
    const ownNo = tradeNos.length === 1 ? tradeNos[0]! : ((await this.choose(payment, paid)) ?? tradeNos.at(-1)!);
    const paymentIds = new Map([[ownNo, paymentId]]);
    for (const { tradeNo } of paid.filter((one) => one.tradeNo !== ownNo)) {
      const secondId = `${paymentId}-${tradeNos.indexOf(tradeNo)}`;
      await this.store.addSecondCharge(paymentId, secondId, tradeNo);
      paymentIds.set(tradeNo, secondId);
    }
    return { own: trades.find(({ tradeNo }) => tradeNo === ownNo) ?? null, paymentIds };
  }

  /**
   * The first choice is final. Earlier releases recorded none, and refunded only the last trade. So this takes the last trade whose state
   * fits the payment's. Null: no trade is paid.
   */
  private async choose({ order, isRefunded, trade }: WalletPayment, paid: readonly OwnTrade[]): Promise<string | null> {
    if (trade.tradeNo !== undefined) return trade.tradeNo;
    const fitting = paid.findLast(({ found }) => (found.state === 'refunded') === isRefunded) ?? paid.at(-1);
    return fitting ? this.store.choose(order.paymentId, fitting.tradeNo) : null;
  }
}
