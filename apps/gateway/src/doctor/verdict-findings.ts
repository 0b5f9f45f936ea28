import { findingsOf, healthCauses, type Finding, type Health } from '@floodgate/contracts';

const services = findingsOf('services');

/**
 * Combines the services' own findings with the health verdict, which knows what is broken right now.
 * @param skipped the services that did not return their findings
 */
export function withVerdict(
  findings: readonly Finding[],
  skipped: readonly string[],
  health: Health | null,
): Finding[] {
  const causes = (health?.causes ?? []).map(({ code, state, text, error, runbook }) =>
    findingsOf(healthCauses[code].check)[state === 'down' ? 'failed' : 'warning'](
      error ? `${text} Most common error: ${error}` : text,
      `See ${runbook}.`,
    ),
  );
  const contradicted = new Set(causes.map(({ check }) => check));
  const rest = [servicesFinding(skipped, health), ...findings];
  return [...causes, ...rest.filter(({ check, result }) => result !== 'ok' || !contradicted.has(check))];
}

function servicesFinding(skipped: readonly string[], health: Health | null): Finding {
  const isExplained = health?.causes?.some(({ state }) => state === 'down') ?? false;
  if (skipped.length > 0)
    return isExplained
      ? services.warning(`The checks of these services were skipped: ${skipped.join(', ')}.`, 'Fix the failures first.')
      : services.failed(
          `These services are not responding, so their checks were skipped: ${skipped.join(', ')}.`,
          'Check their logs. If none is responding, check RabbitMQ first. See docs/runbooks/service-down.md.',
        );
  const unknown = health?.stages?.filter(({ state }) => state === 'unknown').map(({ name }) => name) ?? ['all'];
  if (unknown.length === 0 || isExplained) return services.ok('All services are responding.');
  return services.warning(
    `All services are responding, but the health of these stages is unknown: ${unknown.join(', ')}.`,
    'This is normal during an update or just after a start. Run `floodgate health` in a minute.',
  );
}
