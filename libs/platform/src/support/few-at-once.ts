import { Readable } from 'node:stream';

/**
 * Like `Promise.all(items.map(work))`, with at most four calls in flight. Calls that all start together wait for each other while their
 * timeouts run, so the last ones fail on a busy machine.
 */
export function fewAtOnce<T, R>(items: readonly T[], work: (item: T, index: number) => Promise<R>): Promise<R[]> {
  return Readable.from(items.entries())
    .map(([index, item]: [number, T]) => work(item, index), { concurrency: 4 })
    .toArray();
}
