import { setTimeout as wait } from 'node:timers/promises';
import type { AuditView, LaneRecord, QueueName } from '@floodgate/contracts';
import { InfrastructureError, isoTime, QueueInspector } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { ArchiveStore, type LastReading } from '../archive/archive.store.js';
import { compare, type Comparison, type Records } from './compare.js';
import { PaymentBook } from '../../payment/payment.book.js';
import { PostgresRecordsStore } from './postgres-records.store.js';
import { RedisRecordsClient, type RedisLane } from './redis-records.client.js';

const findingsMax = 50;
/**
 * The highest number of readings, and the pause between them. If two successive readings agree on the differences, no
 * further one follows.
 */
const readingsMax = 4;
const pauseMs = 250;

/** All records of a sale, read once, with their comparison. */
export interface Reading {
  records: Records;
  result: Comparison;
}

/** `stable`: two readings agreed on the differences. */
export interface Inspection extends Reading {
  stable: boolean;
}

/**
 * Decides from its records whether a sale is correct. The records cannot be read at one moment, so they are read in the
 * direction of the data flow (relay, place-order queue, Postgres, sync-stock queue, Redis): data that moves meanwhile
 * is counted as in progress, or found at a later place. A difference between Redis and Postgres counts only if the next
 * reading shows it too. Of an archived sale only Postgres and the provider are read: Redis no longer has it.
 */
@Injectable()
export class AuditSale {
  constructor(
    private readonly postgres: PostgresRecordsStore,
    private readonly redis: RedisRecordsClient,
    private readonly book: PaymentBook,
    private readonly queues: QueueInspector,
    private readonly archives: ArchiveStore,
  ) {}

  /** Null: no such sale. */
  async audit(saleId: string): Promise<AuditView | null> {
    const inspected = await this.inspect(saleId);
    return inspected && view(saleId, inspected);
  }

  /**
   * The comparison behind the verdict. Null: no such sale. @param withBook also reads the provider's records; they are
   * large and remote, so the periodic check leaves them out
   */
  async inspect(saleId: string, withBook = true): Promise<Inspection | null> {
    let before: string | undefined;
    for (let readings = 1; ; readings++) {
      const reading = await this.once(saleId, withBook);
      if (!reading) return null;
      const { records, result } = reading;
      const differences = result.differences.map(({ text }) => text).join('\n');
      const stable = differences === '' || differences === before;
      if (stable || result.settling > 0 || readings === readingsMax) return { records, result, stable };
      before = differences;
      await wait(pauseMs);
    }
  }

  /** Reads and compares the records once. Data in transit looks like a difference. Null: no such sale. */
  async once(saleId: string, withBook: boolean): Promise<Reading | null> {
    const last = await this.archives.find(saleId);
    const records = await (last ? this.readArchived(saleId, withBook, last) : this.readLive(saleId, withBook));
    return records && { records, result: compare(records) };
  }

  /** Is data of the sale in transit, or is that unknown? Needs only a few requests, whatever the size of the sale. */
  async isSettling(saleId: string): Promise<boolean> {
    const lanes = await this.counters(saleId, await this.postgres.lanes(saleId));
    if (lanes.some((lane) => lane === 'unreachable' || lane.relayLength > 0)) return true;
    return (await this.messages('order.place-order', 'order.book-take-back', 'seckill.sync-stock')) !== 0;
  }

  private async readArchived(saleId: string, withBook: boolean, redis: LastReading): Promise<Records | null> {
    const postgres = await this.postgres.read(saleId);
    const book = withBook ? await this.book.payments(saleId) : 'unreachable';
    return postgres && { postgres, book, relay: 0, messages: 0, redis };
  }

  private async readLive(saleId: string, withBook: boolean): Promise<Records | null> {
    const lanes = await this.postgres.lanes(saleId);
    const early = await this.counters(saleId, lanes);
    const unjudged = await this.messages('order.place-order', 'order.book-take-back');
    const postgres = await this.postgres.read(saleId);
    if (!postgres) return null;
    const book = withBook ? await this.book.payments(saleId) : 'unreachable';
    const unsynced = await this.messages('seckill.sync-stock');
    const redis = await Promise.all(lanes.map((lane) => this.redis.whole(saleId, lane)));
    return {
      postgres,
      book,
      relay: Math.max(0, ...early.map((lane) => (lane === 'unreachable' ? 0 : lane.relayLength))),
      messages: unjudged === 'unreachable' || unsynced === 'unreachable' ? 'unreachable' : unjudged + unsynced,
      redis: redis.includes('unreachable') ? 'unreachable' : (redis as RedisLane[]),
    };
  }

  private counters(saleId: string, lanes: readonly number[]): Promise<(LaneRecord | 'unreachable')[]> {
    return Promise.all(lanes.map((lane) => this.redis.lane(saleId, lane)));
  }

  private async messages(...names: QueueName[]): Promise<number | 'unreachable'> {
    try {
      const depths = Object.values(await this.queues.queueDepths(names));
      return depths.reduce((sum, { ready, unsettled }) => sum + ready + unsettled, 0);
    } catch (error) {
      if (error instanceof InfrastructureError) return 'unreachable';
      throw error;
    }
  }
}

function view(saleId: string, { records, result, stable }: Inspection): AuditView {
  const { items, oversold, duplicated, unexplained, faults, differences } = result;
  // Differences that changed with each reading are data in transit that no counter shows.
  const settling = result.settling + (stable ? 0 : differences.length);
  const readable =
    records.redis !== 'unreachable' && records.book !== 'unreachable' && records.messages !== 'unreachable';
  const lost = settling > 0 ? 0 : result.lost;
  const wrong = oversold + lost + duplicated + unexplained + faults.length + differences.length > 0;
  const { postgres, book } = records;
  const payments =
    book === 'unreachable'
      ? postgres.payments
      : {
          captured: book.filter((payment) => payment.captured > 0).length,
          refunded: book.filter(({ captured, refunded }) => captured > 0 && refunded === captured).length,
        };
  return {
    verdict: settling > 0 || !readable ? 'unknown' : wrong ? 'broken' : 'clean',
    saleId,
    asOf: isoTime(postgres.asOf.getTime()),
    settling,
    oversold,
    lost,
    duplicated,
    unexplained,
    redisEqualsPostgres: records.redis !== 'unreachable' && differences.length === 0,
    items,
    payments,
    findings: [...faults, ...differences.map(({ text }) => text), ...result.open].slice(0, findingsMax),
  };
}
