import { findingsOf, type Finding, type View } from '@floodgate/contracts';
import { isLoopback } from '../gateway/connection.js';
import type { Gateway } from '../gateway/gateway.client.js';
import { examineCache } from './cache.js';
import { examineClientAddress } from './client-address.js';
import { baseUrl, probeUrl, readProbe, type ProbeResponse } from './read-probe.js';
import { examineMerchantUpload, examineUpload } from './uploads.js';

const address = findingsOf('public-url');
const certificate = findingsOf('certificate');
const dayMs = 86_400_000;

/** Calls the shop as a buyer's browser does. The token goes there only after the probe has shown that it is this installation. */
export async function examinePublicUrl(
  { publicUrl, probeTicket: ticket, hasConsoleHost, merchantHost }: View.Schema<'Examination'>,
  gateway: Gateway,
  stop: AbortSignal,
  isOnServer: boolean,
): Promise<Finding[]> {
  if (publicUrl === null)
    return [
      address.failed('PUBLIC_URL is not set.', "Set it to the shop's address, such as https://shop.example.com."),
    ];
  const url = baseUrl(publicUrl);
  const response = await readProbe(probeUrl(publicUrl, ticket), stop).catch((error: NodeJS.ErrnoException) => error);
  if ('message' in response) return [connectionFinding(url, response)];
  const { probe, status, localAddress } = response;
  const tls = examineCertificate(url, response.certificate, Date.now());
  if (!probe) {
    const text = `${url.href} does not lead to this installation: it answers with status ${status}.`;
    return [address.failed(text, 'Correct PUBLIC_URL, or let the proxy forward all its paths to the gateway.'), tls];
  }
  // Over plain HTTP, others could read the token.
  const isForStaff = !hasConsoleHost && tls.result !== 'failed';
  return [
    address.ok(`${url.href} leads to this installation.`),
    tls,
    // The gateway has no TLS of its own.
    examineClientAddress(probe, { localAddress, hasProxy: url.protocol === 'https:', isOnServer }),
    examineStream(response),
    await examineCache(url, stop),
    await examineUpload(isForStaff ? gateway.at(url) : gateway),
    ...(merchantHost === null ? [] : [await examineMerchantUpload(url, merchantHost, stop)]),
  ];
}

function connectionFinding({ host }: URL, { code = '', message }: NodeJS.ErrnoException): Finding {
  if (code === 'CERT_HAS_EXPIRED')
    return certificate.failed(
      `The certificate of ${host} has expired.`,
      'Renew it: see docs/runbooks/certificate-expires.md.',
    );
  if (/CERT|UNABLE_TO_VERIFY/.test(code))
    return certificate.failed(
      `Browsers refuse the certificate of ${host} (${code}).`,
      'Give the proxy a certificate for this name from a public authority, with its whole chain.',
    );
  return address.failed(
    `${host} cannot be reached from here (${code === 'ABORT_ERR' ? 'no answer in time' : code || message}).`,
    'Check PUBLIC_URL, the DNS record of its name, the firewall and the proxy.',
  );
}

export function examineCertificate(url: URL, valid: ProbeResponse['certificate'], nowMs: number): Finding {
  if (!valid) {
    const found = isLoopback(url.hostname) ? certificate.warning : certificate.failed;
    return found('PUBLIC_URL has no TLS, so others can read logins.', 'Put a proxy with TLS in front, and use https.');
  }
  const text = `The certificate is valid until ${new Date(valid.untilMs).toISOString()}.`;
  // Automatic renewal comes when a third of the time is left, and some certificates live only for days.
  const isLate = valid.untilMs - nowMs < Math.min(14 * dayMs, (valid.untilMs - valid.fromMs) / 5);
  return isLate
    ? certificate.warning(text, 'Renew it now: see docs/runbooks/certificate-expires.md.')
    : certificate.ok(text);
}

function examineStream({ isBuffered }: ProbeResponse): Finding {
  const { ok, failed } = findingsOf('streams');
  return isBuffered
    ? failed(
        'A proxy holds event streams back, so buyers and the console see changes late.',
        'Turn off buffering and compression for answers of the type text/event-stream.',
      )
    : ok('Events pass the proxy at once.');
}
