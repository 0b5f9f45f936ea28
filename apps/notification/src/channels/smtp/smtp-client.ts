import nodemailer, { type SendMailOptions, type Transporter } from 'nodemailer';
import { MailTurns } from '../mail-turns.js';
import type { Sender } from './smtp-message.js';

interface SmtpOptions {
  /** `smtp://` or `smtps://`, with user and password. */
  smtpUrl: string;
  /** Whether to refuse a server without TLS. */
  requireTls: boolean;
  /** How many connections stay open to the server. Each sends one mail after another. Login codes may open one more. */
  connections: number;
}

export interface MailOptions extends SmtpOptions {
  from: Sender;
  /** A second server, for bulk mails. */
  bulkSmtpUrl?: string | undefined;
}

const dnsMs = 10_000;
/** RFC 5321, 4.5.3.2: a server may take 5 minutes for its greeting, and 10 to accept a complete mail. */
const greetingMs = 300_000;
const responseMs = 600_000;

/** A person waits for the result of a check. */
const verifyMs = 10_000;

/** Connects and logs in, without sending a mail. @throws an error of Nodemailer */
export async function verifyServer({ smtpUrl, requireTls }: Omit<SmtpOptions, 'connections'>): Promise<void> {
  const transporter = nodemailer.createTransport({
    url: smtpUrl,
    requireTLS: requireTls,
    connectionTimeout: verifyMs,
    dnsTimeout: verifyMs,
    greetingTimeout: verifyMs,
    socketTimeout: verifyMs,
  });
  await transporter.verify().finally(() => transporter.close());
}

/** The connections to one mail server. */
export class SmtpClient {
  readonly turns: MailTurns;
  private readonly transporter: Transporter;

  /** @param bulkMax how many of the connections bulk mails may use; default: half */
  constructor({ smtpUrl, requireTls, connections }: SmtpOptions, bulkMax?: number) {
    this.turns = new MailTurns(connections, bulkMax);
    this.transporter = nodemailer.createTransport({
      url: smtpUrl,
      pool: true,
      maxConnections: connections + 1,
      requireTLS: requireTls,
      // The time for connection and greeting together.
      connectionTimeout: greetingMs,
      dnsTimeout: dnsMs,
      greetingTimeout: greetingMs,
      socketTimeout: responseMs,
      // The content of a message must never read a file or request a URL.
      disableFileAccess: true,
      disableUrlAccess: true,
    });
  }

  /** Call it only during a turn. @throws an error of Nodemailer */
  async send(mail: SendMailOptions): Promise<void> {
    await this.transporter.sendMail(mail);
  }

  close(): void {
    this.transporter.close();
  }
}
