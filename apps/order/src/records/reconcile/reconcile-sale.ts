import { setTimeout as wait } from 'node:timers/promises';
import { accept, because, refuse, type Outcome, type ReconciliationView } from '@floodgate/contracts';
import { Database, isoTime } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { noSuchSale } from '../../stock/sale/sale.store.js';
import { AuditSale, type Reading } from './audit-sale.js';
import { itemErrors, type Drift } from './compare.js';
import { DifferenceRepairer } from './difference-repairer.js';
import { planRepairs, type Difference, type Evidence, type LaneEvidence } from './plan-repairs.js';
import { RedisRecordsClient, type RedisLane } from './redis-records.client.js';
import { SyncRowStore } from './sync-row.store.js';

/** How many differences are listed. The others are only counted until the listed ones are repaired. */
const differencesMax = 500;
/** Two readings this far apart must agree on a difference; otherwise it is data in transit. */
const betweenReadingsMs = 250;
/** How long the sent messages may take to have an effect. */
const effectWithinMs = 15_000;
const lookAgainMs = 500;

/**
 * Lists the differences between Redis and Postgres with the repair for each, and repairs those that need only a
 * repeated message.
 */
@Injectable()
export class ReconcileSale {
  constructor(
    private readonly audit: AuditSale,
    private readonly database: Database,
    private readonly rows: SyncRowStore,
    private readonly redis: RedisRecordsClient,
    private readonly repairer: DifferenceRepairer,
  ) {}

  /** Refusals: NOT_FOUND; UNAVAILABLE if one of the records cannot be read, since then no difference is certain. */
  async list(saleId: string): Promise<Outcome<ReconciliationView>> {
    const first = await this.audit.once(saleId, false);
    if (!first) return noSuchSale();
    if (!isReadable(first)) return unreadable();
    if (first.result.differences.length === 0) return accept(view(saleId, first, [], 0));
    await wait(betweenReadingsMs);
    const second = await this.audit.once(saleId, false);
    if (!second || !isReadable(second)) return unreadable();
    const before = new Set(first.result.differences.map(({ text }) => text));
    const standing = second.result.differences.filter(({ text }) => before.has(text));
    const shown = standing.slice(0, differencesMax);
    const evidence = await this.evidence(saleId, shown, second);
    return evidence === 'unreachable'
      ? unreadable()
      : accept(view(saleId, second, planRepairs(shown, evidence), standing.length - shown.length));
  }

  /**
   * Repairs what it can, waits for the effect, and returns the remaining differences. Refuses in the same cases as
   * {@link list}; then nothing was changed.
   */
  async fix(saleId: string, by: { accountId: string; reason: string }): Promise<Outcome<ReconciliationView>> {
    const found = await this.list(saleId);
    if (!found.ok) return found;
    const repaired = await this.repairer.repair(saleId, found.value.differences, by);
    const sent = new Set(repaired.map(nameOf));
    const deadline = performance.now() + effectWithinMs;
    for (;;) {
      const left = await this.list(saleId);
      // The messages were sent, even if their effect cannot be read now.
      if (!left.ok)
        return refuse('UNAVAILABLE', because('reconciliation-incomplete', { repaired: repaired.length }), {
          outcome: 'unknown',
        });
      const { differences } = left.value;
      const underWay =
        differences.some((one) => sent.has(nameOf(one))) ||
        (differences.length > 0 && differences.every(({ mend }) => mend === 'with-others'));
      if (!underWay || sent.size === 0 || performance.now() > deadline)
        return accept({ ...left.value, mended: repaired });
      await wait(lookAgainMs);
    }
  }

  private async evidence(
    saleId: string,
    drifts: readonly Drift[],
    { records }: Reading,
  ): Promise<Evidence | 'unreachable'> {
    const rids = [...new Set(drifts.filter(({ kind }) => kind !== 'available').map(({ subject }) => subject))];
    const redis = new Map<number, LaneEvidence>();
    for (const { lane, record } of records.redis as RedisLane[]) {
      const recalled = await this.redis.recall(saleId, lane, rids);
      if (recalled === 'unreachable') return recalled;
      redis.set(lane, {
        rows: new Map(recalled.rows.map((row) => [row.rid, row])),
        allotments: new Map(recalled.allotments.map((one) => [one.itemId, one])),
        available: new Map(record.stock.map(({ itemId, available }) => [itemId, available])),
      });
    }
    const free = new Map(records.postgres.free.map((one) => [`${one.lane}/${one.itemId}`, one.free]));
    return {
      redis,
      postgres: new Map((await this.rows.ofReservations(this.database, saleId, rids)).map((row) => [row.rid, row])),
      allotments: (await this.rows.allotments(this.database, saleId)).map((one) => ({
        ...one,
        free: free.get(`${one.lane}/${one.itemId}`) ?? 0,
      })),
      contradictory:
        records.postgres.contradictions.length > 0 ||
        records.postgres.items.some((item) => itemErrors(item).length > 0),
    };
  }
}

const isReadable = ({ records }: Reading): boolean =>
  records.redis !== 'unreachable' && records.messages !== 'unreachable';
const unreadable = () => refuse('UNAVAILABLE', 'reconciliation-unavailable');
const nameOf = ({ kind, subject, lane }: { kind: string; subject: string; lane: number | null }): string =>
  `${kind} ${subject} ${lane}`;

const view = (
  saleId: string,
  { records, result }: Reading,
  differences: Difference[],
  more: number,
): ReconciliationView => ({
  saleId,
  asOf: isoTime(records.postgres.asOf.getTime()),
  settling: result.settling,
  mended: [],
  differences,
  more,
});
