import { hash } from 'node:crypto';
import type { PaymentWay } from '@floodgate/contracts';
import { z } from 'zod';
import { inTurn } from '../in-turn.js';
import { wechatPayMode, type PaymentMode } from '../payment-mode.js';
import {
  moneyOf,
  PaymentRefusedError,
  type MovedMoney,
  type WebhookReading,
  type PaymentOrder,
  type ProviderFinding,
  type ProviderPayment,
  type Span,
  type TrialDevice,
} from '../payment-provider.js';
import { safeReason } from '../refusal-reason.js';
import { trialPayment } from '../trial-payment.js';
import { returnedBy, type WalletTrades } from '../wallet/wallet-trades.js';
import { WalletHttp, WalletRefusal } from '../wallet/wallet-http.js';
import { WalletProvider, type FoundTrade, type MadeRefund, type Payer } from '../wallet/wallet-provider.js';
import { chinaTime } from '../wallet/yuan.js';
import { WechatLogin } from './wechat-login.js';
import type { BillLine } from './wechat-pay-bill.js';
import { billDays, endOf, WechatPayBills } from './wechat-pay-bills.js';
import { checkWechatPay } from './wechat-pay-check.js';
import { WechatPayClient } from './wechat-pay.client.js';
import type { WechatPaySettings } from './wechat-pay.config.js';
import { cleanDescription } from './wechat-pay-description.js';
import { paymentOfTrade, refundNoOf, tradeNoOf } from './wechat-pay-ids.js';
import { WechatPayWebhooks } from './wechat-pay-webhooks.js';
import { madeRefund, WechatPayRefunds } from './wechat-pay-refunds.js';

/**
 * WeChat Pay documents 150 refunds a second (https://github.com/wechatpay-apiv3/wechatpay-skills), 300 questions about
 * them, and about 500 new trades. It does not say how many it allows in all.
 */
const limits = { perSecond: 500, perEndpoint: 150 };
const dayMs = 86_400_000;
/** Bills exist for three months: https://pay.weixin.qq.com/doc/v3/merchant/4013071227 */
const billsMaxMs = 89 * dayMs;
/** A refund can be under way for seven days. */
const refundMaxMs = 8 * dayMs;
/** The refusals of a trade number that was used with other data. */
const otherData = new Set(['INVALID_REQUEST', 'OUT_TRADE_NO_USED']);

