import {
  accept,
  because,
  refuse,
  refuseField,
  type RequestOf,
  type Outcome,
  type Refusal,
  type View,
} from '@floodgate/contracts';
import { PaymentRefusedError, ProviderBusyError, ProviderUnavailableError } from '@floodgate/payment-providers';
import { crashPoint } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { StoredResponse } from '../../purchase/idempotency/idempotency-key.store.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { paymentOrderOf, type PaymentRow } from '../money-records/payment.store.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { CheckoutMonitor } from './checkout-monitor.js';
import { OpenedPayments } from './opened-payments.js';
import { PaymentClaims, scopeOf } from './payment-claims.js';
import { PaymentWaits } from './payment-waits.js';
import { fingerprintOf } from './start-response.js';
import { StartChecks } from './start-checks.js';

export type StartedPayment = { status: 200 | 201; replayed: boolean; payment: View.PaymentView };

/** Starts the one live payment of an order, or returns the existing one. Choosing another provider replaces it. */
@Injectable()
export class StartPayment {
  constructor(
    private readonly checks: StartChecks,
    private readonly claims: PaymentClaims,
    private readonly opened: OpenedPayments,
    private readonly waits: PaymentWaits,
    private readonly orders: OrderStore,
    private readonly providers: PaymentProviders,
    private readonly monitor: CheckoutMonitor,
  ) {}

  /**
   * Refusals: INVALID_REQUEST, NOT_FOUND, IDEMPOTENCY_KEY_REUSED, INVALID_TRANSITION, UNAVAILABLE (the provider; retry
   * with the same key).
   */
  async start(requested: RequestOf<'start-payment'>): Promise<Outcome<StartedPayment>> {
    const start = await this.checks.check(requested);
    if ('ok' in start) return start;
    const { request } = start;
    const fingerprint = fingerprintOf(request);
    const claim = await this.claims.claim(start);
    if (claim.kind === 'refused') return claim.refusal;
    if (claim.kind === 'opened') crashPoint('payment.after-commit');
    if (claim.kind !== 'payment') return responseOf(claim.bound, fingerprint, claim.kind === 'bound');
    const { payment } = claim;
    const redirectUrl = payment.redirectUrl ?? (await this.openAtProvider(payment, request.accountId));
    if (typeof redirectUrl !== 'string') return redirectUrl;
    const binding = await this.opened.store({ scope: scopeOf(request), payment, redirectUrl, fingerprint });
    crashPoint('payment.after-commit');
    if (!binding) return this.closedMeanwhile(request);
    return responseOf(binding.bound, fingerprint, !binding.first);
  }

  /**
   * Returns the address at which the buyer pays. Returns a refusal if the provider did not answer or accepts no more
   * calls for now. Then the payment stays STARTING: the next start opens it again, and closing the order closes it. A
   * payment that the provider refuses for good ends at once.
   */
  private async openAtProvider(payment: PaymentRow, accountId: string): Promise<string | Refusal> {
    try {
      crashPoint('payment.before-provider');
      const provider = this.providers.of(payment);
      const opening = provider.open(paymentOrderOf(payment));
      const { redirectUrl } = await this.monitor.watch(provider, { ...payment, accountId }, opening);
      crashPoint('payment.after-provider');
      return redirectUrl;
    } catch (error) {
      if (error instanceof PaymentRefusedError) {
        await this.claims.refused(payment);
        return refuseField(
          '/provider',
          because('payment-refused', { problem: error.message, provider: payment.provider }),
        );
      }
      if (error instanceof ProviderBusyError) {
        await this.waits.extendDeadline(payment, error.retryAfterMs);
        return refuse('UNAVAILABLE', 'too-many-payments', { retryAfterMs: error.retryAfterMs });
      }
      if (!(error instanceof ProviderUnavailableError)) throw error;
      return refuse('UNAVAILABLE', 'provider-unavailable');
    }
  }

  private async closedMeanwhile({ rid }: RequestOf<'start-payment'>): Promise<Outcome<never>> {
    const order = await this.orders.find(rid);
    return refuse(
      'INVALID_TRANSITION',
      order?.state === 'PENDING' ? 'other-payment-started' : 'order-closed-or-paid',
      order ? { state: publicState(order.state, order.payBy) } : {},
    );
  }
}

function responseOf(bound: StoredResponse, fingerprint: string, replayed: boolean): Outcome<StartedPayment> {
  if (bound.fingerprint !== fingerprint) return refuse('IDEMPOTENCY_KEY_REUSED', 'payment-key-reused');
  return accept({ status: bound.status === 201 ? 201 : 200, replayed, payment: bound.body as View.PaymentView });
}
