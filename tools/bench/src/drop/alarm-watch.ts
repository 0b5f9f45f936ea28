import { setTimeout as pause } from 'node:timers/promises';

import type { Health } from '@floodgate/contracts';
import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';

/** More often than the verdict changes, so that no alarm is missed. */
const everyMs = 1_500;

/**
 * Reads the gateway's health verdict until `signal` aborts, as an open console or Prometheus does.
 * @returns how many readings showed each alarm, such as `pay degraded` or a cause's code
 */
export async function watchAlarms({ services }: RunFile, signal: AbortSignal): Promise<Record<string, number>> {
  const url = new URL('/health', services.find(({ name }) => name === 'gateway')!.internalUrl);
  const readings: Record<string, number> = {};
  while (!signal.aborted) {
    const alarms = await readAlarms(url).catch(() => ['no verdict']);
    for (const alarm of alarms) readings[alarm] = (readings[alarm] ?? 0) + 1;
    await pause(everyMs);
  }
  return readings;
}

async function readAlarms(url: URL): Promise<string[]> {
  const response = await fetch(url, { signal: AbortSignal.timeout(30_000) });
  const { buyers, causes = [] } = (await response.json()) as Health;
  const answers = Object.entries(buyers).flatMap(([step, state]) => (state === 'ok' ? [] : `${step} ${state}`));
  return [...answers, ...causes.map(({ code }) => code)];
}
