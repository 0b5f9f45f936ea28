import { z } from 'zod';
import { inTurn } from '../in-turn.js';
import { ProviderUnavailableError, type ProviderPayment, type Span } from '../payment-provider.js';
import type { WalletPayment, WalletTrades } from '../wallet/wallet-trades.js';
import { WalletRefusal } from '../wallet/wallet-http.js';
import { chinaTime, fromChinaTime } from '../wallet/yuan.js';
import { yuan } from './alipay-responses.js';
import type { AlipayClient } from './alipay.client.js';
import { paymentOfTrade } from './alipay-ids.js';
import type { AlipayTrades } from './alipay-trades.js';

/** Alipay lists trades only for apps that have this product. Payments and refunds do not need it. */
export const billProduct = '商家账单数据查询及下载';
const method = 'alipay.data.bill.sell.query';
/** A list covers at most 31 days (https://opendocs.alipay.com/open-v3/3c1a5835_alipay.data.bill.sell.query). */
const listMaxMs = 31 * 86_400_000;
const pageSize = 2_000;

const listSchema = z.object({
  detail_list: z.array(z.looseObject({ merchant_order_no: z.string().default('') })).nullish(),
});
const itemSchema = z.object({
  merchant_order_no: z.string(),
  goods_title: z.string().default(''),
  total_amount: yuan,
  /** Absent or empty: nothing was returned. */
  refund_amount: z.preprocess((amount) => amount || 0, yuan).default(0),
  trade_status: z.string().default(''),
  gmt_pay: z.string().default(''),
  gmt_refund: z.string().default(''),
});
type Item = z.infer<typeof itemSchema>;

/** `orderPrefix`: the beginning of the order's id. `movedIn`: when money was paid or returned. */
type Wanted = { orderPrefix: string } | { movedIn: Span };

export const lacksProduct = (error: unknown): boolean =>
  error instanceof WalletRefusal && /^isv\.insufficient-(?:isv|user)-permissions$/.test(error.code);

/** Reads what the merchant's bill will contain. The bill itself is a day old, and this list is not. */
export class AlipayBill {
  constructor(
    private readonly client: AlipayClient,
    private readonly trades: AlipayTrades,
    private readonly store: WalletTrades,
  ) {}

  /** The payments whose trades Alipay made within the span. */
  async *payments({ fromMs, untilMs }: Span, wanted: Wanted): AsyncIterable<ProviderPayment> {
    const orderPrefix = 'orderPrefix' in wanted ? wanted.orderPrefix : '';
    for (let atMs = fromMs; atMs < untilMs; atMs += listMaxMs)
      for (let number = 1, isLast = false; !isLast; number++) {
        const page = await this.page({ fromMs: atMs, untilMs: Math.min(atMs + listMaxMs, untilMs) }, number);
        const items = page.items.filter((item) => !('movedIn' in wanted) || hasMoved(item, wanted.movedIn));
        const known = await this.store.findAll(items.map((item) => paymentOfTrade(item.merchant_order_no)));
        yield* inTurn([...items.entries()], ([at, item]) => this.paymentOf(item, known[at] ?? null, orderPrefix));
        isLast = page.isLast;
      }
  }

  /** What was returned of a trade that Alipay made in the 31 days before `untilMs`. */
  async returnedOf(tradeNo: string, untilMs: number): Promise<number> {
    const { items } = await this.page({ fromMs: untilMs - listMaxMs, untilMs }, 1, { merchant_order_no: tradeNo });
    return items.find((item) => item.merchant_order_no === tradeNo)?.refund_amount ?? 0;
  }

  /** The trades of this platform on one page of the list. The account may also be used for other sales. */
  async page(span: Span, number: number, filter: object = {}): Promise<{ items: Item[]; isLast: boolean }> {
    const times = { start_time: chinaTime(span.fromMs), end_time: chinaTime(span.untilMs) };
    const content = { ...filter, ...times, page_no: String(number), page_size: String(pageSize) };
    const all = (await this.client.call('later', method, content, listSchema)).detail_list ?? [];
    const ours = all.filter((item) => paymentOfTrade(item.merchant_order_no).startsWith('pay-'));
    return { items: ours.map(readItem), isLast: all.length < pageSize };
  }

  /** Null: the trade belongs to another order, or it has neither money nor a payment. */
  private async paymentOf(
    item: Item,
    known: WalletPayment | null,
    orderPrefix: string,
  ): Promise<ProviderPayment | null> {
    const { merchant_order_no: tradeNo, total_amount: total, refund_amount: returned, gmt_pay: paidAt } = item;
    if (!known && paidAt === '') return null;
    const orderId = known?.order.orderId ?? (await this.orderOf(item));
    if (!orderId.startsWith(orderPrefix)) return null;
    const paymentId = known ? await this.trades.paymentIdOf(known, tradeNo) : paymentOfTrade(tradeNo);
    if (paymentId === null) return null;
    const unpaid = item.trade_status === '关闭' ? 'closed' : 'open';
    const state = paidAt === '' ? unpaid : returned >= total ? 'refunded' : 'captured';
    return {
      paymentId,
      orderId,
      state,
      amount: { amount: total, currency: 'CNY' },
      ...(returned > 0 ? { returned } : {}),
    };
  }

  /** The order of money without a payment. The list has no field of ours, but earlier releases wrote the order into the title. */
  private async orderOf({ goods_title: title, merchant_order_no: tradeNo }: Item): Promise<string> {
    return /^Order (\S+)$/.exec(title)?.[1] ?? (await this.trades.find(tradeNo))?.orderId ?? 'none';
  }
}

function readItem(item: { merchant_order_no: string }): Item {
  const read = itemSchema.safeParse(item);
  if (read.success) return read.data;
  const field = String(read.error.issues[0]?.path[0]);
  throw new ProviderUnavailableError(`alipay lists the trade ${item.merchant_order_no} with an unreadable ${field}`);
}

const hasMoved = (item: Item, { fromMs, untilMs }: Span): boolean =>
  [item.gmt_pay, item.gmt_refund].map(fromChinaTime).some((atMs) => atMs >= fromMs && atMs < untilMs);
