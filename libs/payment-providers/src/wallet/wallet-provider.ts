import type { Money, PaymentDevice, PaymentWay } from '@floodgate/contracts';
import {
  PaymentProvider,
  ProviderBusyError,
  ProviderUnavailableError,
  RefundFailedError,
  type AmountRange,
  type PaymentOrder,
  type ProviderPayment,
} from '../payment-provider.js';
import type { WalletPayment, WalletTrade, WalletTrades } from './wallet-trades.js';
import { unlessMissing, WalletRefusal, type WalletHttp } from './wallet-http.js';

/** Where the buyer pays. `code`: what WeChat added to the page's address after it has identified the buyer. */
export interface Payer {
  device: PaymentDevice;
  ip: string;
  code: string | null;
  /** The buyer as WeChat names them to us, once it has identified them. */
  openid?: string;
}

/** A trade in the provider's records. `orderId` is absent if the provider does not return it. */
export type FoundTrade = Pick<ProviderPayment, 'state' | 'amount' | 'returned'> & { orderId?: string | undefined };

/** The trade that stands for a payment. */
export interface OwnTrade {
  tradeNo: string;
  found: FoundTrade;
}

/**
 * `waiting`: the provider is still returning the money. `failed`: it did not reach the buyer, and another request would not help.
 * `returned`: all that was returned of the trade so far, if the provider says it.
 */
export type MadeRefund = { state: 'done' | 'waiting' | 'failed'; amount: number; returned?: number | undefined };

/** The way of a trade number that several devices have got. It is no device's way, so each later request tries to close the trade first. */
const severalWays = 'several';

/** Both providers refuse trades that end within a minute. Closing the order closes the trade earlier. */
const graceMs = 60_000;

/**
 * Alipay and WeChat Pay. Both have a way to pay for each kind of device, so the buyer first comes to our own payment page. Opening a
 * payment only returns the address of this page. The provider hears of the payment when the buyer chooses it there, and payments that
 * never get so far cost no calls.
 */
export abstract class WalletProvider extends PaymentProvider {
  override readonly trialDevices = ['computer', 'phone'] as const;
  protected abstract readonly http: WalletHttp;
  protected abstract readonly amountMax: number;
  protected abstract readonly tradeNo: (paymentId: string, number: number) => string;

  constructor(
    /** The gateway's public address, which serves the payment page and receives the webhooks. */
    private readonly publicUrl: string,
    protected readonly trades: WalletTrades,
  ) {
    super();
  }

  /** Names the way and the data that it needs of the payer: with other data, the providers demand another trade. */
  protected abstract wayOf(payer: Payer, payment: PaymentOrder): string;
  /** Begins the trade, or repeats its beginning with the same data. */
  protected abstract begin(payment: PaymentOrder, tradeNo: string, payer: Payer): Promise<PaymentWay>;
  /** Null: there is no such trade. */
  protected abstract findTrade(tradeNo: string): Promise<FoundTrade | null>;
  /** Throws {@link WalletRefusal} if the trade cannot be closed. */
  protected abstract closeTrade(tradeNo: string): Promise<void>;
  /** Null: the provider has no refund with this id. */
  protected abstract findRefund(tradeNo: string, refundId: string): Promise<MadeRefund | null>;
  protected abstract makeRefund(tradeNo: string, refundId: string, amount: number, total: number): Promise<MadeRefund>;
  protected abstract afterRefund(
    payment: ProviderPayment,
    refundId: string,
    amount: number,
    returned?: number,
  ): Promise<ProviderPayment>;

  /** The trades that the buyer may still pay. */
  protected payableTrades(paymentId: string, { number = 0 }: WalletTrade): string[] {
    return [this.tradeNo(paymentId, number)];
  }

  /** Null: the provider does not know the payment's trade. */
  protected async ownTrade({ order, trade }: WalletPayment): Promise<OwnTrade | null> {
    const tradeNo = this.tradeNo(order.paymentId, trade.number ?? 0);
    const found = await this.findTrade(tradeNo);
    return found && { tradeNo, found };
  }

  protected pageOf({ paymentId }: Pick<PaymentOrder, 'paymentId'>): string {
    return `${this.publicUrl}/?pay=${paymentId}`;
  }

  protected get noticeUrl(): string {
    return `${this.publicUrl}/v1/payments/callbacks/${this.name}`;
  }

  override amounts(currency: string): AmountRange | null {
    return currency === 'CNY' ? { min: 1, max: this.amountMax, step: 1 } : null;
  }

  override get callsPerSecond(): number {
    return this.http.budget.opensPerSecond;
  }

  override divide(instances: number): void {
    this.http.budget.divide(instances);
  }

  override knownAddress(paymentId: string): string {
    return this.pageOf({ paymentId });
  }

  override async open(payment: PaymentOrder): Promise<{ redirectUrl: string }> {
    return { redirectUrl: this.pageOf(payment) };
  }

