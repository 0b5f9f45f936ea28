import { setTimeout as sleep } from 'node:timers/promises';
import { createLogger, errorText } from '@floodgate/platform';
import { DeliveryError, type MailProblem } from '../channels/delivery-error.js';
import { countMail, kindName, orderEmails } from '../channels/mail-metrics.js';
import type { ClaimedMail, MailQueue } from './mail-queue.js';
import { claimMs } from './mail-rows.js';
import { nextStep } from './retry-policy.js';

/** The other problems are down to the buyer's address or mailbox, or to a limit that an operator has set. */
const ourProblems: readonly MailProblem[] = ['rejected', 'outage', 'error'];
/** An email that the server dislikes is retried for days, which says nothing about the others. */
const countedAttemptsMax = 3;
/** How often a run looks for new mails while others are being sent. Sending one can take minutes. */
const lookMs = 1_000;
/** How long a stopping service waits for the server's responses. A mail without a response is sent again. */
const stopMs = 10_000;
/** Mails about orders are claimed in batches, because one query for each would take longer than the mail. */
const claimsPerConnection = 10;

export interface RunOptions {
  connections: number;
  countMax: number;
  /** During an outage, mails are tried one after another, until the server accepts one. */
  isProbe: boolean;
  stopping: AbortSignal;
}

/** Sends the due mails of a queue, a few at the same time. Each result is recorded at once, so a crash repeats only those few. */
export class DispatchRun {
  private readonly log = createLogger('mail');
  private readonly sending = new Map<ClaimedMail, Promise<void>>();
  private readonly stopped = new AbortController();
  private next: ClaimedMail[] = [];
  private claimed = 0;
  private isProbe: boolean;
  private isPaused = false;
  private failure: unknown = null;
  private renewAtMs = performance.now() + claimMs / 3;

  constructor(
    private readonly queue: MailQueue,
    private readonly options: RunOptions,
  ) {
    this.isProbe = options.isProbe;
  }

  /** @returns how many mails were claimed, or `paused` if the others have to wait */
  async run(): Promise<number | 'paused'> {
    const { stopping } = this.options;
    const stopLater = (): void => void setTimeout(() => this.stopped.abort(), stopMs).unref();
    stopping.addEventListener('abort', stopLater, { once: true });
    do {
      await this.startMore().catch((error: unknown) => this.fail(error));
      if (this.sending.size === 0) break;
      await Promise.race([...this.sending.values(), sleep(lookMs, undefined, { ref: false })]);
      await this.renewClaims().catch((error: unknown) => this.fail(error));
    } while (this.sending.size > 0 || this.mayStart);
    stopping.removeEventListener('abort', stopLater);
    await this.queue.rows.release(this.next.map(({ key }) => key));
    if (this.failure !== null) throw this.failure;
    return this.isPaused ? 'paused' : this.claimed;
  }

  private get mayStart(): boolean {
    return !this.isPaused && this.failure === null && !this.options.stopping.aborted;
  }

  private async startMore(): Promise<void> {
    while (this.mayStart && this.sending.size < (this.isProbe ? 1 : this.options.connections)) {
      const mail = this.next.shift();
      if (mail) this.start(mail);
      else if (!(await this.claimMore())) return;
    }
  }

  /** A bulk mail is claimed just before it leaves, so that it is still true, and still has its turn. */
  private async claimMore(): Promise<boolean> {
    await this.renewClaims();
    const { connections, countMax } = this.options;
    const batch = this.isProbe || this.queue.stream === 'bulk' ? 1 : connections * claimsPerConnection;
    const limit = Math.min(batch, countMax - this.claimed);
    this.next = limit > 0 ? await this.queue.claim(limit, this.isProbe) : [];
    this.claimed += this.next.length;
    return this.next.length > 0;
  }

  private start(mail: ClaimedMail): void {
    const sending = this.send(mail)
      .catch((error: unknown) => this.fail(error))
      .finally(() => this.sending.delete(mail));
    this.sending.set(mail, sending);
  }

  private async renewClaims(): Promise<void> {
    if (performance.now() < this.renewAtMs) return;
    await this.queue.rows.renew([...this.sending.keys(), ...this.next].map(({ key }) => key));
    this.renewAtMs = performance.now() + claimMs / 3;
  }

  private async send(mail: ClaimedMail): Promise<void> {
    let outcome: 'sent' | 'skipped';
    try {
      outcome = await mail.send(this.stopped.signal);
    } catch (error) {
      return this.handleFailure(
        mail,
        error instanceof DeliveryError ? error : new DeliveryError('error', errorText(error)),
      );
    }
    if (outcome === 'sent') this.isProbe = false;
    if (outcome === 'sent' && mail.about.rid) orderEmails.served();
    countMail(mail.kind, outcome);
    await mail.finish(outcome);
  }

  private async handleFailure({ key, kind, attempts, about }: ClaimedMail, error: DeliveryError): Promise<void> {
    const { stream, rows } = this.queue;
    const { problem } = error;
    const step = (this.queue.nextStep ?? nextStep)(error, attempts, stream);
    const isExpired = step === 'give-up' && problem !== 'recipient-refused' && problem !== 'no-address';
    countMail(kind, isExpired ? 'given-up' : problem);
    if (about.rid && ourProblems.includes(problem) && attempts <= countedAttemptsMax)
      orderEmails.failed({ buyer: about.rid, error: error.message });
    // The mails of a list all need the same services, so the next one would fail too.
    if (step === 'pause' || (problem === 'error' && stream === 'bulk')) this.isPaused = true;
    if (step === 'pause') return rows.release([key], error);
    // A buyer without an address is no fault of the platform.
    const level = problem === 'no-address' ? 'debug' : isExpired ? 'error' : 'warn';
    const fate = step === 'give-up' ? 'given up' : 'tried again later';
    this.log[level]({ ...about, kind: kindName(kind), problem, attempts }, `a mail is ${fate}: ${error.message}`);
    return step === 'give-up' ? rows.giveUp(key, error) : rows.retryLater(key, error, step);
  }

  private fail(error: unknown): void {
    this.failure ??= error;
  }
}
