import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { decodeWords } from 'postal-mime';
import { SMTPServer } from 'smtp-server';
import type { SmtpRefusal } from './smtp-refusals.js';

const smtpError = (responseCode: number, text: string): Error => Object.assign(new Error(text), { responseCode });

/** The decoded subject of a raw email, up to its first colon. */
export const headingOf = (raw: string): string =>
  decodeWords(/^Subject: (.*)/m.exec(raw.replaceAll(/\r\n[ \t]/g, ' '))![1]!).split(':')[0]!;

/** A mail server for tests, on loopback. It accepts mail only from the user `floodgate` with the right password. */
export class MailServer {
  /** The envelope and the complete text of each received mail. */
  readonly mails: { to: string[]; from: string; text: string }[] = [];
  /** Whether the server answers every mail with "try later". */
  isBusy = false;
  /** The server confirms a mail only after this promise has resolved. The mail is in `mails` before that. */
  confirming: Promise<void> = Promise.resolve();
  /** How long the server waits before it confirms a mail. */
  delayMs = 0;
  /** The error that the server returns for a receiver, by mail address. */
  readonly answers = new Map<string, { code: number; text: string }>();
  /** How the server refuses all mails; null: it takes them. */
  refusal: SmtpRefusal | null = null;
  /** How often the server has sent such a refusal. */
  refusals = 0;
  /** The maximum send rate, enforced as by Amazon SES: a short burst passes, and further emails get a 454 after DATA. */
  perSecond = Infinity;
  /** How many emails have exceeded that rate. */
  throttled = 0;
  /** Called for each received mail. */
  onMail: (mail: MailServer['mails'][number]) => void = () => undefined;
  private rateUsedUntilMs = 0;
  private readonly server: SMTPServer;

  private constructor() {
    this.server = new SMTPServer({
      // The server's certificate is self-signed, so the client would refuse an encrypted connection.
      disabledCommands: ['STARTTLS'],
      allowInsecureAuth: true,
      disableReverseLookup: true,
      onConnect: (_session, done) => done(this.refusalAt('CONNECT')),
      onAuth: ({ username, password }, _session, done) => {
        const isKnown = username === 'floodgate' && password === 'the-password';
        done(this.refusalAt('AUTH') ?? (isKnown ? null : smtpError(535, 'no')), { user: username ?? '' });
      },
      onMailFrom: (_address, _session, done) => {
        // A connection that is already open has to end before its client meets these refusals.
        const at = this.refusal?.at;
        done(at === 'CONNECT' || at === 'AUTH' ? smtpError(421, 'closing') : this.refusalAt('MAIL FROM'));
      },
      onRcptTo: ({ address }, _session, done) => {
        const response = this.answers.get(address);
        done(response ? smtpError(response.code, response.text) : this.refusalAt('RCPT TO', address));
      },
      onData: (stream, session, done) => {
        const chunks: Buffer[] = [];
        stream
          .on('data', (chunk: Buffer) => chunks.push(chunk))
          .on('end', () => {
            const refusal = this.isBusy ? smtpError(451, 'busy') : (this.refusalAt('DATA') ?? this.throttle());
            if (refusal) return done(refusal);
            const { mailFrom, rcptTo } = session.envelope;
            this.mails.push({
              from: mailFrom === false ? '' : mailFrom.address,
              to: rcptTo.map(({ address }) => address),
              text: Buffer.concat(chunks).toString('utf8'),
            });
            this.onMail(this.mails.at(-1)!);
            void this.confirm(done);
          });
      },
    });
  }

  static async start(): Promise<MailServer> {
    const mail = new MailServer();
    mail.server.on('error', () => undefined);
    await new Promise<void>((resolve) => {
      mail.server.listen(0, '127.0.0.1', resolve);
    });
    return mail;
  }

  get url(): string {
    return `smtp://floodgate:the-password@127.0.0.1:${(this.server.server.address() as AddressInfo).port}`;
  }

  stop(): Promise<void> {
    return new Promise((resolve) => {
      this.server.close(resolve);
    });
  }

  private refusalAt(step: SmtpRefusal['at'], to = ''): Error | undefined {
    const { refusal } = this;
    if (refusal?.at !== step) return undefined;
    this.refusals++;
    return smtpError(Number(refusal.reply.slice(0, 3)), refusal.reply.slice(4).replace('{to}', to));
  }

  /** SES does not say how long a burst may be, so this allows only one second's worth. */
  private throttle(): Error | undefined {
    const nowMs = performance.now();
    if (this.rateUsedUntilMs - nowMs > Math.max(0, 1_000 - 1_000 / this.perSecond)) {
      this.throttled++;
      return smtpError(454, 'Throttling failure: Maximum sending rate exceeded');
    }
    this.rateUsedUntilMs = Math.max(this.rateUsedUntilMs, nowMs) + 1_000 / this.perSecond;
    return undefined;
  }

  private async confirm(done: () => void): Promise<void> {
    await this.confirming;
    if (this.delayMs > 0) await sleep(this.delayMs);
    done();
  }
}
