import { findingsOf, type Finding, type View } from '@floodgate/contracts';
import { baseUrl, probeUrl, readProbe } from './read-probe.js';

const { ok, failed } = findingsOf('public-url');

const uses = [
  ['order', 'payment webhooks'],
  ['notification', 'links in emails'],
] as const;

/** Each service has its own `PUBLIC_URL`. It may differ from the gateway's, as long as it leads to the same installation. */
export async function examineServiceUrls(
  { publicUrl, serviceUrls, probeTicket }: View.Schema<'Examination'>,
  stop: AbortSignal,
): Promise<Finding[]> {
  const findings = uses.map(async ([service, use]) => {
    const url = serviceUrls?.[service];
    if (!url || (publicUrl && baseUrl(url).href === baseUrl(publicUrl).href)) return [];
    const problem = await readProbe(probeUrl(url, probeTicket), stop).then(
      ({ probe, status }) => (probe ? null : `does not point to this installation (status ${status})`),
      ({ code, message }: NodeJS.ErrnoException) => `cannot be reached from here (${code ?? message})`,
    );
    const subject = `The ${service} service uses ${url} for ${use}`;
    return problem
      ? [failed(`${subject}, but it ${problem}.`, `Set the ${service} service's PUBLIC_URL to the shop's address.`)]
      : [ok(`${subject}, and it points to this installation.`)];
  });
  return (await Promise.all(findings)).flat();
}
