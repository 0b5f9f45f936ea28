import { Injectable } from '@nestjs/common';
import type { Attempt, AttemptResult } from '@floodgate/contracts';
import {
  aside,
  Batcher,
  createLogger,
  currentSpan,
  currentWork,
  errorText,
  RequestClient,
  RequestError,
} from '@floodgate/platform';
import QuickLRU from 'quick-lru';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { attemptsWaiting, reserveSeconds } from '../metrics.js';

/** Limits per lane, measured to cost the least CPU. */
export const batching = {
  batchesInFlightMax: 2,
  /**
   * Shortest time between two batches, unless {@link attemptsPerEarlyBatch} attempts wait. Most of a batch's cost does
   * not depend on its length. At 1,000 orders per second, this interval saves about 30% of the CPU time. 20 ms would save
   * another 15%, but raise the median response time from 9 to 16 ms.
   */
  paceMs: 8,
  /** The same on a busy machine, where a batch takes long. */
  paceSlowMs: 40,
  attemptsPerEarlyBatch: 128,
  attemptsPerBatchMax: 256,
  /** More than a lane decides in 0.1 s. Further attempts would only wait to be refused. */
  attemptsWaitingMax: 4_096,
  /**
   * Time since the request's arrival. Attempts not sent by then are refused: the contract promises a response within a
   * second.
   */
  waitingMaxMs: 900,
  /** Redis ignores a batch after this, so that an attempt that was given up is never admitted later. */
  deadlineMs: 2_000,
  /** A little more than the deadline, so that the response has time to arrive. */
  responseTimeoutMs: 2_500,
} as const;

/** More than the lanes that are busy at once. The attempts of a forgotten lane still get their results. */
const lanesMax = 1_000;
const logger = createLogger('seckill-client');

/** An attempt, with the ID and arrival time of its HTTP request. */
interface Sent {
  attempt: Attempt;
  requestId: string | undefined;
  sinceMs: number;
}

/** Sends reservation attempts to seckill: the first of a lane at once, later ones in batches. */
@Injectable()
export class SeckillClient {
  private readonly lanes = new QuickLRU<string, Batcher<Sent, AttemptResult>>({ maxSize: lanesMax });
  /** The round-trip time of the last batch. */
  private tookMs = 0;

  constructor(
    private readonly client: RequestClient,
    private readonly clock: PlatformClock,
  ) {
    attemptsWaiting.read = () => [[{}, this.waitingCount]];
  }

  /** Attempts that are not sent yet. */
  get waitingCount(): number {
    return [...this.lanes.values()].reduce((sum, batcher) => sum + batcher.waitingCount, 0);
  }

  /**
   * Never rejects. Without a response the result is `outcome-unknown` if the attempt may have been carried out,
   * otherwise `unavailable` or `overloaded`.
   * @param waitedMs time that the request has already waited in this gateway
   */
  reserve(saleId: string, lane: number, attempt: Attempt, waitedMs = 0): Promise<AttemptResult> {
    const batcher = this.batcherOf(saleId, lane);
    if (batcher.waitingCount >= batching.attemptsWaitingMax) return Promise.resolve({ word: 'overloaded' });
    // Sending never rejects, so the attempt has waited too long: seckill is slow or does not answer.
    return batcher
      .request({ attempt, requestId: currentWork()?.requestId, sinceMs: performance.now() - waitedMs }, waitedMs)
      .catch(() => ({ word: 'overloaded' }));
  }

  private batcherOf(saleId: string, lane: number): Batcher<Sent, AttemptResult> {
    const key = `${saleId}:${lane}`;
    let batcher = this.lanes.get(key);
    if (!batcher) {
      batcher = new Batcher((batch) => this.send(saleId, lane, batch), {
        sizeMax: batching.attemptsPerBatchMax,
        sizeEarly: batching.attemptsPerEarlyBatch,
        batchesInFlightMax: batching.batchesInFlightMax,
        waitMaxMs: batching.waitingMaxMs,
        gathers: true,
        name: 'vector of attempts',
        paceMs: () => this.paceMs,
      });
      this.lanes.set(key, batcher);
    }
    return batcher;
  }

  /** A batch that takes long shows that the machine is busy. Fewer and larger batches then need less of its CPU. */
  private get paceMs(): number {
    return Math.min(batching.paceSlowMs, Math.max(batching.paceMs, this.tookMs));
  }

  /** Never rejects, because the batcher would send the attempts of a failed batch again. */
  private async send(saleId: string, lane: number, batch: readonly Sent[]): Promise<readonly AttemptResult[]> {
    currentSpan()?.set({ 'floodgate.attempts': batch.length });
    const results = await this.request(saleId, lane, batch);
    // One sample per batch is enough: the oldest attempt's time.
    reserveSeconds.observe((performance.now() - batch[0]!.sinceMs) / 1_000);
    logUnknown(batch, results);
    return results;
  }

  private async request(saleId: string, lane: number, batch: readonly Sent[]): Promise<readonly AttemptResult[]> {
    const nowMs = this.clock.nowMs();
    if (nowMs === null) return batch.map(() => ({ word: 'unavailable' }));
    try {
      const sentAtMs = performance.now();
      const { results } = await this.client.request(
        'reserve',
        { saleId, lane, deadlineAtMs: nowMs + batching.deadlineMs, attempts: batch.map(({ attempt }) => attempt) },
        { timeoutMs: batching.responseTimeoutMs },
      );
      this.tookMs = performance.now() - sentAtMs;
      // Results come in the order of the attempts. If their number differs, none can be assigned.
      return results.length === batch.length ? results : batch.map(() => ({ word: 'outcome-unknown' }));
    } catch (error) {
      if (!(error instanceof RequestError)) logger.error(errorText(error));
      const result: AttemptResult = { word: wordOf(error) };
      return batch.map(() => result);
    }
  }
}

/** Logs which reservation each request may have made: a batch does not carry the requests' ids. */
function logUnknown(batch: readonly Sent[], results: readonly AttemptResult[]): void {
  const attempts = batch
    .filter((_, index) => results[index]?.word === 'outcome-unknown')
    .map(({ attempt: { rid }, requestId }) => ({ rid, requestId }));
  if (attempts.length > 0) aside(() => logger.warn({ attempts }, 'the outcome is unknown'));
}

/** The result of all attempts of a batch that got no response. */
function wordOf(error: unknown): AttemptResult['word'] {
  if (!(error instanceof RequestError) || error.outcome === 'unknown') return 'outcome-unknown';
  return error.code === 'OVERLOADED' ? 'overloaded' : 'unavailable';
}
