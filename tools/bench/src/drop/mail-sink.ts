import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import path from 'node:path';

export interface MailSink {
  /** For the notification service. */
  readonly settings: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}

/** A common quota at Amazon SES. */
const mailsPerSecond = 14;

/** A mail server that discards everything. It offers STARTTLS, which production settings require. */
export async function startMailSink(folder: string): Promise<MailSink> {
  const keyFile = path.join(folder, 'smtp.key');
  const certificateFile = path.join(folder, 'smtp.crt');
  const request =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bench -addext subjectAltName=IP:127.0.0.1';
  execFileSync('openssl', [...request.split(' '), '-keyout', keyFile, '-out', certificateFile], { stdio: 'pipe' });
  const { SMTPServer } = await import('smtp-server');
  const smtp = new SMTPServer({
    key: readFileSync(keyFile),
    cert: readFileSync(certificateFile),
    disabledCommands: ['AUTH'],
    disableReverseLookup: true,
    closeTimeout: 1,
    onData: (stream, _session, done) => void stream.on('end', () => done()).resume(),
  });
  smtp.on('error', () => undefined); // A service that stops breaks its connections.
  await once(smtp.listen(0, '127.0.0.1'), 'listening');
  return {
    settings: {
      SMTP_URL: `smtp://127.0.0.1:${(smtp.server.address() as AddressInfo).port}`,
      NODE_EXTRA_CA_CERTS: certificateFile,
      MAIL_FROM: 'shop@example.com',
      BUYER_MAIL: '{accountId}@example.com',
      MAILS_PER_SECOND: String(mailsPerSecond),
    },
    stop: () => new Promise((resolve) => smtp.close(resolve)),
  };
}
