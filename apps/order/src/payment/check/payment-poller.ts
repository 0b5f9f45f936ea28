import { ProviderBusyError, ProviderUnavailableError, type PaymentProvider } from '@floodgate/payment-providers';
import { createLogger, errorText, Job, metrics, tracedForOrders } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Counter, Gauge } from '@prometheus-io/client';
import { PaymentOutcomes } from '../provider/payment-outcomes.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';
import { PolledPaymentStore, type PolledPayment } from './polled-payment.store.js';
import { ProviderOutages } from '../provider/provider-outages.js';

/** Requests in flight at once, and batches per run: a backlog after an outage must not overload the provider. */
const batchMax = 32;
const batchesMax = 4;

const overdueGauge = new Gauge({
  name: 'floodgate_payment_polls_overdue',
  help: 'Open payments whose next poll is overdue.',
  labelNames: ['provider'],
  registers: [metrics],
});
const pollsCounter = new Counter({
  name: 'floodgate_payment_polls_total',
  help: 'Polls of providers about payments without a webhook, by outcome.',
  labelNames: ['provider', 'outcome'],
  registers: [metrics],
});

/** Asks providers about payments whose webhook did not arrive: a lost callback must not cost the buyer the order or the money. */
@Injectable()
export class PaymentPoller {
  private readonly log = createLogger('payment-poller');
  /** Providers that did not answer last time. They get one request instead of a full batch until they answer again. */
  private readonly silent = new Set<string>();

  constructor(
    private readonly polled: PolledPaymentStore,
    private readonly providers: PaymentProviders,
    private readonly webhooks: PaymentWebhookHandler,
    private readonly outages: ProviderOutages,
    private readonly outcomes: PaymentOutcomes,
  ) {}

  /** Each provider separately, so that one that is down does not delay the others. */
  @Job({ name: 'payment-poller', everyMs: 2_000, watches: ['payment'] })
  async run(stopping: AbortSignal): Promise<void> {
    await Promise.all(this.providers.all.map((provider) => this.runFor(provider, stopping)));
    const waiting = await this.polled.waiting();
    for (const name of new Set([...this.providers.names, ...waiting.keys()]))
      overdueGauge.set({ provider: name }, waiting.get(name) ?? 0);
  }

  private async runFor(provider: PaymentProvider, stopping: AbortSignal): Promise<void> {
    for (let batch = 0; batch < batchesMax && !stopping.aborted; batch++) {
      const limit = this.silent.has(provider.name) ? 1 : batchMax;
      const open = await this.polled.takeOpen(provider.name, limit);
      const ended = open.length < limit ? await this.polled.takeEnded(provider.name, limit - open.length) : [];
      const taken = [...open, ...ended];
      const responded = await Promise.all(
        taken.map((payment) =>
          tracedForOrders(
            () => [payment.rid],
            'check-payment',
            () => this.pollProvider(provider, payment),
          ),
        ),
      );
      await this.polled.putBack(taken.filter((_, index) => !responded[index]).map(({ paymentId }) => paymentId));
      if (taken.length > 0) this.silent[responded.includes(true) ? 'delete' : 'add'](provider.name);
      if (taken.length < limit || this.silent.has(provider.name)) return;
    }
  }

  /** False: the provider did not answer. */
  private async pollProvider(provider: PaymentProvider, { paymentId, rid, state }: PolledPayment): Promise<boolean> {
    const count = (outcome: string) => pollsCounter.inc({ provider: provider.name, outcome });
    try {
      const found = await provider.read(paymentId);
      if (!found) {
        count('not-there');
        this.log.warn(
          { provider: provider.name, paymentId, state },
          'the provider does not know a payment that we opened there',
        );
      } else if (found.state === 'open' || found.state === 'closed') {
        // Open: the buyer has not paid yet. Closed: only this service closes payments, and it is about to close the
        // order.
        count(found.state);
      } else {
        if (state === 'OPEN' && found.state === 'captured') this.outcomes.noteFoundBy('polls', provider.name, rid);
        count(await this.webhooks.handleResponse(provider.name, found));
      }
      return true;
    } catch (error) {
      if (error instanceof ProviderBusyError) {
        count('busy');
        return false;
      }
      const away = error instanceof ProviderUnavailableError;
      if (away) this.outages.noteFailure(provider);
      count(away ? 'unavailable' : 'failed');
      this.log[away ? 'warn' : 'error'](
        { provider: provider.name, paymentId, problem: errorText(error) },
        'asking the provider about a payment failed, it will be asked again',
      );
      return !away;
    }
  }
}
