import { accept, refuse, type ResponseOf, type RequestOf, type PaymentProgress } from '@floodgate/contracts';
import { ProviderUnavailableError } from '@floodgate/payment-providers';
import { Answers, Database, tracedForOrders } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OrderStore } from '../../purchase/order/order.store.js';
import { isLive, PaymentStore, type PaymentRow } from '../money-records/payment.store.js';
import { PaymentOutcomes } from '../provider/payment-outcomes.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';
import QuickLRU from 'quick-lru';

/** For this time, repeated questions of a buyer get the same response, so that reloading a page does not cost calls to the provider. */
const responseReusedMs = 1_000;

/**
 * Finds out how far the payment of an order is, for buyers who return before the provider's webhook. If the payment is settled, the order
 * changes at once, as it would by the webhook.
 */
@Controller()
export class CheckPayment {
  private readonly recent = new QuickLRU<string, Promise<PaymentProgress>>({
    maxSize: 1_000,
    maxAge: responseReusedMs,
  });

  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly payments: PaymentStore,
    private readonly providers: PaymentProviders,
    private readonly webhooks: PaymentWebhookHandler,
    private readonly outcomes: PaymentOutcomes,
  ) {}

  @Answers('check-payment')
  async check({ rid, accountId }: RequestOf<'check-payment'>): Promise<ResponseOf<'check-payment'>> {
    const order = await this.orders.find(rid, accountId);
    if (!order) return refuse('NOT_FOUND', 'own-order-not-found');
    const reused = this.recent.get(rid);
    const requested = reused ?? this.progressOf(order);
    // Storing it again would renew its age, so a buyer who keeps asking would never get a fresh answer.
    if (!reused) this.recent.set(rid, requested);
    try {
      return accept({ state: await requested });
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
      return refuse('UNAVAILABLE', 'payment-state-unknown');
    }
  }

  /** Throws {@link ProviderUnavailableError}. */
  async progressOf(order: { saleId: string; rid: string }): Promise<PaymentProgress> {
    const payments = await this.payments.ofOrders(this.database, [order]);
    const live = payments.find(isLive);
    if (live)
      return tracedForOrders(
        () => [order.rid],
        'check-payment',
        () => this.fetchProgress(live),
      );
    if (payments.some(({ pays }) => pays)) return 'captured';
    return payments.some(({ state }) => state === 'DECLINED') ? 'declined' : 'none';
  }

  private async fetchProgress(payment: PaymentRow): Promise<PaymentProgress> {
    const found = payment.state === 'STARTING' ? null : await this.providers.of(payment).read(payment.paymentId);
    if (!found || found.state === 'closed') return 'none';
    if (found.state === 'open') return found.isConfirming ? 'confirming' : 'open';
    if (found.state === 'captured') this.outcomes.noteFoundBy('returns', payment.provider, payment.rid);
    await this.webhooks.handleResponse(payment.provider, found);
    return found.state === 'captured' || found.state === 'declined' ? found.state : 'none';
  }
}
