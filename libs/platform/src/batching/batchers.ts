import QuickLRU from 'quick-lru';
import { Batcher, type BatcherOptions } from './batcher.js';

/** More than the sales or lanes that are busy at the same time. A batcher that is forgotten still answers the questions that it has. */
const batchersMax = 1_000;

/** A {@link Batcher} for each key, such as a sale and a lane. */
export class Batchers<Key extends readonly (string | number)[], A, R> {
  private readonly all = new QuickLRU<string, Batcher<A, R>>({ maxSize: batchersMax });

  constructor(
    private readonly run: (key: Key, requests: A[]) => Promise<readonly R[]>,
    private readonly options: BatcherOptions,
  ) {}

  /** Questions with this key that are not sent yet. */
  waitingCount(key: Key): number {
    return this.all.peek(key.join('/'))?.waitingCount ?? 0;
  }

  request(key: Key, request: A): Promise<R> {
    const name = key.join('/');
    let batcher = this.all.get(name);
    if (!batcher) this.all.set(name, (batcher = new Batcher((requests) => this.run(key, requests), this.options)));
    return batcher.request(request);
  }
}

/** The key of batches for one lane of a sale. */
export type LaneKey = readonly [saleId: string, lane: number];
