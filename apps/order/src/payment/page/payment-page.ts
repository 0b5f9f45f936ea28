import { randomUUID } from 'node:crypto';
import { accept, refuse, type Answer, type Ask, type Outcome, type View } from '@floodgate/contracts';
import { Answers, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import { OrderStore } from '../../purchase/order/order.store.js';
import { CheckPayment } from '../check/check-payment.js';
import { isLive, moneyOf, paymentOrderOf, PaymentStore, type KnownPayment } from '../payment.store.js';
import { PaymentRefusedError, ProviderBusyError, ProviderUnavailableError } from '../provider/payment-provider.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { WalletProvider } from '../provider/wallet/wallet.provider.js';
import { takersOf } from '../start/amount-fault.js';
import { StartPayment } from '../start/start-payment.js';

/** Open pages look every few seconds. The provider is asked only this often, for the case that its notice was lost. */
const askEveryMs = 10_000;

/** The page on which buyers choose a provider and pay. It needs no login: the id of the payment is secret. */
@Controller()
export class PaymentPage {
  private readonly asked = new QuickLRU<string, true>({ maxSize: 10_000, maxAge: askEveryMs });

  constructor(
    private readonly payments: PaymentStore,
    private readonly orders: OrderStore,
    private readonly providers: PaymentProviders,
    private readonly start: StartPayment,
    private readonly checks: CheckPayment,
  ) {}

  /** Refusals: NOT_FOUND, INVALID_REQUEST (the provider), INVALID_TRANSITION, UNAVAILABLE. */
  @Answers('use-payment-page')
  async use(ask: Ask<'use-payment-page'>): Promise<Answer<'use-payment-page'>> {
    const payment = await this.find(ask.paymentId);
    if (!payment) return refuse('NOT_FOUND', 'There is no such payment.');
    if (!isOpen(payment)) return accept(this.view(payment, null));
    if (ask.provider === null) return accept(this.view(await this.lookedAt(payment), null));
    this.asked.set(ask.paymentId, true);
    return payment.provider === ask.provider ? this.payHere(payment, ask) : this.change(payment, ask);
  }

  /** Starts another payment at the chosen provider, as the buyer. The first one is closed. */
  private async change(payment: KnownPayment, ask: Ask<'use-payment-page'>): Promise<Outcome<View.PaymentPageView>> {
    const order = await this.orders.find(payment.rid);
    if (!order) return refuse('NOT_FOUND', 'There is no such payment.');
    const started = await this.start.start({
      rid: payment.rid,
      accountId: order.accountId,
      key: randomUUID(),
      provider: ask.provider ?? '',
      returnUrl: payment.returnUrl,
    });
    if (!started.ok) return started;
    const next = await this.find(started.value.payment.paymentId);
    return next ? this.payHere(next, ask) : refuse('NOT_FOUND', 'There is no such payment.');
  }

  private async payHere(
    payment: KnownPayment,
    { device, ip, code }: Ask<'use-payment-page'>,
  ): Promise<Outcome<View.PaymentPageView>> {
    const provider = this.providers.of(payment);
    if (!(provider instanceof WalletProvider))
      return accept(this.view(payment, { kind: 'address', url: payment.redirectUrl ?? '' }));
    try {
      return accept(this.view(payment, await provider.wayFor(paymentOrderOf(payment), { device, ip, code })));
    } catch (error) {
      if (error instanceof PaymentRefusedError)
        return refuse('INVALID_TRANSITION', `${provider.name} does not take this payment. Choose another way to pay.`);
      if (error instanceof ProviderBusyError)
        return refuse('UNAVAILABLE', 'many buyers are paying at the moment', { retryAfterMs: error.retryAfterMs });
      if (!(error instanceof ProviderUnavailableError)) throw error;
      return refuse('UNAVAILABLE', 'the payment provider cannot be reached');
    }
  }

  /** The payment after a question to its provider, if none was asked lately. */
  private async lookedAt(payment: KnownPayment): Promise<KnownPayment> {
    if (this.asked.has(payment.paymentId)) return payment;
    this.asked.set(payment.paymentId, true);
    try {
      await this.checks.progressOf(payment);
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
    }
    return (await this.find(payment.paymentId)) ?? payment;
  }

  private async find(paymentId: string): Promise<KnownPayment | null> {
    return (await this.payments.findAll([paymentId]))[0] ?? null;
  }

  private view(payment: KnownPayment, way: View.PaymentWay | null): View.PaymentPageView {
    const amount = moneyOf(payment);
    return {
      paymentId: payment.paymentId,
      provider: payment.provider,
      providers: takersOf(this.providers.all, amount),
      amount,
      expiresAt: isoTime(payment.expiresAt.getTime()),
      state: isOpen(payment) ? 'open' : payment.state === 'CAPTURED' && payment.pays ? 'paid' : 'over',
      returnUrl: payment.returnUrl,
      way,
    };
  }
}

const isOpen = (payment: KnownPayment): boolean => isLive(payment) && payment.expiresAt.getTime() > Date.now();
