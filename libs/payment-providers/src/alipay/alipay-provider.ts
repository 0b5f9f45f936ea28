import type { Money, PaymentWay } from '@floodgate/contracts';
import { Batcher, createLogger } from '@floodgate/platform';
import { z } from 'zod';
import { inTurn } from '../in-turn.js';
import { alipayMode, type PaymentMode } from '../payment-mode.js';
import {
  moneyOf,
  ProviderUnavailableError,
  type MovedMoney,
  type WebhookReading,
  type PaymentOrder,
  type ProviderFinding,
  type ProviderPayment,
  type Span,
  type TrialDevice,
} from '../payment-provider.js';
import { trialPayment } from '../trial-payment.js';
import type { WalletPayment, WalletTrade, WalletTrades } from '../wallet/wallet-trades.js';
import { WalletHttp } from '../wallet/wallet-http.js';
import {
  WalletProvider,
  type FoundTrade,
  type MadeRefund,
  type OwnTrade,
  type Payer,
} from '../wallet/wallet-provider.js';
import { chinaTime, yuanOf } from '../wallet/yuan.js';
import { AlipayBill, billProduct, lacksProduct } from './alipay-bill.js';
import { tryCashier } from './alipay-cashier.js';
import { checkAlipay } from './alipay-check.js';
import { AlipayClient, type AlipayKeys } from './alipay.client.js';
import { tradeNoOf } from './alipay-ids.js';
import { readAlipayWebhook } from './alipay-webhooks.js';
import { AlipayRefunds, isTooMuch } from './alipay-refunds.js';
import { subjectOf } from './alipay-subject.js';
import { AlipayTrades, tradeNosOf } from './alipay-trades.js';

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
/** Alipay returns money for a year after the payment: then a trade is finished. */
const refundableMs = 366 * dayMs;
/** A trade can be made for a minute after its payment has expired, and Alipay's clock may be ahead. */
const lateTradeMs = 120_000;
const anything = z.looseObject({});

/** The payment provider Alipay: its page for computers, and its page for phones, which opens the app. */
export class AlipayProvider extends WalletProvider {
  readonly name = 'alipay';
  override readonly refusesInBrowser = true;
  /** https://opendocs.alipay.com/open/028r8t: 0.01 to 100,000,000 yuan. */
  protected readonly amountMax = 10_000_000_000;
  protected readonly tradeNo = tradeNoOf;
  protected readonly http: WalletHttp;
  private readonly log = createLogger('alipay');
  private readonly client: AlipayClient;
  private readonly atAlipay: AlipayTrades;
  private readonly refunds: AlipayRefunds;
  private readonly bill: AlipayBill;
  /** Webhooks that come together share a query. */
  private readonly finder = new Batcher((ids: string[]) => this.trades.findAll(ids), {
    sizeMax: 256,
    batchesInFlightMax: 2,
    gathers: true,
  });

  constructor(
    private readonly settings: AlipaySettings,
    trades: WalletTrades,
  ) {
    super(settings.publicUrl, trades);
    this.http = new WalletHttp(this.name, settings.url, limits);
    this.client = new AlipayClient(this.http, settings, new URL(settings.url));
    this.atAlipay = new AlipayTrades(this.client, trades);
    this.refunds = new AlipayRefunds(this.client);
    this.bill = new AlipayBill(this.client, this.atAlipay, trades);
  }

  override get mode(): PaymentMode {
    return alipayMode(this.settings.url);
  }

  override async *moved(within: Span): AsyncIterable<MovedMoney> {
    const firstMs = await this.trades.firstMovedMs(this.name);
    if (firstMs === null) return;
    const untilMs = Math.min(within.untilMs, Date.now() + dayMs);
    // The list is searched by the times at which trades began.
    const span = { fromMs: Math.max(firstMs - dayMs, within.fromMs - refundableMs), untilMs };
    const listed = this.bill.payments(span, { movedIn: within });
    for await (const payment of this.orQueryEach(listed, () => this.trades.changed(this.name, { ...within, untilMs })))
      if (payment.state === 'captured' || payment.state === 'refunded') yield moneyOf(payment);
  }

  override async *statement(orderPrefix: string): AsyncIterable<ProviderPayment> {
    const span = await this.trades.spanOf(this.name, orderPrefix);
    if (!span) return;
    const listed = this.bill.payments(
      { fromMs: span.fromMs - 60_000, untilMs: span.untilMs + lateTradeMs },
      { orderPrefix },
    );
    yield* this.orQueryEach(listed, () => this.trades.ofOrders(this.name, orderPrefix));
  }

  override async money(paymentId: string): Promise<MovedMoney | null> {
    await this.catchUpOnRefunds(paymentId);
    return super.money(paymentId);
  }

  override async refund(paymentId: string, refundId: string, amount?: Money): Promise<ProviderPayment> {
    try {
      return await super.refund(paymentId, refundId, amount);
    } catch (error) {
      if (!isTooMuch(error)) throw error;
      await this.catchUpOnRefunds(paymentId);
      return super.refund(paymentId, refundId, amount);
    }
  }

