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
    const text = `${url.href} does not point to this installation (status ${status}).`;
    return [
      address.failed(text, 'Correct PUBLIC_URL, or configure the proxy to forward all paths to the gateway.'),
      tls,
    ];
  }
  // Over plain HTTP, others could read the token.
  const isForStaff = !hasConsoleHost && tls.result !== 'failed';
  return [
    address.ok(`${url.href} points to this installation.`),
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
      `The certificate for ${host} has expired.`,
      'Renew it: see docs/runbooks/certificates.md.',
    );
  if (/CERT|UNABLE_TO_VERIFY/.test(code))
    return certificate.failed(
      `Browsers will reject the certificate for ${host} (${code}).`,
      'Install a publicly trusted certificate for this hostname on the proxy, including the full chain.',
    );
  return address.failed(
    `${host} cannot be reached from here (${code === 'ABORT_ERR' ? 'timed out' : code || message}).`,
    'Check PUBLIC_URL, its DNS record, the firewall and the proxy.',
  );
}

export function examineCertificate(url: URL, valid: ProbeResponse['certificate'], nowMs: number): Finding {
  if (!valid) {
    const found = isLoopback(url.hostname) ? certificate.warning : certificate.failed;
    return found(
      'PUBLIC_URL does not use TLS, so logins can be intercepted.',
      'Put a TLS proxy in front of the gateway and use https.',
    );
  }
  const text = `The certificate is valid until ${new Date(valid.untilMs).toISOString()}.`;
  // Automatic renewal comes when a third of the time is left, and some certificates live only for days.
  const isLate = valid.untilMs - nowMs < Math.min(14 * dayMs, (valid.untilMs - valid.fromMs) / 5);
  return isLate ? certificate.warning(text, 'Renew it now: see docs/runbooks/certificates.md.') : certificate.ok(text);
}

function examineStream({ isBuffered }: ProbeResponse): Finding {
  const { ok, failed } = findingsOf('streams');
  return isBuffered
    ? failed(
        'A proxy is buffering event streams, which delays updates for buyers and the console.',
        'Turn off buffering and compression for text/event-stream responses.',
      )
    : ok('Event streams are not buffered.');
}