const tradeSchema = z.object({
  trade_state: z.string(),
  attach: z.string().optional(),
  amount: z.object({ total: z.int(), currency: z.string().default('CNY') }).optional(),
});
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
  private readonly refunds: WechatPayRefunds;
  private readonly bills: WechatPayBills;
  private readonly webhooks: WechatPayWebhooks;

  constructor(
    readonly settings: WechatPaySettings,
    trades: WalletTrades,
  ) {
    super(settings.publicUrl, trades);
    this.http = new WalletHttp(this.name, settings.url, limits);
    this.client = new WechatPayClient(this.http, settings);
    this.login = new WechatLogin(settings);
    this.refunds = new WechatPayRefunds(this.client);
    this.bills = new WechatPayBills(this.client, this.refunds);
    this.webhooks = new WechatPayWebhooks(this.client, trades, this.refunds, settings);
  }

  override get mode(): PaymentMode {
    return wechatPayMode(this.settings.url);
  }

  override async wayFor(payment: PaymentOrder, payer: Payer): Promise<PaymentWay | null> {
    if (payer.device !== 'wechat') return super.wayFor(payment, payer);
    const openid = payer.code === null ? null : await this.login.openidOf(payer.code, payment.paymentId);
    if (openid === null) return { kind: 'address', url: this.login.address(this.pageOf(payment)) };
    return super.wayFor(payment, { ...payer, openid });
  }

  /**
   * Reads the bills of the days that have one. For the hours since then, it asks about each of our payments: money without a payment of
   * ours is found when the bill is there. Earlier bills are read again for refunds from the dashboard that have succeeded since.
   */
  override async *moved({ fromMs, untilMs }: Span): AsyncIterable<MovedMoney> {
    const firstMs = await this.trades.firstMovedMs(this.name);
    if (firstMs === null) return;
    const oldestMs = Math.max(firstMs - dayMs, Date.now() - billsMaxMs);
    let atMs = Math.max(fromMs, oldestMs);
    for (const day of billDays(Math.max(fromMs - refundMaxMs, oldestMs), untilMs)) {
      const lines = await this.bills.of(day);
      yield* this.inBill(endOf(day) > fromMs ? lines : lines.filter(({ isPending }) => isPending));
      atMs = Math.max(atMs, endOf(day));
    }
    const recent = await this.trades.changed(this.name, {
      fromMs: atMs,
      untilMs: Math.min(untilMs, Date.now() + dayMs),
    });
    for await (const payment of inTurn(recent, (id) => this.read(id)))
      if (payment.state === 'captured' || payment.state === 'refunded') yield moneyOf(payment);
  }

  /** WeChat Pay cannot list trades, so this asks about each payment that has one. */
  override async *statement(orderPrefix: string): AsyncIterable<ProviderPayment> {
    yield* inTurn(await this.trades.ofOrders(this.name, orderPrefix), (id) => this.read(id));
  }

  override readWebhook(headers: Record<string, string>, body: Buffer): Promise<WebhookReading> {
    return this.webhooks.read(headers, body);
  }

  /** https://pay.weixin.qq.com/doc/v3/merchant/4012075249: 200 within five seconds, or an error with this body. */
  override webhookReply(problem: string | null) {
    const body = problem === null ? { code: 'SUCCESS', message: '成功' } : { code: 'FAIL', message: problem };
    return {
      status: problem === null ? 200 : 400,
      type: 'application/json; charset=utf-8',
      body: JSON.stringify(body),
    };
  }

  override check(): Promise<ProviderFinding[]> {
    const { settings, client, bills, login } = this;
    return checkWechatPay({ settings, client, bills, login, tryTrade: (device) => this.tryCheckout(device) });
  }

  override async tryCheckout(device: TrialDevice): Promise<void> {
    const payment = trialPayment({ amount: 1, currency: 'CNY' });
    // WeChat Pay demands a buyer's address for H5. This one is reserved for examples.
    await this.begin(payment, payment.paymentId, { device, ip: '203.0.113.1', code: null });
    // A close may fail in the first minutes. The trade then ends by itself.
    await Promise.allSettled([this.closeTrade(payment.paymentId)]);
  }

  override divide(instances: number): void {
    super.divide(instances);
    this.refunds.failures.divide(instances);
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
      out_trade_no: tradeNo,
      time_expire: `${chinaTime(expiresAtMs).replace(' ', 'T')}+08:00`,
      attach: orderId,
      notify_url: this.noticeUrl,
      amount: { total: amount.amount, currency: 'CNY' },
    };
    const order = <T>(way: string, schema: z.ZodType<T>, more: object = {}): Promise<T> =>
      described(payment, payer, (description) =>
        this.client.call('open', `/v3/pay/transactions/${way}`, schema, { ...content, description, ...more }),
      );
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
    const found = await this.client.find(path, tradeSchema);
    if (!found) return null;
    const known = await this.trades.find(paymentOfTrade(tradeNo));
    const amount = found.amount
      ? { amount: found.amount.total, currency: found.amount.currency }
      : (known?.order.amount ?? { amount: 0, currency: 'CNY' });
    const base = { amount, orderId: found.attach };
    if (found.trade_state === 'CLOSED' || found.trade_state === 'REVOKED') return { ...base, state: 'closed' };
    if (found.trade_state !== 'SUCCESS' && found.trade_state !== 'REFUND') return { ...base, state: 'open' };
    // The trade does not say how much was returned. Webhooks, bills and our own refunds do.
    const returned = returnedBy(known?.trade.refunds);
    return {
      ...base,
      state: returned >= amount.amount ? 'refunded' : 'captured',
      ...(returned > 0 ? { returned } : {}),
    };
  }

  /**
   * In the first minutes of a trade a close may fail, and is then repeated:
   * https://pay.weixin.qq.com/wiki/doc/apiv3/apis/chapter3_1_3.shtml
   */
  protected async closeTrade(tradeNo: string): Promise<void> {
    const path = `/v3/pay/transactions/out-trade-no/${encodeURIComponent(tradeNo)}/close`;
    await this.client.call('close', path, anything, { mchid: this.settings.merchantId });
  }

  protected async findRefund(_tradeNo: string, refundId: string): Promise<MadeRefund | null> {
    const found = await this.refunds.find(refundNoOf(refundId));
    return found && madeRefund(found);
  }

  protected async makeRefund(tradeNo: string, refundId: string, amount: number, total: number): Promise<MadeRefund> {
    const earlier = (await this.trades.find(paymentOfTrade(tradeNo)))?.trade.refunds?.length ?? 0;
    const refund = { tradeNo, refundNo: refundNoOf(refundId), amount, total, noticeUrl: this.noticeUrl, earlier };
    return madeRefund(await this.refunds.make(refund));
  }

  protected async afterRefund(payment: ProviderPayment, refundId: string, amount: number): Promise<ProviderPayment> {
    await this.trades.noteRefund(payment.paymentId, refundNoOf(refundId), amount);
    const known = await this.trades.find(payment.paymentId);
    const returned = known ? returnedBy(known.trade.refunds) : (payment.returned ?? 0) + amount;
    return { ...payment, returned, state: returned >= payment.amount.amount ? 'refunded' : 'captured' };
  }

  private async *inBill(lines: readonly BillLine[]): AsyncIterable<MovedMoney> {
    const refunds = lines.filter(({ refundNo, isPending }) => refundNo !== null && !isPending);
    for await (const line of this.bills.succeededSince(lines)) refunds.push(line);
    for (const { paymentId, refundNo, amount } of refunds) await this.trades.noteRefund(paymentId, refundNo!, amount);
    const refunded = new Set(refunds.map(({ paymentId }) => paymentId));
    for (const { paymentId, orderId, amount: captured, refundNo } of lines)
      if (refundNo === null && !refunded.has(paymentId))
        yield { paymentId, orderId, currency: 'CNY', captured, refunded: 0 };
    for await (const payment of inTurn([...refunded], (id) => this.read(id))) yield moneyOf(payment);
  }
}

/**
 * Begins a trade with the payment's description. WeChat Pay repeats a trade only with the same data, and earlier releases began each trade
 * with the order's id, so that text is tried next.
 */
async function described<T>(
  { orderId, description = '' }: PaymentOrder,
  { ip, openid }: Payer,
  begin: (text: string) => Promise<T>,
): Promise<T> {
  const text = cleanDescription(description);
  const plain = `Order ${orderId}`;
  try {
    return await begin(text || plain).catch((error: unknown) => {
      if (text !== '' && error instanceof WalletRefusal && otherData.has(error.code)) return begin(plain);
      throw error;
    });
  } catch (error) {
    if (!(error instanceof WalletRefusal)) throw error;
    throw new PaymentRefusedError(error.message, { cause: error, reason: safeReason(error.detail, [ip, openid]) });
  }
}