  override async readWebhook(_headers: Record<string, string>, body: Buffer): Promise<WebhookReading> {
    const { appId, sellerId } = this.settings;
    const read = readAlipayWebhook(body, { appId, sellerId, isSigned: this.client.isSigned });
    if (typeof read === 'string') return read;
    const { tradeNo, ...webhook } = read;
    const known = await this.finder.request(webhook.paymentId);
    if (!known) return webhook;
    const paymentId = await this.atAlipay.paymentIdOf(known, tradeNo);
    // The buyer pays on another device, so the end of this trade must not end the payment. An authorisation changes nothing.
    if (paymentId === null && webhook.type === 'payment.expired') return { ...webhook, type: 'payment.authorised' };
    if (paymentId === null) throw new ProviderUnavailableError(`alipay does not show the money of ${tradeNo} yet`);
    if (webhook.type === 'payment.partly-refunded') await this.trades.noteReturned(paymentId, webhook.amount.amount);
    return { ...webhook, paymentId };
  }

  /** Alipay repeats a webhook until it gets exactly these seven characters: https://opendocs.alipay.com/open/270/105902 */
  override webhookReply(problem: string | null) {
    return { status: 200, type: 'text/plain; charset=utf-8', body: problem === null ? 'success' : 'fail' };
  }

  override check(): Promise<ProviderFinding[]> {
    return checkAlipay(this.settings, this.client, this.bill, (device) => this.tryCheckout(device));
  }

  override tryCheckout(device: TrialDevice): Promise<void> {
    const payment = trialPayment({ amount: 1, currency: 'CNY' });
    return tryCashier(this.http, this.linkTo(payment, tradeNoOf(payment.paymentId, 0), device));
  }

  /** An earlier release may have begun the trade without the description, and Alipay refuses a trade whose subject has changed. */
  protected wayOf({ device }: Payer, { description }: PaymentOrder): string {
    return `${device === 'computer' ? 'page' : 'wap'}${description === undefined ? '' : ' described'}`;
  }

  protected async begin(payment: PaymentOrder, tradeNo: string, { device }: Payer): Promise<PaymentWay> {
    return { kind: 'address', url: this.linkTo(payment, tradeNo, device) };
  }

  private linkTo(payment: PaymentOrder, tradeNo: string, device: Payer['device']): string {
    const content = {
      out_trade_no: tradeNo,
      product_code: device === 'computer' ? 'FAST_INSTANT_TRADE_PAY' : 'QUICK_WAP_WAY',
      total_amount: yuanOf(payment.amount.amount),
      subject: subjectOf(payment),
      time_expire: chinaTime(payment.expiresAtMs),
      passback_params: payment.orderId,
    };
    return this.client.pageAddress(`alipay.trade.${device === 'computer' ? 'page' : 'wap'}.pay`, content, {
      notify_url: this.noticeUrl,
      return_url: this.pageOf(payment),
    });
  }

  protected findTrade(tradeNo: string): Promise<FoundTrade | null> {
    return this.atAlipay.find(tradeNo);
  }

  protected override ownTrade(payment: WalletPayment): Promise<OwnTrade | null> {
    return this.atAlipay.own(payment);
  }

  protected override payableTrades(paymentId: string, trade: WalletTrade): string[] {
    return tradeNosOf(paymentId, trade);
  }

  /** Alipay makes a trade only when the buyer scans or logs in. Money that comes after the close is handled as late money. */
  protected async closeTrade(tradeNo: string): Promise<void> {
    await this.client.call('close', 'alipay.trade.close', { out_trade_no: tradeNo }, anything);
  }

  protected findRefund(tradeNo: string, refundId: string): Promise<MadeRefund | null> {
    return this.refunds.find(tradeNo, refundId);
  }

  protected makeRefund(tradeNo: string, refundId: string, amount: number): Promise<MadeRefund> {
    return this.refunds.make(tradeNo, refundId, amount);
  }

  protected async afterRefund(
    payment: ProviderPayment,
    _refundId: string,
    amount: number,
    total = 0,
  ): Promise<ProviderPayment> {
    const returned = Math.max(total, amount, payment.returned ?? 0);
    await this.trades.noteReturned(payment.paymentId, returned);
    return { ...payment, state: returned >= payment.amount.amount ? 'refunded' : 'captured', returned };
  }

  /** Only the list shows a refund in the dashboard whose webhook was lost. */
  private async catchUpOnRefunds(paymentId: string): Promise<void> {
    const known = await this.trades.find(paymentId);
    const own = known?.trade.way === undefined ? null : await this.atAlipay.own(known);
    if (!known || own?.found.state !== 'captured') return;
    try {
      await this.trades.noteReturned(
        paymentId,
        await this.bill.returnedOf(own.tradeNo, known.order.expiresAtMs + lateTradeMs),
      );
    } catch (error) {
      if (!lacksProduct(error)) throw error;
    }
  }

  /** The listed payments. If the app may not read the list, this asks about each of our own payments instead. */
  private async *orQueryEach(
    listed: AsyncIterable<ProviderPayment>,
    ours: () => Promise<string[]>,
  ): AsyncIterable<ProviderPayment> {
    try {
      yield* listed;
    } catch (error) {
      if (!lacksProduct(error)) throw error;
      this.log.warn(
        { product: billProduct },
        'the app at Alipay lacks a product, so money without a payment cannot be found',
      );
      yield* inTurn(await ours(), (id) => this.read(id));
    }
  }
}
