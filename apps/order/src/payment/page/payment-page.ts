import { randomUUID } from 'node:crypto';
import {
  accept,
  because,
  chargeFields,
  chargesOf,
  orderNumber,
  refuse,
  type ResponseOf,
  type RequestOf,
  type Outcome,
  type Refusal,
  type View,
} from '@floodgate/contracts';
import {
  PaymentRefusedError,
  ProviderBusyError,
  ProviderUnavailableError,
  WalletProvider,
} from '@floodgate/payment-providers';
import { Answers, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { isSold } from '../../purchase/order/order-transitions.js';
import { endsTooSoon, moneyOf, paymentOrderOf } from '../money-records/payment.store.js';
import { CheckPayment } from '../check/check-payment.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { takersOf } from '../start/amount-error.js';
import { CheckoutMonitor } from '../start/checkout-monitor.js';
import { StartPayment } from '../start/start-payment.js';
import { PaymentPageStore, type PagePayment } from './payment-page.store.js';
import QuickLRU from 'quick-lru';

/** Open pages look every few seconds. The provider is asked only this often, for the case that its webhook was lost. */
const pollEveryMs = 10_000;

/**
 * The page on which buyers choose a provider and pay. It needs no login, because the id of the payment is secret. So it shows nothing about
 * the buyer.
 */
@Controller()
export class PaymentPage {
  /** The payments about which a provider was asked lately, and whether it still confirms them. */
  private readonly requested = new QuickLRU<string, { isConfirming: boolean }>({
    maxSize: 10_000,
    maxAge: pollEveryMs,
  });

  constructor(
    private readonly payments: PaymentPageStore,
    private readonly providers: PaymentProviders,
    private readonly start: StartPayment,
    private readonly checks: CheckPayment,
    private readonly monitor: CheckoutMonitor,
  ) {}

  /** Refusals: NOT_FOUND, INVALID_REQUEST (the provider), INVALID_TRANSITION, UNAVAILABLE. */
  @Answers('use-payment-page')
  async use(request: RequestOf<'use-payment-page'>): Promise<ResponseOf<'use-payment-page'>> {
    const payment = await this.payments.find(request.paymentId);
    if (!payment) return noSuchPayment();
    if (!isOpen(payment)) return accept(this.view(payment, null));
    if (request.provider === null) return accept(this.view(await this.lookedAt(payment), null));
    this.requested.set(request.paymentId, { isConfirming: false });
    const isStarted =
      payment.provider === request.provider && payment.state !== 'STARTING' && !endsTooSoon(payment, payment.payBy);
    return isStarted ? this.payHere(payment, request) : this.startAt(payment, request);
  }

  /** Starts a payment at the chosen provider, as the buyer. A payment at another provider is closed. */
  private async startAt(
    payment: PagePayment,
    request: RequestOf<'use-payment-page'>,
  ): Promise<Outcome<View.PaymentPageView>> {
    const started = await this.start.start({
      rid: payment.rid,
      accountId: payment.accountId,
      key: randomUUID(),
      provider: request.provider ?? '',
      returnUrl: payment.returnUrl,
      language: payment.language ?? undefined,
    });
    if (!started.ok) return started;
    const next = await this.payments.find(started.value.payment.paymentId);
    return next ? this.payHere(next, request) : noSuchPayment();
  }

  private async payHere(
    payment: PagePayment,
    { device, ip, code }: RequestOf<'use-payment-page'>,
  ): Promise<Outcome<View.PaymentPageView>> {
    const provider = this.providers.of(payment);
    if (!(provider instanceof WalletProvider))
      return accept(this.view(payment, { kind: 'address', url: payment.redirectUrl ?? '' }));
    try {
      const opening = provider.wayFor(paymentOrderOf(payment), { device, ip, code });
      // No checkout opens at an address inside WeChat. WeChat Pay's address there is only its login.
      const isCheckout = (way: Awaited<typeof opening>): boolean =>
        way !== null && (device !== 'wechat' || way.kind !== 'address');
      const way = await this.monitor.watch(provider, payment, opening, isCheckout);
      return accept(this.view(await this.readAgain(payment), way));
    } catch (error) {
      if (error instanceof PaymentRefusedError)
        return refuse('INVALID_TRANSITION', because('provider-refuses-payment', { provider: provider.name }));
      if (error instanceof ProviderBusyError)
        return refuse('UNAVAILABLE', 'too-many-payments', { retryAfterMs: error.retryAfterMs });
      if (!(error instanceof ProviderUnavailableError)) throw error;
      return refuse('UNAVAILABLE', 'provider-unavailable');
    }
  }

  /** The payment after a question to its provider, if none was asked lately. */
  private async lookedAt(payment: PagePayment): Promise<PagePayment> {
    if (this.requested.has(payment.paymentId)) return payment;
    const response = { isConfirming: false };
    this.requested.set(payment.paymentId, response);
    try {
      response.isConfirming = (await this.checks.progressOf(payment)) === 'confirming';
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
    }
    return this.readAgain(payment);
  }

  /** A call to a provider takes seconds, in which the order may be paid or closed. */
  private async readAgain(payment: PagePayment): Promise<PagePayment> {
    return (await this.payments.find(payment.paymentId)) ?? payment;
  }

  private view(payment: PagePayment, way: View.PaymentWay | null): View.PaymentPageView {
    const { paymentId, liveId } = payment;
    const amount = moneyOf(payment);
    const order = standingOf(payment);
    const state = isOpen(payment) ? 'open' : order === 'paid' ? 'paid' : 'over';
    return {
      paymentId,
      provider: payment.provider,
      providers: takersOf(this.providers.all, amount),
      shop: payment.shop,
      goods: payment.goods,
      // Late money may pay another order now, whose charges are not those of this payment.
      ...chargeFields(chargesOf(payment.openedFor === null ? payment.orderCharges : payment), amount.currency),
      amount,
      ...(payment.inclTax && { inclTax: true }),
      expiresAt: isoTime(Math.max(payment.expiresAt.getTime(), payment.payBy?.getTime() ?? 0)),
      state,
      order,
      saleId: payment.saleId,
      orderNumber: orderNumber(payment.rid),
      isConfirming: state === 'open' && (this.requested.peek(paymentId)?.isConfirming ?? false),
      replacedBy: order === 'payable' && liveId !== paymentId ? liveId : null,
      returnUrl: payment.returnUrl,
      way: state === 'open' ? way : null,
    };
  }
}

const noSuchPayment = (): Refusal => refuse('NOT_FOUND', 'payment-not-found');

const isOpen = (payment: PagePayment): boolean =>
  standingOf(payment) === 'payable' && payment.liveId === payment.paymentId;

/** The order decides what the page says, because another payment may have paid it. */
function standingOf({ orderState, isInTime }: PagePayment): View.OrderStanding {
  if (isSold(orderState)) return 'paid';
  if (orderState === 'CLOSED') return 'ended';
  return orderState === 'PENDING' && isInTime ? 'payable' : 'closing';
}
