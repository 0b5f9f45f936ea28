import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { backOffDelay, counter, errorText, traced } from '@floodgate/platform';
import type { SendMailOptions } from 'nodemailer';
import { DeliveryError, type MailProblem } from '../delivery-error.js';
import { mailStreams, type MailStream } from './outage.store.js';
import { SendBudget, type MailClass } from './send-budget.js';
import type { SendRateStore } from './send-rate.store.js';
import { SmtpClient, type SmtpOptions } from './smtp-client.js';
import { readFailure, type FailureCause, type SmtpFailure } from './smtp-failure.js';

/** About half a minute. After that, the email goes back to its queue. */
const attemptsMax = 8;
/** Later attempts leave the rate alone, so that one email that is always throttled cannot slow down the rest. */
const slowingAttemptsMax = 3;
const firstPauseMs = 250;
const pauseMaxMs = 8_000;
const clientSpan = { kind: 'client' } as const;

/** What a failure means for its email, unless it is deferred or shows an outage. */
const problems: Record<FailureCause, MailProblem> = {
  recipient: 'recipient-refused',
  mailbox: 'mailbox-unavailable',
  unclear: 'rejected',
  account: 'rejected',
  server: 'outage',
};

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
  /** Called for each failed attempt. An outage ends the retries. */
  showsOutage: (failure: SmtpFailure) => Promise<boolean>;
}

/** Sends to one mail server at its rate. It retries temporary failures, and slows down if the server asks for that. */
export class PacedSender {
  readonly budget: SendBudget;
  private readonly client: SmtpClient;
  /** Ends the pauses of emails about orders. */
  private readonly wakers = new Set<() => void>();

  constructor(options: SmtpOptions, perSecondMax: number | null, rates: SendRateStore) {
    const { username, host } = new URL(options.smtpUrl);
    // Changing the account or the setting discards the learned rate.
    const id = hash('sha256', `${username} ${host} ${perSecondMax}`, 'hex').slice(0, 16);
    this.budget = new SendBudget(rates, { id, perSecondMax });
    this.client = new SmtpClient(options);
  }

  /** @throws a DeliveryError, or any error once `until` is aborted */
  async send({ message, to, stream, mailClass, until, watch, showsOutage }: Sending): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      await this.budget.take(mailClass, until).catch(throwOwnError);
      const startedAtMs = performance.now();
      try {
        await watch(traced('smtp send', clientSpan, () => this.client.send(message, mailClass === 'login')));
        for (const wake of this.wakers) wake();
        return;
      } catch (error) {
        until.throwIfAborted();
        const failure = readFailure(error, to);
        if (failure.isThrottled) mailsThrottled.inc({ stream });
        if (await showsOutage(failure)) throw new DeliveryError('outage', failure.text, { cause: error });
        if (attempt === attemptsMax || !isRetriedHere(failure, mailClass)) throw deliveryErrorOf(failure, error);
        if (failure.isThrottled && attempt <= slowingAttemptsMax)
          await this.budget.slowDown(startedAtMs).catch(throwOwnError);
      }
      await this.pause(backOffDelay(attempt, firstPauseMs, pauseMaxMs), mailClass, until);
    }
  }

  close(): void {
    this.client.close();
  }

  /** When a per-minute limit resets, logins could use it up while a winner's email sleeps. So any accepted email wakes those about orders. */
  private async pause(ms: number, mailClass: MailClass, signal: AbortSignal): Promise<void> {
    await sleep(firstPauseMs, undefined, { signal });
    const { promise: woken, resolve: wake } = Promise.withResolvers<void>();
    if (mailClass === 'order') this.wakers.add(wake);
    const rest = sleep(Math.max(0, ms - firstPauseMs), undefined, { signal, ref: false });
    await Promise.race([rest, woken]).finally(() => this.wakers.delete(wake));
  }
}

/**
 * An email that is retried here keeps its worker busy, which spares a struggling server the rest of the queue. That would be wrong for a
 * reply that may concern only its recipient, and for the team, who want to see the error.
 */
function isRetriedHere({ cause, temporary, isThrottled }: SmtpFailure, mailClass: MailClass): boolean {
  return isThrottled || (temporary !== null && cause !== 'unclear' && mailClass !== 'team');
}

function deliveryErrorOf({ cause, temporary, text }: SmtpFailure, error: unknown): DeliveryError {
  const isTemporary = temporary === 'deferred';
  return new DeliveryError(isTemporary ? 'rejected' : problems[cause], text, { cause: error, isTemporary });
}

function throwOwnError(error: unknown): never {
  throw new DeliveryError('error', `the sending rate is not available: ${errorText(error)}`);
}
