import { accept, refuse, refuseField, type Answer, type Ask, type Refusal } from '@floodgate/contracts';
import { ProviderUnavailableError, type NoticeReading, type PaymentProvider } from '@floodgate/payment-providers';
import { Answers, createLogger, errorText, metrics } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Counter } from 'prom-client';
import { PaymentProviders } from './provider/payment-providers.js';
import { NoticeHandler } from './race/notice.handler.js';
import { StartPayment } from './start/start-payment.js';

const noticesCounter = new Counter({
  name: 'floodgate_payment_notices_total',
  help: 'Callbacks of payment providers by outcome.',
  labelNames: ['provider', 'outcome'],
  registers: [metrics],
});

/** Receives buyers' requests to pay, and the notices of payment providers, both from the gateway. */
@Controller()
export class PaymentController {
  private readonly log = createLogger('payment-notice');

  constructor(
    private readonly startPayment: StartPayment,
    private readonly providers: PaymentProviders,
    private readonly notices: NoticeHandler,
  ) {}

  @Answers('start-payment')
  start(ask: Ask<'start-payment'>): Promise<Answer<'start-payment'>> {
    return this.startPayment.start(ask);
  }

  @Answers('list-payment-providers')
  listProviders({ currency }: Ask<'list-payment-providers'>): Answer<'list-payment-providers'> {
    const { choices } = this.providers;
    return { providers: choices.filter((provider) => this.providers.of({ provider }).amounts(currency) !== null) };
  }

  /** Answers after the commit, so that the provider repeats a notice that a crash may have lost. */
  @Answers('payment-notice')
  async notice(ask: Ask<'payment-notice'>): Promise<Answer<'payment-notice'>> {
    const provider = this.providers.find(ask.provider);
    if (!provider) return refuse('NOT_FOUND', 'provider-not-found');
    const answer = await this.answerTo(provider, ask);
    const reply = provider.noticeReply(answer.ok ? null : answer.detail);
    return reply ? accept({ reply, outcome: answer.ok ? answer.value['outcome'] : answer.code }) : answer;
  }

  /** A notice that fails is refused alone, so the provider does not repeat the others. */
  @Answers('payment-notices')
  async manyNotices({ notices }: Ask<'payment-notices'>): Promise<Answer<'payment-notices'>> {
    const refuseFailed = (error: unknown): Refusal => {
      this.log.error({ problem: errorText(error) }, 'a payment notice could not be handled');
      return refuse('UNAVAILABLE', 'payment-notice-failed');
    };
    return { all: await Promise.all(notices.map((one) => this.notice(one).catch(refuseFailed))) };
  }

  private async answerTo(provider: PaymentProvider, ask: Ask<'payment-notice'>): Promise<Answer<'payment-notice'>> {
    const notice = await this.read(provider, ask);
    if (typeof notice === 'string') noticesCounter.inc({ provider: provider.name, outcome: notice });
    if (notice === 'unanswered') return refuse('UNAVAILABLE', 'payment-notice-unchecked');
    if (notice === 'bad-signature') return refuse('BAD_SIGNATURE', 'provider-signature-invalid');
    if (notice === 'malformed') return refuseField('', 'payment-notice-malformed');
    const outcome = await this.notices.handle(provider.name, notice);
    noticesCounter.inc({ provider: provider.name, outcome });
    return accept({ outcome });
  }

  /**
   * Some notices name only an object to read at the provider. If that read fails, the refusal makes the provider send
   * the notice again.
   */
  private async read(provider: PaymentProvider, ask: Ask<'payment-notice'>): Promise<NoticeReading | 'unanswered'> {
    try {
      return await provider.readNotice(ask.headers, Buffer.from(ask.body, 'base64'));
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
      this.log.warn({ provider: provider.name, problem: errorText(error) }, 'a notice could not be read');
      return 'unanswered';
    }
  }
}
