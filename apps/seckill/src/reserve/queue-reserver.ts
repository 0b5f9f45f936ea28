import { setTimeout as wait } from 'node:timers/promises';
import { accountOfHolder, unpackItems, type AttemptResult, type ResponseOf } from '@floodgate/contracts';
import { createLogger, errorText, RequestClient, RequestError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { RedisClock } from '../fence/redis-clock.js';
import { attemptsDecided } from '../metrics.js';
import type { LaneResult, ReserveAttempt } from '../stock/stock.store.js';
import type { ReserveBatch } from './lane-reserver.js';
import { SaleReserver } from './sale-reserver.js';

/** The queue can grant a returned unit before its sync has reached Redis. Together, these pauses are longer than a sync takes. */
const retryPausesMs = [50, 150, 400];

type Decision = ResponseOf<'reserve-in-queue'>['results'][number];

/** Reserves units, and asks the sale's queue first if the lane says that there is one. */
@Injectable()
export class QueueReserver {
  private readonly logger = createLogger('queue-reserver');

  constructor(
    private readonly sale: SaleReserver,
    private readonly client: RequestClient,
    private readonly clock: RedisClock,
  ) {}

  /** As {@link SaleReserver.reserve}, but no result is `queued`. */
  async reserve(batch: ReserveBatch): Promise<AttemptResult[]> {
    const results: (LaneResult | Decision)[] = await this.sale.reserve(batch);
    if (results.some(({ word }) => word === 'queued')) {
      await redecide(
        batch,
        results,
        (word) => word === 'queued',
        (queued) => this.askQueue(queued),
      );
      await redecide(
        batch,
        results,
        (word) => word === 'granted',
        (granted) => this.reserveForDirectBuyers(granted),
      );
    }
    countWords(results);
    return results as AttemptResult[];
  }

  private async askQueue({ saleId, deadlineAtMs, attempts }: ReserveBatch): Promise<Decision[]> {
    const timeoutMs = deadlineAtMs - this.clock.now();
    if (timeoutMs <= 0) return attempts.map(() => ({ word: 'unavailable' }));
    const candidates = attempts.map(({ rid, accountId, ipHash, items, maxTotal, gate }) => ({
      rid,
      accountId: accountOfHolder(accountId),
      ipHash,
      items: unpackItems(items),
      maxTotal,
      isReadmitted: gate === 'readmitted',
    }));
    try {
      return (await this.client.request('reserve-in-queue', { saleId, attempts: candidates }, { timeoutMs })).results;
    } catch (error) {
      this.logger.warn({ saleId }, errorText(error));
      const word =
        error instanceof RequestError && error.outcome === 'not-executed' ? 'unavailable' : 'outcome-unknown';
      return attempts.map(() => ({ word }));
    }
  }

  /** Never refuses: the dispatcher sends a grant again until it has become an order, so a refusal might turn out to be false. */
  private async reserveForDirectBuyers(granted: ReserveBatch): Promise<LaneResult[]> {
    const batch = { ...granted, attempts: granted.attempts.map(withGrant) };
    const results = await this.sale.reserve(batch);
    for (const pauseMs of retryPausesMs) {
      if (results.every(({ word }) => isReserved(word)) || this.clock.now() + pauseMs >= batch.deadlineAtMs) break;
      await wait(pauseMs);
      await redecide(
        batch,
        results,
        (word) => !isReserved(word),
        (refused) => this.sale.reserve(refused),
      );
    }
    return results.map((result) => (isReserved(result.word) ? result : { word: 'outcome-unknown' }));
  }
}

const isReserved = (word: LaneResult['word']): boolean => word === 'reserved' || word === 'replayed';

const withGrant = (attempt: ReserveAttempt): ReserveAttempt => ({
  ...attempt,
  gate: attempt.gate === 'readmitted' ? 'granted-readmitted' : 'granted',
});

/** Replaces the results that match with what `decide` returns for their attempts. */
async function redecide<Result extends { word: string }>(
  batch: ReserveBatch,
  results: Result[],
  matches: (word: Result['word']) => boolean,
  decide: (matching: ReserveBatch) => Promise<Result[]>,
): Promise<void> {
  const indexes = [...results.keys()].filter((at) => matches(results[at]!.word));
  if (indexes.length === 0) return;
  const decided = await decide({ ...batch, attempts: indexes.map((at) => batch.attempts[at]!) });
  for (const [index, at] of indexes.entries()) results[at] = decided[index]!;
}

/** Counts the results. Each word is added only once per request, because adding to a metric with labels is slow. */
function countWords(results: readonly { word: string }[]): void {
  const tally = new Map<string, number>();
  for (const { word } of results) tally.set(word, (tally.get(word) ?? 0) + 1);
  for (const [word, times] of tally) attemptsDecided.inc({ word }, times);
}
