import { hash } from 'node:crypto';
import type { PaymentWay } from '@floodgate/contracts';
import { z } from 'zod';
import { inTurn } from '../in-turn.js';
import {
  moneyOf,
  PaymentRefusedError,
  type MovedMoney,
  type NoticeReading,
  type PaymentOrder,
  type ProviderPayment,
  type Span,
} from '../payment-provider.js';
import { unlessMissing, WalletHttp, WalletRefusal } from '../wallet/wallet.http.js';
import { returnedBy, type WalletTradeStore } from '../wallet/wallet-trade.store.js';
import { WalletProvider, type FoundTrade, type MadeRefund, type Payer } from '../wallet/wallet.provider.js';
import { chinaDay, chinaTime, fromChinaTime } from '../wallet/yuan.js';
import { WechatLogin } from './wechat-login.js';
import { readBill, type BillLine } from './wechat-pay.bill.js';
import { WechatPayClient, type WechatPayKeys } from './wechat-pay.client.js';
import { paymentOfTrade, refundNoOf, tradeNoOf } from './wechat-pay.ids.js';
import { WechatPayNotices } from './wechat-pay.notices.js';

export interface WechatPaySettings extends WechatPayKeys {
  appId: string;
  appSecret: string;
  /** WeChat Pay's API. */
  url: string;
  /** Where WeChat identifies buyers, and where it tells us who they are. */
  loginUrl: string;
  identityUrl: string;
  publicUrl: string;
}

/**
 * WeChat Pay documents 150 refunds a second (https://github.com/wechatpay-apiv3/wechatpay-skills), 300 questions about them, and about 500 new
 * trades. It does not say how many it allows in all.
 */
const limits = { perSecond: 500, perEndpoint: 150 };
const dayMs = 86_400_000;
/** Bills exist for three months, each from 10:00 of the next day on: https://pay.weixin.qq.com/doc/v3/merchant/4013071227 */
const billsMaxMs = 89 * dayMs;
const billAfterMs = 34 * 3_600_000;

const tradeSchema = z.object({
  trade_state: z.string(),
  attach: z.string().optional(),
  amount: z.object({ total: z.int(), currency: z.string().default('CNY') }).optional(),
});
const refundSchema = z.object({ status: z.string(), amount: z.object({ refund: z.int() }) });
const refundStates: Readonly<Record<string, MadeRefund['state']>> = {
  SUCCESS: 'done',
  ABNORMAL: 'failed',
  CLOSED: 'failed',
};
const anything = z.looseObject({});

/** The payment provider WeChat Pay: a QR code on computers, its page in phones' browsers, and a function of the browser inside WeChat. */
export class WechatPayProvider extends WalletProvider {
  readonly name = 'wechat-pay';
  /** No page names a limit for one payment. For a part of a combined one it is 10 million yuan. */
  protected readonly amountMax = 1_000_000_000;
  protected readonly tradeNo = tradeNoOf;
  protected readonly http: WalletHttp;
  private readonly client: WechatPayClient;
  private readonly login: WechatLogin;
  private readonly notices: WechatPayNotices;

  constructor(
    private readonly settings: WechatPaySettings,
    trades: WalletTradeStore,
  ) {
    super(settings.publicUrl, trades);
    this.http = new WalletHttp(this.name, settings.url, limits);
    this.client = new WechatPayClient(this.http, settings);
    this.login = new WechatLogin(settings);
    this.notices = new WechatPayNotices(this.client, trades, settings);
  }

  override async wayFor(payment: PaymentOrder, payer: Payer): Promise<PaymentWay | null> {
    if (payer.device !== 'wechat') return super.wayFor(payment, payer);
    const openid = payer.code === null ? null : await this.login.openidOf(payer.code);
    if (openid === null) return { kind: 'address', url: this.login.address(this.pageOf(payment)) };
    return super.wayFor(payment, { ...payer, openid });
  }

