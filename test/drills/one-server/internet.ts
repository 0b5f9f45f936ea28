import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';

import PostalMime from 'postal-mime';
import { SMTPServer } from 'smtp-server';

import { FakeStripe } from '../../support/payments/fake-stripe.js';
import { TlsFront } from '../../support/servers/tls-front.js';

export interface Mail {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
}

const random = (): string => randomBytes(20).toString('hex');

/** A mail server that demands STARTTLS and a login, and Stripe with a live key. */
export class Internet {
  static readonly hosts = { mail: 'mail.test', stripe: 'stripe.test' } as const;
  /** Both have characters that must be encoded in a URL. */
  readonly mailUser = 'sales@shop.example';
  readonly secrets = {
    MAIL_PASSWORD: `#$ "@:/%${random()}`,
    STRIPE_SECRET_KEY: `sk_live_${random()}`,
    STRIPE_WEBHOOK_SECRET: `whsec_${random()}`,
  };
  readonly stripe = new FakeStripe();
  /** The newest first. */
  readonly mails: Mail[] = [];
  /** Self-signed, for both hosts. */
  readonly certificate: { key: Buffer; cert: Buffer };
  private smtp: SMTPServer | undefined;
  private front: TlsFront | undefined;

  constructor(folder: string) {
    const key = path.join(folder, 'internet.key');
    const cert = path.join(folder, 'internet.crt');
    const names = Object.values(Internet.hosts).map((host) => `DNS:${host}`);
    const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=internet';
    const files = ['-addext', `subjectAltName=${names.join(',')}`, '-keyout', key, '-out', cert];
    execFileSync('openssl', [...request.split(' '), ...files], { stdio: 'pipe' });
    this.certificate = { key: readFileSync(key), cert: readFileSync(cert) };
  }

  async start(address: string): Promise<void> {
    this.stripe.keys = [this.secrets.STRIPE_SECRET_KEY];
    this.front = new TlsFront(new URL(await this.stripe.start()), this.certificate);
    await this.front.start({ host: address, port: 443 });
    this.smtp = new SMTPServer({
      ...this.certificate,
      disableReverseLookup: true,
      closeTimeout: 1,
      onAuth: ({ username, password }, _session, done) =>
        username === this.mailUser && password === this.secrets.MAIL_PASSWORD
          ? done(null, { user: username })
          : done(new Error('wrong login')),
      onData: (stream, { envelope }, done) => void this.receive(stream, envelope.rcptTo[0]!.address, done),
    });
    // A container that stops breaks its connections.
    this.smtp.on('error', () => undefined);
    await once(this.smtp.listen(587, address), 'listening');
  }

  mailsTo(address: string): Mail[] {
    return this.mails.filter(({ to }) => to === address);
  }

  async stop(): Promise<void> {
    this.front?.stop();
    this.smtp?.close();
    await this.stripe.stop();
  }

  private async receive(stream: Readable, to: string, done: () => void): Promise<void> {
    const { subject = '', text = '' } = await PostalMime.parse(await buffer(stream));
    this.mails.unshift({ to, subject, text });
    done();
  }
}
