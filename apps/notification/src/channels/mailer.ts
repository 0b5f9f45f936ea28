import { anyMailAddress, parseMailAddress } from '@floodgate/contracts';
import { createLogger, errorText } from '@floodgate/platform';
import type { OnApplicationShutdown } from '@nestjs/common';
import { headerText } from '../compose/compose-mail.js';
import { DeliveryError, type MailProblem } from './delivery-error.js';
import { countMail } from './mail-metrics.js';
import type { BulkCeiling } from './smtp/bulk-ceiling.js';
import { OutageDetector } from './smtp/outage-detector.js';
import type { MailStream, OutageStore } from './smtp/outage.store.js';
import { PacedSender } from './smtp/paced-sender.js';
import type { MailClass } from './smtp/send-budget.js';
import type { SendRateStore } from './smtp/send-rate.store.js';
import type { MailOptions } from './smtp/smtp-client.js';
import { readFailure, type FailureCause } from './smtp/smtp-failure.js';
import { smtpMessageOf, type MailMessage } from './smtp/smtp-message.js';
import type { Sent, TeamMessage } from './team-channel.js';

export interface Mail extends MailMessage {
  /** Default: `order`. */
  priority?: MailClass;
  /** A test starts no outage: one merchant chooses its recipient and its text, and an outage closes the login of all shops. */
  isTest?: boolean;
  /** When it is aborted, sending stops waiting for a response. */
  until: AbortSignal;
}

/**
 * The limit for messages to the team. Alerts are urgent, and a slow mail server must not delay the other channels: it is better to send a
 * mail twice. This is shorter than the time for which an instance claims a channel.
 */
const teamMs = 20_000;
/** A server that accepts no mail for this long counts as down, although the mail under way still waits for its response. */
const silenceMs = 60_000;

/** What a failure means for its mail, unless it shows an outage. */
const problems: Record<FailureCause, MailProblem> = {
  recipient: 'recipient-refused',
  mailbox: 'mailbox-unavailable',
  throttled: 'rejected',
  unclear: 'rejected',
  account: 'rejected',
  server: 'outage',
};

/** Every mail leaves here. The mailer chooses the server, keeps the ceiling of bulk mails, and records outages. */
export class Mailer implements OnApplicationShutdown {
  private readonly log = createLogger('mail');
  private readonly clients: Record<MailStream, PacedSender> | null;
  private readonly detectors = { transactional: new OutageDetector(), bulk: new OutageDetector() };
  private readonly acceptedAtMs = { transactional: 0, bulk: 0 };

  constructor(
    private readonly options: MailOptions | null,
    private readonly outages: OutageStore,
    private readonly ceiling: BulkCeiling,
    rates: SendRateStore,
  ) {
    this.clients = options && clientsOf(options, rates);
  }

  get configured(): boolean {
    return this.clients !== null;
  }

  /** Whether bulk mails use the connections and the quota of all other mails. */
  get sharesServer(): boolean {
    return this.clients?.bulk === this.clients?.transactional;
  }

  /** How many mails of a stream are sent at the same time. More wait in memory, so a job should pass on only this many. */
  connectionsOf(stream: MailStream): number {
    const connections = this.options?.connections ?? 1;
    return stream === 'bulk' && this.sharesServer ? Math.max(1, Math.floor(connections / 2)) : connections;
  }

  /** Whether login emails of this instance are waiting for the provider's rate. */
  get hasWaitingLogins(): boolean {
    return this.clients?.transactional.budget.hasWaiting('login') ?? false;
  }

  /** The current rate of all instances together. Null while the server has no known limit. */
  async perSecond(stream: MailStream): Promise<number | null> {
    return (await this.clients?.[stream].budget.perSecond()) ?? null;
  }

  /** Closes the connections, which would keep the process alive. */
  onApplicationShutdown(): void {
    for (const client of new Set(Object.values(this.clients ?? {}))) client.close();
  }