  /**
   * Reads the bills of the days that have one. For the hours since then, it asks about each of our payments: money without a payment of
   * ours is found when the bill is there.
   */
  override async *moved({ fromMs, untilMs }: Span): AsyncIterable<MovedMoney> {
    const firstMs = await this.trades.firstMovedMs(this.name);
    if (firstMs === null) return;
    let atMs = Math.max(fromMs, firstMs - dayMs, Date.now() - billsMaxMs);
    while (atMs < Math.min(untilMs, Date.now())) {
      const day = chinaDay(atMs);
      const beginsMs = fromChinaTime(`${day} 00:00:00`);
      const lines = Date.now() >= beginsMs + billAfterMs ? await this.bill(day) : null;
      if (lines === null) break;
      yield* this.inBill(lines);
      atMs = beginsMs + dayMs;
    }
    const recent = await this.trades.changed(this.name, {
      fromMs: atMs,
      untilMs: Math.min(untilMs, Date.now() + dayMs),
    });
    for await (const payment of inTurn(recent, (id) => this.read(id)))
      if (payment.state === 'captured' || payment.state === 'refunded') yield moneyOf(payment);
  }

  /** WeChat Pay cannot list trades, so this asks about each payment that has one. */
  override async *book(orderPrefix: string): AsyncIterable<ProviderPayment> {
    yield* inTurn(await this.trades.ofOrders(this.name, orderPrefix), (id) => this.read(id));
  }

  override readNotice(headers: Record<string, string>, body: Buffer): Promise<NoticeReading> {
    return this.notices.read(headers, body);
  }

  /** https://pay.weixin.qq.com/doc/v3/merchant/4012075249: 200 within five seconds, or an error with this body. */
  override noticeReply(problem: string | null) {
    const body = problem === null ? { code: 'SUCCESS', message: '成功' } : { code: 'FAIL', message: problem };
    return {
      status: problem === null ? 200 : 400,
      type: 'application/json; charset=utf-8',
      body: JSON.stringify(body),
    };
  }

  override async disconnect(): Promise<void> {
    await Promise.all([super.disconnect(), this.login.close()]);
  }

  protected wayOf({ device, ip, openid = '' }: Payer): string {
    if (device === 'computer') return 'native';
    const [way, data] = device === 'phone' ? ['h5', ip] : ['jsapi', openid];
    return `${way} ${hash('sha256', data).slice(0, 8)}`;
  }

  protected async begin(payment: PaymentOrder, tradeNo: string, payer: Payer): Promise<PaymentWay> {
    const { appId, merchantId } = this.settings;
    const { orderId, amount, expiresAtMs } = payment;
    const content = {
      appid: appId,
      mchid: merchantId,
      description: `Order ${orderId}`,
      out_trade_no: tradeNo,
      time_expire: `${chinaTime(expiresAtMs).replace(' ', 'T')}+08:00`,
      attach: orderId,
      notify_url: this.noticeUrl,
      amount: { total: amount.amount, currency: 'CNY' },
    };
    const order = async <T>(way: string, schema: z.ZodType<T>, more: object = {}): Promise<T> => {
      try {
        return await this.client.call('open', `/v3/pay/transactions/${way}`, schema, { ...content, ...more });
      } catch (error) {
        throw error instanceof WalletRefusal ? new PaymentRefusedError(error.message, { cause: error }) : error;
      }
    };
    if (payer.device === 'computer')
      return { kind: 'code', text: (await order('native', z.object({ code_url: z.string() }))).code_url };
    if (payer.device === 'phone') {
      const scene = { scene_info: { payer_client_ip: payer.ip, h5_info: { type: 'Wap' } } };
      const { h5_url: url } = await order('h5', z.object({ h5_url: z.url() }), scene);
      return { kind: 'address', url: `${url}&redirect_url=${encodeURIComponent(this.pageOf(payment))}` };
    }
    const payerOf = { payer: { openid: payer.openid } };
    const { prepay_id: prepayId } = await order('jsapi', z.object({ prepay_id: z.string() }), payerOf);
    return { kind: 'wechat', parameters: this.client.forBrowser(appId, prepayId) };
  }

