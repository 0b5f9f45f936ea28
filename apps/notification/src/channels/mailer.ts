import { anyMailAddress, parseMailAddress } from '@floodgate/contracts';
import { errorText } from '@floodgate/platform';
import type { OnApplicationShutdown } from '@nestjs/common';
import nodemailer, { type Transporter } from 'nodemailer';
import { MailTurns, type MailPriority } from './mail-turns.js';
import type { Sent, TeamMessage } from './team-channel.js';

export interface Sender {
  /** May be empty. */
  name: string;
  address: string;
}

export interface MailOptions {
  /** `smtp://` or `smtps://`, with user and password. */
  smtpUrl: string;
  from: Sender;
  /** Whether to refuse a server without TLS. */
  requireTls: boolean;
  /** How many connections stay open to the server. Each sends one mail after another. Login codes may open one more. */
  connections: number;
}

export interface Mail {
  to: string;
  subject: string;
  text: string;
  html?: string;
  /** The part of the Message-ID in front of the @. */
  id?: string;
  /** A POST to this URL stops such mails (RFC 8058). */
  stopLink?: string;
  /** Default: `usual`. */
  priority?: MailPriority;
  /** When it is aborted, sending stops waiting for an answer. */
  until: AbortSignal;
}

const dnsMs = 10_000;
/** RFC 5321, 4.5.3.2: a server may take 5 minutes for its greeting, and 10 to accept a complete mail. */
const greetingMs = 300_000;
const answerMs = 600_000;
/**
 * The limit for messages to the team. Alerts are urgent, and a slow mail server must not delay the other channels: it is better to send a
 * mail twice. This is shorter than the time for which an instance claims a channel.
 */
const teamMs = 20_000;

/** Sends mail, if a server is configured. */
export class Mailer implements OnApplicationShutdown {
  private readonly transporter: Transporter | null;
  private readonly turns: MailTurns;

  constructor(private readonly options: MailOptions | null) {
    this.turns = new MailTurns(this.connections);
    this.transporter =
      options === null
        ? null
        : nodemailer.createTransport({
            url: options.smtpUrl,
            pool: true,
            maxConnections: options.connections + 1,
            requireTLS: options.requireTls,
            // The time for connection and greeting together.
            connectionTimeout: greetingMs,
            dnsTimeout: dnsMs,
            greetingTimeout: greetingMs,
            socketTimeout: answerMs,
            // The content of a message must never read a file or request a URL.
            disableFileAccess: true,
            disableUrlAccess: true,
          });
  }

  get configured(): boolean {
    return this.transporter !== null;
  }

  get connections(): number {
    return this.options?.connections ?? 1;
  }

  /** How many `bulk` mails are sent at the same time. More wait in memory, so a job should pass on only this many. */
  get bulkConnections(): number {
    return this.turns.bulkMax;
  }

  /** Closes the connections, which would keep the process alive. */
  onApplicationShutdown(): void {
    this.transporter?.close();
  }

  /** @throws Error if the server has not accepted the mail; {@link mailFault} gives the reason */
  async send({ to, subject, text, html, id, stopLink, priority = 'usual', until }: Mail): Promise<void> {
    const { transporter } = this;
    if (!transporter || !this.options) throw new Error('no mail server is configured (SMTP_URL)');
    const { from } = this.options;
    const mail = {
      from,
      to,
      subject,
      text,
      ...(html === undefined ? {} : { html }),
      signal: until,
      headers: { 'auto-submitted': 'auto-generated', ...(stopLink === undefined ? {} : stopHeaders(stopLink)) },
      ...(id === undefined ? {} : { messageId: `<${id}@${from.address.split('@')[1]}>` }),
    };
    await this.turns.take(priority, until, () => transporter.sendMail(mail));
  }

  /** @param url `mailto:` with one mailbox */
  async tell(url: string, { title, lines, link }: TeamMessage): Promise<Sent> {
    try {
      const text = [...lines, ...(link === null ? [] : ['', link])].join('\n');
      await this.send({ to: mailboxOf(url) ?? '', subject: title, text, until: AbortSignal.timeout(teamMs) });
      return { ok: true };
    } catch (error) {
      return { ok: false, error: errorText(error) };
    }
  }
}

/** `prepared`: a folded line would break the link for some mail programs. */
const stopHeaders = (link: string) => ({
  'List-Unsubscribe': { prepared: true, value: `<${link}>` },
  'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click',
});

/** The fields that we use of Nodemailer's errors. Its `message` is not used, because the server's text in it may contain the address. */
interface MailError {
  code?: string;
  command?: string;
  responseCode?: number;
}

/**
 * Why a mail was not sent, without personal data. `refused`: by RFC 5321, 4.2.1, the server would refuse the same mail again. `away`: the
 * server accepts no mail from us at all, for example because of our password or sender address. `later`: only this mail has to wait.
 */
export function mailFault(error: unknown): { kind: 'refused' | 'away' | 'later'; text: string } {
  const { code = 'no reason', command, responseCode } = error as MailError;
  const text = `the mail server: ${[responseCode, code, command && `after ${command}`].filter(Boolean).join(' ')}`;
  if ((code !== 'EENVELOPE' && code !== 'EMESSAGE') || command === 'MAIL FROM' || responseCode === 421)
    return { kind: 'away', text };
  // 503: the session was in a wrong state, and a new one can succeed.
  const isFinal = responseCode === undefined || (responseCode >= 500 && responseCode !== 503);
  return { kind: isFinal ? 'refused' : 'later', text };
}

/** The address in a `mailto:` URL. Null if the URL contains anything else, such as more receivers or a subject. */
export function mailboxOf(url: string): string | null {
  // In a URL, `?` starts the fields of a mail, and `%` an escape.
  const [, address] = /^mailto:([^?%]+)$/.exec(url) ?? [];
  return address === undefined ? null : parseMailAddress(address, anyMailAddress);
}
