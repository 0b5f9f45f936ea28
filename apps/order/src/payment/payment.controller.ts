import { accept, refuse, refuseField, type ResponseOf, type RequestOf, type Refusal } from '@floodgate/contracts';
import {
  disputeChanged,
  ProviderUnavailableError,
  type WebhookReading,
  type PaymentProvider,
} from '@floodgate/payment-providers';
import { Answers, createLogger, errorText, metrics } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Counter } from '@prometheus-io/client';
import { DisputeTracker } from './check/dispute-tracker.js';
import { PaymentOutcomes } from './provider/payment-outcomes.js';
import { PaymentProviders } from './provider/payment-providers.js';
import { PaymentWebhookHandler } from './race/payment-webhook-handler.js';
import { StartPayment } from './start/start-payment.js';

const webhooksCounter = new Counter({
  name: 'floodgate_payment_webhooks_total',
  help: 'Webhooks of payment providers by outcome.',
  labelNames: ['provider', 'outcome'],
  registers: [metrics],
});

/** Receives buyers' requests to pay, and the webhooks of payment providers, both from the gateway. */
@Controller()
export class PaymentController {
  private readonly log = createLogger('payment-notice');

  constructor(
    private readonly startPayment: StartPayment,
    private readonly providers: PaymentProviders,
    private readonly webhooks: PaymentWebhookHandler,
    private readonly disputes: DisputeTracker,
    private readonly outcomes: PaymentOutcomes,
  ) {}

  @Answers('start-payment')
  start(request: RequestOf<'start-payment'>): Promise<ResponseOf<'start-payment'>> {
    return this.startPayment.start(request);
  }

  @Answers('list-payment-providers')
  listProviders({ currency }: RequestOf<'list-payment-providers'>): ResponseOf<'list-payment-providers'> {
    return { providers: this.providers.accepting(currency).map(({ name }) => name) };
  }

  @Answers('listConfiguredProviders')
  listConfigured({ query }: RequestOf<'listConfiguredProviders'>): ResponseOf<'listConfiguredProviders'> {
    return accept({
      items: this.providers.accepting(query.currency).map(({ name, mode }) => ({ provider: name, mode })),
    });
  }

  /** Answers after the commit, so that the provider repeats a webhook that a crash may have lost. */
  @Answers('payment-notice')
  async webhook(request: RequestOf<'payment-notice'>): Promise<ResponseOf<'payment-notice'>> {
    const provider = this.providers.find(request.provider);
    if (!provider) return refuse('NOT_FOUND', 'provider-not-found');
    const response = await this.responseTo(provider, request);
    const reply = provider.webhookReply(response.ok ? null : response.detail);
    return reply ? accept({ reply, outcome: response.ok ? response.value['outcome'] : response.code }) : response;
  }

  /** A webhook that fails is refused alone, so the provider does not repeat the others. */
  @Answers('payment-notices')
  async manyWebhooks({ notices }: RequestOf<'payment-notices'>): Promise<ResponseOf<'payment-notices'>> {
    const refuseFailed = (error: unknown): Refusal => {
      this.log.error({ problem: errorText(error) }, 'a payment notice could not be handled');
      return refuse('UNAVAILABLE', 'payment-notice-failed');
    };
    return { all: await Promise.all(notices.map((one) => this.webhook(one).catch(refuseFailed))) };
  }

  private async responseTo(
    provider: PaymentProvider,
    request: RequestOf<'payment-notice'>,
  ): Promise<ResponseOf<'payment-notice'>> {
    const webhook = await this.read(provider, request);
    if (typeof webhook === 'string') webhooksCounter.inc({ provider: provider.name, outcome: webhook });
    if (webhook === 'dispute-noted') return accept({ outcome: webhook });
    if (webhook === 'unanswered') return refuse('UNAVAILABLE', 'payment-notice-unchecked');
    if (webhook === 'bad-signature') return refuse('BAD_SIGNATURE', 'provider-signature-invalid');
    if (webhook === 'malformed') return refuseField('', 'payment-notice-malformed');
    const outcome = await this.webhooks.handle(provider.name, webhook);
    webhooksCounter.inc({ provider: provider.name, outcome });
    if (webhook.type === 'payment.captured') this.outcomes.noteWebhook(provider.name);
    return accept({ outcome });
  }

  /**
   * Some webhooks name only an object to read at the provider. If that read fails, the refusal makes the provider send
   * the webhook again. A dispute is applied as it is read.
   */
  private async read(
    provider: PaymentProvider,
    request: RequestOf<'payment-notice'>,
  ): Promise<WebhookReading | 'dispute-noted' | 'unanswered'> {
    try {
      const webhook = await provider.readWebhook(request.headers, Buffer.from(request.body, 'base64'));
      if (typeof webhook === 'string' || webhook.type !== disputeChanged) return webhook;
      return (await this.disputes.refresh(provider, webhook.paymentId)) ? 'dispute-noted' : webhook;
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
      this.log.warn({ provider: provider.name, problem: errorText(error) }, 'a notice could not be read');
      return 'unanswered';
    }
  }
}
