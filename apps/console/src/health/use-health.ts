import { useEffect } from 'preact/hooks';
import { call } from '../frame/api.js';
import { client, logins } from '../frame/login.js';
import { Shared, useShared } from '../parts/shared.js';
import { healthOf, type Health } from './health.js';

const everyMs = 2_000;
/** Long enough for a gateway that has to measure first, and whose token check is waiting for Postgres. */
const timeoutMs = 8_000;

const verdict = new Shared<Health | null>(null);
let readers = 0;
let polling = new AbortController();

/** The gateway's health verdict, or null until it arrives. All components share one poll. */
export function useHealth(): Health | null {
  useEffect(() => {
    if (++readers === 1) restart();
    return () => {
      if (--readers === 0) restart();
    };
  }, []);
  return useShared(verdict);
}

/** Forgets the verdict, which may have been meant for another account or have aged in a hidden tab. */
function restart(): void {
  polling.abort();
  polling = new AbortController();
  verdict.value = null;
  if (readers > 0 && document.visibilityState === 'visible') void poll(polling.signal);
}
logins.subscribe(restart);
document.addEventListener('visibilitychange', restart);

async function poll(signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const response = await call('getHealth', { query: {} }, { signal, timeoutMs });
    if (signal.aborted) return;
    verdict.value = healthOf(response, client.clock.now());
    await new Promise((resolve) => setTimeout(resolve, everyMs));
  }
}
