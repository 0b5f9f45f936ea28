import { setTimeout as wait } from 'node:timers/promises';
import type { AuditView, LaneRecord } from '@floodgate/contracts';
import { Database, isoTime } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { ProviderStatement } from '../../payment/provider/provider-statement.js';
import { ArchiveStore, type LastReading } from './archive.store.js';
import { auditExclusions, type ExclusionAudit } from './audit-exclusions.js';
import { countPayments } from './compare-statement.js';
import { compare, isInStep, type Comparison, type Records } from './compare.js';
import { PostgresRecordsStore } from './postgres-records.store.js';
import { RedisRecordsClient, type RedisLane } from './redis-records.client.js';
import { SaleMessages } from './sale-messages.js';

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
 *
 * The broker cannot count the messages of one sale. But a message that can change something leaves a trace: its sender has what its
 * receiver lacks. So the messages in the queues count only while the records of this sale show such a trace, or Redis may have lost it.
 */
@Injectable()
export class AuditSale {
  constructor(
    private readonly postgres: PostgresRecordsStore,
    private readonly redis: RedisRecordsClient,
    private readonly statement: ProviderStatement,
    private readonly messages: SaleMessages,
    private readonly archives: ArchiveStore,
    private readonly database: Database,
  ) {}

  /** Null: no such sale. */
  async audit(saleId: string): Promise<AuditView | null> {
    const inspected = await this.inspect(saleId);
    return inspected && view(saleId, inspected, await auditExclusions(this.database, saleId));
  }

  /**
   * The comparison behind the verdict. Null: no such sale. @param withStatement also reads the provider's records; they are
   * large and remote, so the periodic check leaves them out
   */
  async inspect(saleId: string, withStatement = true): Promise<Inspection | null> {
    let before: string | undefined;
    for (let readings = 1; ; readings++) {
      const reading = await this.once(saleId, withStatement, readings > 1);
      if (!reading) return null;
      const { records, result } = reading;
      const differences = [...result.differences.map(({ text }) => text), ...result.statementErrors].join('\n');
      const stable = differences === '' || differences === before;
      if (stable || result.settling > 0 || readings === readingsMax) return { records, result, stable };
      before = differences;
      await wait(pauseMs);
    }
  }

  /**
   * Reads and compares the records once. Data in transit looks like a difference. Null: no such sale.
   * @param checksOthers also counts the messages that other instances have
   */
  async once(saleId: string, withStatement: boolean, checksOthers = false): Promise<Reading | null> {
    const last = await this.archives.find(saleId);
    const records = await (last
      ? this.readArchived(saleId, withStatement, last)
      : this.readLive(saleId, withStatement, checksOthers));
    return records && { records, result: compare(records) };
  }

  /**
   * Is data of the sale in transit, or is that unknown? Needs only a few requests, whatever the size of the sale.
   * @param hasJustClosed Redis's clock may be behind, and another instance may be storing a reservation that no queue shows. So Redis
   * must have closed too, and have the same free units as Postgres
   */
  async isSettling(saleId: string, hasJustClosed = false): Promise<boolean> {
    if (await this.postgres.hasPendingGrants(saleId)) return true;
    const numbers = await this.postgres.lanes(saleId);
    const read = await this.counters(saleId, numbers);
    if (read.some((lane) => lane === 'unreachable' || lane.relayLength > 0)) return true;
    if (hasJustClosed && (read as LaneRecord[]).some(({ mayAdmit }) => mayAdmit)) return true;
    const isReloaded = read.some(mayHaveLost);
    const [undecided, unsynced] = await Promise.all([
      this.messages.toPostgres(saleId, isReloaded),
      this.messages.toRedis(saleId),
    ]);
    if (undecided === 'unreachable' || unsynced === 'unreachable' || undecided.own > 0) return true;
    if (undecided.ofAnySale + unsynced.ofAnySale === 0 && !hasJustClosed) return false;
    if (isReloaded && undecided.ofAnySale > 0) return true;
    // Redis takes units first, and Postgres returns them first. So both kinds of messages leave Redis with fewer free units.
    const available = new Map(
      (read as LaneRecord[]).flatMap(({ stock }, at) =>
        stock.map((item) => [`${numbers[at]}/${item.itemId}`, item.available] as const),
      ),
    );
    return (await this.postgres.free(saleId)).some(
      ({ lane, itemId, free }) => available.get(`${lane}/${itemId}`) !== free,
    );
  }

  private async readArchived(saleId: string, withStatement: boolean, redis: LastReading): Promise<Records | null> {
    const postgres = await this.postgres.read(saleId);
    const statement = withStatement ? await this.statement.payments(saleId) : 'unreachable';
    return postgres && { postgres, book: statement, relay: 0, messages: 0, redis };
  }

  private async readLive(saleId: string, withStatement: boolean, checksOthers: boolean): Promise<Records | null> {
    const lanes = await this.postgres.lanes(saleId);
    const early = await this.counters(saleId, lanes);
    const isReloaded = early.some(mayHaveLost);
    const undecided = await this.messages.toPostgres(saleId, checksOthers || isReloaded);
    const postgres = await this.postgres.read(saleId);
    if (!postgres) return null;
    const statement = withStatement ? await this.statement.payments(saleId) : 'unreachable';
    const unsynced = await this.messages.toRedis(saleId);
    const read = await Promise.all(lanes.map((lane) => this.redis.whole(saleId, lane)));
    const redis = read.includes('unreachable') ? 'unreachable' : (read as RedisLane[]);
    const relay = Math.max(0, ...early.map((lane) => (lane === 'unreachable' ? 0 : lane.relayLength)));
    if (undecided === 'unreachable' || unsynced === 'unreachable')
      return { postgres, book: statement, relay, messages: 'unreachable', redis };
    const isBehind =
      undecided.ofAnySale + unsynced.ofAnySale > 0 && (redis === 'unreachable' || !isInStep(postgres, redis));
    // A repeated reservation makes its parked order PENDING.
    const mayPlace = isBehind || isReloaded || postgres.settling.stuck > 0;
    const messages = undecided.own + (mayPlace ? undecided.ofAnySale : 0) + (isBehind ? unsynced.ofAnySale : 0);
    return { postgres, book: statement, relay, messages, redis };
  }

  private counters(saleId: string, lanes: readonly number[]): Promise<(LaneRecord | 'unreachable')[]> {
    return Promise.all(lanes.map((lane) => this.redis.lane(saleId, lane)));
  }
}

/** A lane that was loaded again, or waits for that, may lack reservations that only the broker still has. */
const mayHaveLost = (lane: LaneRecord | 'unreachable'): boolean =>
  lane !== 'unreachable' && (lane.epoch > 1 || !lane.selling);

function view(saleId: string, { records, result, stable }: Inspection, exclusions: ExclusionAudit): AuditView {
  const { items, oversold, duplicated, unexplained, differences } = result;
  const errors = [...result.errors, ...exclusions.errors];
  // Differences that changed with each reading are data in transit that no counter shows.
  const settling = result.settling + (stable ? 0 : differences.length + result.statementErrors.length);
  const readable =
    records.redis !== 'unreachable' && records.book !== 'unreachable' && records.messages !== 'unreachable';
  const lost = settling > 0 ? 0 : result.lost;
  const wrong = oversold + lost + duplicated + unexplained + errors.length + differences.length > 0;
  const { postgres, book } = records;
  const payments = book === 'unreachable' ? postgres.payments : countPayments(book);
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
    ...(exclusions.counts && { exclusions: exclusions.counts }),
    findings: [...errors, ...differences.map(({ text }) => text), ...result.open].slice(0, findingsMax),
  };
}
