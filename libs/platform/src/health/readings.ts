import { errorText } from '../errors.js';
import { createLogger } from '../telemetry/logger.js';

/** Shorter than the time between a gateway's requests, so a single gateway always gets a new reading. */
const sharedMs = 1_500;
const log = createLogger('health');

/** Lets all gateways that ask at about the same time share one reading, so that more gateways cost the servers nothing. */
export class SharedReading<T> {
  private last: { atMs: number; reading: Promise<T> } | undefined;

  get(read: () => Promise<T>): Promise<T> {
    const atMs = performance.now();
    if (!this.last || atMs - this.last.atMs >= sharedMs) this.last = { atMs, reading: read() };
    return this.last.reading;
  }
}

/** Null if the measurement fails or hangs. The default limit leaves time to respond before the gateway gives up. */
export function measured<T>(measurement: Promise<T>, withinMs = 2_000): Promise<T | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(null), withinMs);
    void measurement
      .catch((error: unknown) => {
        log.debug(errorText(error));
        return null;
      })
      .then(resolve)
      .finally(() => clearTimeout(timer));
  });
}

/** Why a probe has failed, or null if it has passed. */
export async function failureOf(probe: Promise<unknown>): Promise<string | null> {
  const ending = probe.then(
    () => ({ error: null }),
    (error: unknown) => ({ error: (error instanceof Error && error.message) || errorText(error) }),
  );
  return ((await measured(ending)) ?? { error: 'no response within two seconds' }).error;
}
