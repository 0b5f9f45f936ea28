import nodemailer, { type SendMailOptions, type Transporter } from 'nodemailer';
import type { Sender } from './smtp-message.js';

export interface SmtpOptions {
  /** `smtp://` or `smtps://`, with user and password. */
  smtpUrl: string;
  /** Whether to refuse a server without TLS. */
  requireTls: boolean;
  /** How many connections stay open to the server. Each sends one mail after another. Login codes may open one more. */
  connections: number;
}

export interface MailOptions extends SmtpOptions {
  from: Sender;
  /** The provider's limit at `smtpUrl`, or null if it is not configured. */
  perSecond: number | null;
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

/** The connections to one mail server. They open as needed, and emails wait in Nodemailer's pool for a free one. */
export class SmtpClient {
  private readonly shared: Transporter;
  /** A server may take minutes for an email, so logins have one connection that no other email can occupy. */
  private readonly reserved: Transporter;
  private readonly sending = { shared: 0, reserved: 0 };

  constructor(private readonly options: SmtpOptions) {
    this.shared = createPool(options);
    this.reserved = createPool({ ...options, connections: 1 });
  }

  /** @throws an error of Nodemailer */
  async send(mail: SendMailOptions, isLogin: boolean): Promise<void> {
    const { shared, reserved } = this.sending;
    const pool = isLogin && shared >= this.options.connections && reserved === 0 ? 'reserved' : 'shared';
    this.sending[pool]++;
    await this[pool].sendMail(mail).finally(() => this.sending[pool]--);
  }

  close(): void {
    this.shared.close();
    this.reserved.close();
  }
}

function createPool({ smtpUrl, requireTls, connections }: SmtpOptions): Transporter {
  return nodemailer.createTransport({
    url: smtpUrl,
    pool: true,
    maxConnections: connections,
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