  /**
   * How the buyer pays on this device. Null: the payment has ended. Throws the same errors as {@link open}.
   *
   * Another device gets a new trade number only after the provider has closed the last trade. A trade that the provider
   * does not know can still be made, when the buyer scans the first code. So both devices then share its number, for
   * which the provider takes money only once.
   */
  async wayFor(payment: PaymentOrder, payer: Payer): Promise<PaymentWay | null> {
    const { paymentId } = payment;
    const found = await this.trades.find(paymentId);
    if (!found || found.trade.isClosed) return null;
    const { way, number = 0 } = found.trade;
    const wanted = this.wayOf(payer, payment);
    const isOther = way !== undefined && way !== wanted;
    const last = isOther ? await this.endTrade(this.tradeNo(paymentId, number)) : null;
    if (last === 'captured' || last === 'refunded') return null;
    const next = last === 'closed' ? number + 1 : number;
    if (!(await this.trades.begin(paymentId, last === 'missing' ? severalWays : wanted, next, found.trade)))
      throw new ProviderBusyError('the buyer pays on two devices at the same time', 1_000);
    const order = { ...payment, expiresAtMs: payment.expiresAtMs + graceMs };
    return this.begin(order, this.tradeNo(paymentId, next), payer);
  }

  /** How to pay a test payment on a computer. It has no records, so like a purged payment it is found by its trade number. */
  wayWithoutRecords(payment: PaymentOrder): Promise<PaymentWay> {
    return this.begin(payment, this.tradeNo(payment.paymentId, 0), { device: 'computer', ip: '', code: null });
  }

  override async read(paymentId: string): Promise<ProviderPayment | null> {
    const known = await this.trades.find(paymentId);
    const hasNoTrade = known && known.trade.way === undefined;
    const found = hasNoTrade ? null : await this.tradeOf(paymentId, known);
    return found?.payment ?? (known && { ...idsOf(known.order), state: known.trade.isClosed ? 'closed' : 'open' });
  }

  override async close(payment: PaymentOrder): Promise<ProviderPayment> {
    const { paymentId } = payment;
    const trade = await this.trades.close(paymentId);
    const tradeNos = trade?.way === undefined ? [] : this.payableTrades(paymentId, trade);
    const states = await Promise.all(tradeNos.map((tradeNo) => this.endTrade(tradeNo)));
    const found = states.every((state) => state === 'closed' || state === 'missing')
      ? null
      : await this.read(paymentId);
    return found ?? { ...idsOf(payment), state: 'closed' };
  }

  override async refund(paymentId: string, refundId: string, amount?: Money): Promise<ProviderPayment> {
    const found = await this.tradeOf(paymentId, await this.trades.find(paymentId));
    if (!found || !['captured', 'refunded'].includes(found.payment.state))
      throw new ProviderUnavailableError(`${this.name} has no money of the payment ${paymentId}`);
    const { tradeNo, payment } = found;
    if (payment.state === 'refunded') return payment;
    const left = payment.amount.amount - (payment.returned ?? 0);
    const made =
      (await this.findRefund(tradeNo, refundId)) ??
      (await this.makeRefund(tradeNo, refundId, Math.min(amount?.amount ?? left, left), payment.amount.amount));
    if (made.state === 'waiting') throw new ProviderUnavailableError(`${this.name} is still returning the money`);
    if (made.state === 'failed') throw new RefundFailedError(`${this.name} could not return the money to the buyer`);
    return this.afterRefund(payment, refundId, made.amount, made.returned);
  }

  override async ping(): Promise<void> {
    await this.findTrade(this.tradeNo('floodgate-ping', 0));
  }

  override disconnect(): Promise<void> {
    return this.http.close();
  }

  /** Closes a trade for good, unless it is paid. `missing`: the provider does not know it. */
  private async endTrade(tradeNo: string): Promise<ProviderPayment['state'] | 'missing'> {
    try {
      return (await this.closeTrade(tradeNo).catch(unlessMissing)) === null ? 'missing' : 'closed';
    } catch (error) {
      if (!(error instanceof WalletRefusal)) throw error;
    }
    const state = (await this.findTrade(tradeNo))?.state ?? 'missing';
    if (state === 'open') throw new ProviderUnavailableError(`${this.name} does not close the trade ${tradeNo} yet`);
    return state;
  }

  private async tradeOf(
    paymentId: string,
    known: WalletPayment | null,
  ): Promise<{ tradeNo: string; payment: ProviderPayment } | null> {
    const own = known ? await this.ownTrade(known) : await this.purgedTrade(paymentId);
    if (!own) return null;
    const { tradeNo, found } = own;
    return { tradeNo, payment: { paymentId, ...found, orderId: known?.order.orderId ?? found.orderId ?? 'none' } };
  }

  /** The records of a purged sale have no number, so each one is tried. A trade with money comes first, so that each charge is refunded. */
  private async purgedTrade(paymentId: string): Promise<OwnTrade | null> {
    let other: OwnTrade | null = null;
    for (const number of [0, 1, 2]) {
      const tradeNo = this.tradeNo(paymentId, number);
      const found = await this.findTrade(tradeNo);
      if (found?.state === 'captured') return { tradeNo, found };
      if (found && found.state !== 'closed') other ??= { tradeNo, found };
    }
    return other;
  }
}

const idsOf = ({ paymentId, orderId, amount }: PaymentOrder) => ({ paymentId, orderId, amount });