  /** Waits for the provider's rate and sends, also during an outage. @throws DeliveryError if the server has not accepted the mail */
  async send(mail: Mail): Promise<void> {
    const { clients, options } = this;
    if (!clients || !options) throw new DeliveryError('outage', 'no mail server is configured (SMTP_URL)');
    const to = parseMailAddress(mail.to, anyMailAddress);
    if (to === null) throw new DeliveryError('recipient-refused', 'the recipient is no mail address');
    const { priority = 'order', until } = mail;
    const stream = priority === 'bulk' ? 'bulk' : 'transactional';
    const message = { ...smtpMessageOf({ ...mail, to }, options.from), signal: until };
    const mailClass = mail.isTest ? 'team' : priority;
    const watch = (exchange: Promise<void>): Promise<void> => this.watchSilence(stream, exchange);
    const attempt = async (): Promise<void> => {
      try {
        await clients[stream].send({ message, to, stream, mailClass, until, watch });
      } catch (error) {
        if (until.aborted) throw new DeliveryError('outage', 'the mail server has not answered in time');
        if (error instanceof DeliveryError) throw error;
        throw await this.noteFailed(stream, { ...mail, to }, error);
      }
      await this.noteAccepted(stream, to);
    };
    return stream === 'bulk' ? this.ceiling.spend(attempt) : attempt();
  }

  /** @param url `mailto:` with one mailbox */
  async notify(url: string, { title, lines, link }: TeamMessage): Promise<Sent> {
    try {
      const text = [...lines, ...(link === null ? [] : ['', link])].join('\n');
      await this.send({
        to: mailboxOf(url) ?? '',
        subject: headerText(title),
        text,
        priority: 'team',
        until: AbortSignal.timeout(teamMs),
      });
      countMail('team', 'sent');
      return { ok: true };
    } catch (error) {
      countMail('team', error instanceof DeliveryError ? error.problem : 'error');
      // The server's own words help an operator, and name only the team's address.
      return { ok: false, error: errorText((error as Error).cause ?? error) };
    }
  }

  private async watchSilence(stream: MailStream, sending: Promise<void>): Promise<void> {
    const startMs = performance.now();
    const timer = setTimeout(() => {
      if (this.acceptedAtMs[stream] < startMs)
        void this.record(this.outages.noteFailed(stream, 'the mail server does not answer'));
    }, silenceMs);
    await sending.finally(() => clearTimeout(timer));
  }

  private async noteAccepted(stream: MailStream, to: string): Promise<void> {
    this.acceptedAtMs[stream] = performance.now();
    this.detectors[stream].noteAccepted(to);
    await this.record(this.outages.noteAccepted(stream));
  }

  private async noteFailed(stream: MailStream, { to, priority, isTest }: Mail, error: unknown): Promise<DeliveryError> {
    const { cause: stated, text } = readFailure(error, to);
    const cause = stated === 'throttled' && this.clients?.[stream].isStalled ? 'account' : stated;
    // Strangers choose the recipients of login mails. A few addresses that the server dislikes must not close the login.
    const provesNothing = cause === 'unclear' && priority === 'login';
    if (isTest || provesNothing || !this.detectors[stream].noteFailed(to, cause))
      return new DeliveryError(problems[cause], text, { cause: error });
    await this.record(this.outages.noteFailed(stream, text));
    return new DeliveryError('outage', text, { cause: error });
  }

  /** A failure of Postgres must not make an accepted mail look unsent. */
  private record(writing: Promise<void>): Promise<void> {
    return writing.catch((error: unknown) =>
      this.log.warn(`the state of the mail server was not stored: ${errorText(error)}`),
    );
  }
}

function clientsOf(options: MailOptions, rates: SendRateStore): Record<MailStream, PacedSender> {
  const { bulkSmtpUrl, perSecond } = options;
  const transactional = new PacedSender(options, perSecond, rates);
  if (bulkSmtpUrl === undefined) return { transactional, bulk: transactional };
  return { transactional, bulk: new PacedSender({ ...options, smtpUrl: bulkSmtpUrl }, null, rates) };
}

/** The address in a `mailto:` URL. Null if the URL contains anything else, such as more receivers or a subject. */
export function mailboxOf(url: string): string | null {
  // In a URL, `?` starts the fields of a mail, and `%` an escape.
  const [, address] = /^mailto:([^?%]+)$/.exec(url) ?? [];
  return address === undefined ? null : parseMailAddress(address, anyMailAddress);
}
