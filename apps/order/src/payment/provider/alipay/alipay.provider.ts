import { idSchema, type PaymentWay } from '@floodgate/contracts';
import { z } from 'zod';
import {
  moneyOf,
  type MovedMoney,
  type NoticeReading,
  type PaymentOrder,
  type ProviderPayment,
  type Span,
} from '../payment-provider.js';
import { unlessMissing, WalletHttp, WalletRefusal } from '../wallet/wallet.http.js';
import type { WalletTradeStore } from '../wallet/wallet-trade.store.js';
import { WalletProvider, type FoundTrade, type MadeRefund, type Payer } from '../wallet/wallet.provider.js';
import { chinaTime, fenOf, fromChinaTime, yuanOf } from '../wallet/yuan.js';
import { AlipayClient, type AlipayKeys } from './alipay.client.js';
import { paymentOfTrade, toAlipayId, tradeNoOf } from './alipay.ids.js';
import { readAlipayNotice } from './alipay.notices.js';

export interface AlipaySettings extends AlipayKeys {
  /** The merchant's account, `2088…`. */
  sellerId: string;
  /** Alipay's gateway. */
  url: string;
  publicUrl: string;
}

/** Alipay does not publish its limits, so these are careful. If they are too high, calls are refused and repeated. */
const limits = { perSecond: 200, perEndpoint: 100 };
const dayMs = 86_400_000;
/** A list covers at most 31 days (https://opendocs.alipay.com/open-v3/3c1a5835_alipay.data.bill.sell.query). */
const listMaxMs = 31 * dayMs;
const pageSize = 2_000;
/** Alipay returns money for a year after the payment: then a trade is finished. */
const refundableMs = 366 * dayMs;

const yuan = z.string().transform((text) => fenOf(text) ?? 0);
const tradeSchema = z.object({
  trade_status: z.enum(['WAIT_BUYER_PAY', 'TRADE_CLOSED', 'TRADE_SUCCESS', 'TRADE_FINISHED']),
  total_amount: yuan,
  send_pay_date: z.string().optional(),
  passback_params: z.string().optional(),
});
const itemSchema = z.object({
  merchant_order_no: z.string().default(''),
  goods_title: z.string().default(''),
  total_amount: yuan,
  refund_amount: yuan.default(0),
  trade_status: z.string().default(''),
  gmt_pay: z.string().default(''),
  gmt_refund: z.string().default(''),
});
type Item = z.infer<typeof itemSchema>;
const listSchema = z.object({ detail_list: z.array(itemSchema).nullish() });
const anything = z.looseObject({});
/** Refunds that only staff can make in another way: the year is over, or the trade does not allow them. */
const refusedForGood = new Set(['ACQ.TRADE_HAS_FINISHED', 'ACQ.TRADE_NOT_ALLOW_REFUND']);

/** The payment provider Alipay: its page for computers, and its page for phones, which opens the app. */
export class AlipayProvider extends WalletProvider {
  readonly name = 'alipay';
  /** https://opendocs.alipay.com/open/028r8t: 0.01 to 100,000,000 yuan. */
  protected readonly amountMax = 10_000_000_000;
  protected readonly tradeNo = tradeNoOf;
  protected readonly http: WalletHttp;
  private readonly client: AlipayClient;

  constructor(
    private readonly settings: AlipaySettings,
    trades: WalletTradeStore,
  ) {
    super(settings.publicUrl, trades);
    this.http = new WalletHttp(this.name, settings.url, limits);
    this.client = new AlipayClient(this.http, settings, new URL(settings.url));
  }

  /** Reads what the merchant's bill will contain. The bill itself is a day old, and this list is not. */
  override async *moved({ fromMs, untilMs }: Span): AsyncIterable<MovedMoney> {
    const firstMs = await this.trades.firstMovedMs(this.name);
    if (firstMs === null) return;
    const isWithin = (time: string): boolean => fromChinaTime(time) >= fromMs && fromChinaTime(time) < untilMs;
    // The list is sorted by the times at which trades began.
    const span = {
      fromMs: Math.max(firstMs - dayMs, fromMs - refundableMs),
      untilMs: Math.min(untilMs, Date.now() + dayMs),
    };
    for await (const item of this.list(span))
      if (isWithin(item.gmt_pay) || isWithin(item.gmt_refund)) yield moneyOf(paymentOf(item));
  }

  override async *book(orderPrefix: string): AsyncIterable<ProviderPayment> {
    const span = await this.trades.spanOf(this.name, orderPrefix.split('.')[0]!);
    if (!span) return;
    for await (const item of this.list({ fromMs: span.fromMs - 60_000, untilMs: span.untilMs + 120_000 }))
      if (orderOf(item).startsWith(orderPrefix)) yield paymentOf(item);
  }

  override readNotice(_headers: Record<string, string>, body: Buffer): NoticeReading {
    const { appId, sellerId } = this.settings;
    return readAlipayNotice(body, { appId, sellerId, isSigned: this.client.isSigned });
  }

  /** Alipay repeats a notice until it gets exactly these seven characters: https://opendocs.alipay.com/open/270/105902 */
  override noticeReply(problem: string | null) {
    return { status: 200, type: 'text/plain; charset=utf-8', body: problem === null ? 'success' : 'fail' };
  }

  protected wayOf({ device }: Pick<Payer, 'device'>): string {
    return device === 'computer' ? 'page' : 'wap';
  }

