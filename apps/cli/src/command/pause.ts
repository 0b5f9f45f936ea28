import { setTimeout as delay } from 'node:timers/promises';
import { Failure } from '../failure.js';

/**
 * Waits between two requests, but not beyond an interruption.
 * @param stopped the message of the Failure after an interruption; absent: the next request reports it
 */
export async function pause(ms: number, stop: AbortSignal, stopped?: string): Promise<void> {
  await delay(ms, undefined, { signal: stop }).catch(() => {
    if (stopped !== undefined) throw new Failure('interrupted', stopped);
  });
}
