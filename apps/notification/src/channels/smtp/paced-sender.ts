import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { backOffDelay, counter, errorText } from '@floodgate/platform';
import type { SendMailOptions } from 'nodemailer';
import { DeliveryError } from '../delivery-error.js';
import { mailStreams, type MailStream } from './outage.store.js';
import { SendBudget, type MailClass } from './send-budget.js';
import type { SendRateStore } from './send-rate.store.js';
import { SmtpClient, type SmtpOptions } from './smtp-client.js';
import { readFailure } from './smtp-failure.js';

/** About half a minute. After that, a throttled email goes back to its queue. */
const attemptsMax = 8;
/** Later attempts leave the rate alone, so that one email that is always throttled cannot slow down the rest. */
const slowingAttemptsMax = 3;
const firstPauseMs = 250;
const pauseMaxMs = 8_000;
/** Long enough for a limit per minute to reset. */
const stalledAfterMs = 120_000;

const mailsThrottled = counter(
  'floodgate_mail_throttled_total',
  'Replies in which the mail server asked for a lower rate, by stream. The email is retried.',
  'stream',
);
for (const stream of mailStreams) mailsThrottled.inc({ stream }, 0);

export interface Sending {
  message: SendMailOptions;
  to: string;
  stream: MailStream;
  mailClass: MailClass;
  until: AbortSignal;
  /** Wraps each exchange with the server, which excludes the wait for a time slot. */
  watch: (exchange: Promise<void>) => Promise<void>;
}

/** Sends to one mail server at its rate. If the server throttles an email, this slows down and tries again. */
export class PacedSender {
  readonly budget: SendBudget;
  private readonly client: SmtpClient;
  private throttledSinceMs = Infinity;

  constructor(options: SmtpOptions, perSecondMax: number | null, rates: SendRateStore) {
    const { username, host } = new URL(options.smtpUrl);
    // Changing the account or the setting discards the learned rate.
    const id = hash('sha256', `${username} ${host} ${perSecondMax}`, 'hex').slice(0, 16);
    this.budget = new SendBudget(rates, { id, perSecondMax });
    this.client = new SmtpClient(options);
  }

  /** Whether the server has throttled for minutes without accepting anything, which is a used-up quota rather than a rate. */
  get isStalled(): boolean {
    return performance.now() - this.throttledSinceMs > stalledAfterMs;
  }

  /** @throws an error of Nodemailer, or a DeliveryError if the failure is not the server's */
  async send({ message, to, stream, mailClass, until, watch }: Sending): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      await this.budget.take(mailClass, until).catch(throwOwnError);
      const startedAtMs = performance.now();
      try {
        await watch(this.client.send(message, mailClass === 'login'));
        this.throttledSinceMs = Infinity;
        return;
      } catch (error) {
        if (readFailure(error, to).cause !== 'throttled') throw error;
        mailsThrottled.inc({ stream });
        this.throttledSinceMs = Math.min(this.throttledSinceMs, startedAtMs);
        if (attempt === attemptsMax || this.isStalled) throw error;
      }
      if (attempt <= slowingAttemptsMax) await this.budget.slowDown(startedAtMs).catch(throwOwnError);
      await sleep(backOffDelay(attempt, firstPauseMs, pauseMaxMs), undefined, { signal: until });
    }
  }

  close(): void {
    this.client.close();
  }
}

function throwOwnError(error: unknown): never {
  throw new DeliveryError('error', `the sending rate is not available: ${errorText(error)}`);
}