  protected async findTrade(tradeNo: string): Promise<FoundTrade | null> {
    const path = `/v3/pay/transactions/out-trade-no/${encodeURIComponent(tradeNo)}?mchid=${this.settings.merchantId}`;
    const found = await this.client.call('later', path, tradeSchema).catch(unlessMissing);
    if (!found) return null;
    const known = await this.trades.find(paymentOfTrade(tradeNo));
    const amount = found.amount
      ? { amount: found.amount.total, currency: found.amount.currency }
      : (known?.order.amount ?? { amount: 0, currency: 'CNY' });
    const base = { amount, orderId: found.attach };
    if (found.trade_state === 'CLOSED' || found.trade_state === 'REVOKED') return { ...base, state: 'closed' };
    if (found.trade_state !== 'SUCCESS' && found.trade_state !== 'REFUND') return { ...base, state: 'open' };
    // The trade does not say how much was returned. Notices, bills and our own refunds do.
    const returned = returnedBy(known?.trade.refunds);
    return {
      ...base,
      state: returned >= amount.amount ? 'refunded' : 'captured',
      ...(returned > 0 ? { returned } : {}),
    };
  }

  /** In the first minutes of a trade a close may fail, and is then repeated: https://pay.weixin.qq.com/wiki/doc/apiv3/apis/chapter3_1_3.shtml */
  protected async closeTrade(tradeNo: string): Promise<void> {
    const path = `/v3/pay/transactions/out-trade-no/${encodeURIComponent(tradeNo)}/close`;
    await this.client.call('close', path, anything, { mchid: this.settings.merchantId });
  }

  protected async findRefund(_tradeNo: string, refundId: string): Promise<MadeRefund | null> {
    const path = `/v3/refund/domestic/refunds/${encodeURIComponent(refundNoOf(refundId))}`;
    const found = await this.client.call('later', path, refundSchema).catch(unlessMissing);
    return found && madeRefund(found);
  }

  protected async makeRefund(tradeNo: string, refundId: string, amount: number, total: number): Promise<MadeRefund> {
    const made = await this.client.call('later', '/v3/refund/domestic/refunds', refundSchema, {
      out_trade_no: tradeNo,
      out_refund_no: refundNoOf(refundId),
      notify_url: this.noticeUrl,
      amount: { refund: amount, total, currency: 'CNY' },
    });
    return madeRefund(made);
  }

  protected async afterRefund(payment: ProviderPayment, refundId: string, amount: number): Promise<ProviderPayment> {
    await this.trades.noteRefund(payment.paymentId, refundNoOf(refundId), amount);
    const known = await this.trades.find(payment.paymentId);
    const returned = known ? returnedBy(known.trade.refunds) : (payment.returned ?? 0) + amount;
    return { ...payment, returned, state: returned >= payment.amount.amount ? 'refunded' : 'captured' };
  }

  /** Null: the bill is not ready. */
  private async bill(day: string): Promise<BillLine[] | null> {
    const schema = z.object({ hash_value: z.string(), download_url: z.url() });
    try {
      const path = `/v3/bill/tradebill?bill_date=${day}&bill_type=ALL`;
      const { hash_value: sha1, download_url: address } = await this.client.call('later', path, schema);
      return readBill(await this.client.file(address, sha1));
    } catch (error) {
      if (!(error instanceof WalletRefusal)) throw error;
      if (error.code === 'NO_STATEMENT_EXIST') return [];
      if (error.code === 'STATEMENT_CREATING') return null;
      throw error;
    }
  }

  private async *inBill(lines: readonly BillLine[]): AsyncIterable<MovedMoney> {
    const refunds = lines.filter(({ refundNo }) => refundNo !== null);
    for (const { paymentId, refundNo, amount } of refunds) await this.trades.noteRefund(paymentId, refundNo!, amount);
    const refunded = new Set(refunds.map(({ paymentId }) => paymentId));
    for (const { paymentId, orderId, amount: captured, refundNo } of lines)
      if (refundNo === null && !refunded.has(paymentId))
        yield { paymentId, orderId, currency: 'CNY', captured, refunded: 0 };
    for await (const payment of inTurn([...refunded], (id) => this.read(id))) yield moneyOf(payment);
  }
}

const madeRefund = ({ status, amount }: z.infer<typeof refundSchema>): MadeRefund => ({
  state: refundStates[status] ?? 'waiting',
  amount: amount.refund,
});
