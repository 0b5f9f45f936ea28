import { findingsOf, type Finding, type View } from '@floodgate/contracts';
import { Failure } from '../failure.js';
import type { Gateway } from '../gateway/gateway.client.js';
import { examineBackup, type BackupTime } from './backup.js';
import { examineMailDomain, type MailDomainOptions } from './mail-domain.js';
import { examinePublicUrl } from './public-url.js';
import { examineServiceUrls } from './service-urls.js';

interface Options extends MailDomainOptions {
  lastBackup: BackupTime | undefined;
  onServer: boolean | undefined;
}

/** Runs all checks that move no money. @throws Failure if the caller may not run them, or is interrupted */
export async function examine(gateway: Gateway, options: Options, stop: AbortSignal): Promise<Finding[]> {
  const backup = examineBackup(options.lastBackup, Date.now());
  const inside = await gateway.call('examineInstallation').catch(unlessOutage);
  if (inside instanceof Failure) {
    const advice =
      'Check the URL, its certificate and the proxy, and that the gateway and promotion services are running. See docs/runbooks/service-down.md.';
    return [findingsOf('services').failed(`No other check could run: ${inside.message}.`, advice), backup];
  }
  const outside = await Promise.all([
    examinePublicUrl(inside, gateway, stop, options.onServer === true),
    examineServiceUrls(inside, stop),
    inside.senderDomain === null ? [] : examineMailDomain(inside.senderDomain, options),
    examineProviders(gateway, inside.providers),
  ]);
  if (stop.aborted) throw new Failure('interrupted', 'stopped');
  return [...inside.findings, ...outside.flat(), backup];
}

const payments = findingsOf('payments');

async function examineProviders(gateway: Gateway, providers: readonly string[] | null): Promise<Finding[]> {
  // The check `services` reports an order service that does not answer.
  if (providers === null) return [];
  if (providers.length === 0)
    return [payments.ok('No payment provider is set up, so buyers pay in your own shop or at a pickup.')];
  const checks = providers.map(async (provider) => {
    const check = await gateway.call('checkPaymentProvider', { path: { provider } }).catch(unlessOutage);
    if (!(check instanceof Failure)) return providerFindings(check);
    return [payments.failed(`${provider} could not be checked: ${check.message}.`, "Check the order service's log.")];
  });
  return (await Promise.all(checks)).flat();
}

/** A provider's own texts say what to change. */
function providerFindings({ provider, findings }: View.ProviderCheckView): Finding[] {
  const again = `Then run \`floodgate payments check ${provider}\`.`;
  return findings.map(({ check, result, text }) =>
    result === 'ok'
      ? payments.ok(`${provider}, ${check}: ${text}`)
      : payments[result](`${provider}, ${check}: ${text}`, again),
  );
}

/** An outage is a finding. A refused token or an interruption ends the command. */
function unlessOutage(error: unknown): Failure {
  if (error instanceof Failure && error.ending === 'unknown') return error;
  throw error;
}
