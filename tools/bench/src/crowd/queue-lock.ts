import type { FloodgateSubject } from '../subjects/floodgate-subject.js';

export const underLock = "µs under the queue's lock per entry";

/** For how long the order service has held the locks of queues. 0 until the first was locked. */
export async function readLockedUs({ run }: FloodgateSubject): Promise<number> {
  const { internalUrl } = run.services.find(({ name }) => name === 'order')!;
  const metrics = await (await fetch(new URL('/metrics', internalUrl))).text();
  return 1e6 * Number(/^floodgate_waiting_line_locked_seconds_total\S* (\S+)/m.exec(metrics)?.[1] ?? 0);
}