  protected async begin(payment: PaymentOrder, tradeNo: string, payer: Payer): Promise<PaymentWay> {
    const way = this.wayOf(payer);
    const content = {
      out_trade_no: tradeNo,
      product_code: way === 'page' ? 'FAST_INSTANT_TRADE_PAY' : 'QUICK_WAP_WAY',
      total_amount: yuanOf(payment.amount.amount),
      subject: `Order ${payment.orderId}`,
      time_expire: chinaTime(payment.expiresAtMs),
      passback_params: payment.orderId,
    };
    const url = this.client.pageAddress(`alipay.trade.${way}.pay`, content, {
      notify_url: this.noticeUrl,
      return_url: this.pageOf(payment),
    });
    return { kind: 'address', url };
  }

  protected async findTrade(tradeNo: string): Promise<FoundTrade | null> {
    const found = await this.client
      .call('later', 'alipay.trade.query', { out_trade_no: tradeNo }, tradeSchema)
      .catch(unlessMissing);
    if (!found) return null;
    const { trade_status: status, total_amount: total, send_pay_date: paidAt, passback_params: order } = found;
    const base = { amount: { amount: total, currency: 'CNY' }, orderId: idSchema.safeParse(order).data };
    if (status === 'WAIT_BUYER_PAY') return { ...base, state: 'open' };
    // A trade is closed if it was never paid, or if all of its money was returned.
    if (status === 'TRADE_CLOSED') return { ...base, state: paidAt ? 'refunded' : 'closed' };
    const items = await this.page({ merchant_order_no: tradeNo }, 1);
    const returned = items.find((item) => item.merchant_order_no === tradeNo)?.refund_amount ?? 0;
    return { ...base, state: 'captured', ...(returned > 0 ? { returned } : {}) };
  }

  /** Alipay makes a trade only when the buyer logs in on its page. Money that comes after the close is handled as late money. */
  protected async closeTrade(tradeNo: string): Promise<void> {
    await this.client.call('close', 'alipay.trade.close', { out_trade_no: tradeNo }, anything);
  }

  protected async findRefund(tradeNo: string, refundId: string): Promise<MadeRefund | null> {
    const schema = z.object({ refund_status: z.string().optional(), refund_amount: yuan.optional() });
    const content = { out_trade_no: tradeNo, out_request_no: toAlipayId(refundId) };
    const found = await this.client
      .call('later', 'alipay.trade.fastpay.refund.query', content, schema)
      .catch(unlessMissing);
    return found?.refund_status === 'REFUND_SUCCESS' ? { state: 'done', amount: found.refund_amount ?? 0 } : null;
  }

  /** A repeated request returns no more money. If it changed nothing, only the question above tells whether the money went back. */
  protected async makeRefund(tradeNo: string, refundId: string, amount: number): Promise<MadeRefund> {
    const content = { out_trade_no: tradeNo, out_request_no: toAlipayId(refundId), refund_amount: yuanOf(amount) };
    try {
      const schema = z.object({ fund_change: z.string().optional() });
      const made = await this.client.call('later', 'alipay.trade.refund', content, schema);
      return { state: made.fund_change === 'Y' ? 'done' : 'waiting', amount };
    } catch (error) {
      if (!(error instanceof WalletRefusal) || !refusedForGood.has(error.code)) throw error;
      return { state: 'failed', amount };
    }
  }

  protected async afterRefund(payment: ProviderPayment, _refundId: string, amount: number): Promise<ProviderPayment> {
    const found = (await this.read(payment.paymentId)) ?? payment;
    if (found.state === 'refunded') return found;
    // The list may be some moments old.
    const returned = Math.max(found.returned ?? 0, Math.min(payment.amount.amount, amount));
    return { ...found, state: returned === payment.amount.amount ? 'refunded' : 'captured', returned };
  }

  /** Trades that began within the span. */
  private async *list({ fromMs, untilMs }: Span): AsyncIterable<Item> {
    for (let atMs = fromMs; atMs < untilMs; atMs += listMaxMs) {
      const times = { start_time: chinaTime(atMs), end_time: chinaTime(Math.min(atMs + listMaxMs, untilMs)) };
      for (let page = 1; ; page++) {
        const items = await this.page(times, page);
        // The account may also be used for other sales.
        yield* items.filter(
          (item) => orderOf(item) !== '' && paymentOfTrade(item.merchant_order_no).startsWith('pay-'),
        );
        if (items.length < pageSize) break;
      }
    }
  }

  private async page(filter: Record<string, string>, number: number): Promise<Item[]> {
    const content = { ...filter, page_no: String(number), page_size: String(pageSize) };
    return (await this.client.call('later', 'alipay.data.bill.sell.query', content, listSchema)).detail_list ?? [];
  }
}

/** The order id is in the title, because the list has no field of ours. */
const orderOf = ({ goods_title: title }: Item): string => /^Order (\S+)$/.exec(title)?.[1] ?? '';

function paymentOf(item: Item): ProviderPayment {
  const { merchant_order_no: tradeNo, total_amount: total, refund_amount: returned, gmt_pay: paidAt } = item;
  const unpaid = item.trade_status === '关闭' ? 'closed' : 'open';
  const state = paidAt === '' ? unpaid : returned >= total ? 'refunded' : 'captured';
  return {
    paymentId: paymentOfTrade(tradeNo),
    orderId: orderOf(item),
    state,
    amount: { amount: total, currency: 'CNY' },
    ...(returned > 0 ? { returned } : {}),
  };
}
