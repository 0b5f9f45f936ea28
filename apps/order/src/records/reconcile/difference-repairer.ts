import type { MessageBody } from '@floodgate/contracts';
import { createLogger, Database, hashForLog, Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import type { Difference } from './plan-repairs.js';
import { RedisRecordsClient } from './redis-records.client.js';
import { SyncRowStore } from './sync-row.store.js';

/**
 * Rows per message: Redis applies them in one script. A row that frees units of a reduced allotment must be in the same
 * message as the allotment.
 */
const rowsMax = 200;
/** How many subjects of each kind are listed in the audit log. */
const namedMax = 100;

/**
 * Repairs differences only by repeating earlier messages: a reservation to the purchase service, or Postgres's state with its
 * version to Redis. Receivers skip what they already have, so a repetition changes nothing, even if the first message
 * is still in transit.
 */
@Injectable()
export class DifferenceRepairer {
  private readonly log = createLogger('reconcile');

  constructor(
    private readonly database: Database,
    private readonly rows: SyncRowStore,
    private readonly redis: RedisRecordsClient,
    private readonly outbox: Outbox,
    private readonly acts: AdminActs,
  ) {}

  /** Returns the differences for which messages were sent. An attempt without such differences is recorded too. */
  async repair(
    saleId: string,
    found: readonly Difference[],
    by: { accountId: string; reason: string },
  ): Promise<Difference[]> {
    const { resend = [], republish = [] } = Object.groupBy(found, ({ mend }) => mend);
    await this.database.transaction(async (tx) => {
      await this.resend(tx, saleId, resend);
      const after = { resend: named(resend), republish: named(republish) };
      await this.acts.note(tx, {
        accountId: by.accountId,
        action: 'reconcile',
        subject: saleId,
        reason: by.reason,
        before: { differences: counted(found) },
        after,
      });
    });
    const confirmed = new Set<string>();
    for (const [lane, differences] of Map.groupBy(republish, (one) => one.lane)) {
      if (lane === null) continue;
      const rids = differences.map(({ subject }) => subject);
      for (const rid of await this.redis.republish(saleId, lane, rids)) confirmed.add(rid);
    }
    const repaired = [...resend, ...republish.filter(({ subject }) => confirmed.has(subject))];
    this.log.info(
      { saleId, actor: hashForLog(by.accountId), found: found.length, mended: repaired.length },
      'differences between Redis and Postgres were mended',
    );
    return repaired;
  }

  /** Sends the present state in Postgres to Redis. It may be newer than the state that was compared. */
  private async resend(tx: Transaction, saleId: string, differences: readonly Difference[]): Promise<void> {
    if (differences.length === 0) return;
    const counters = differences.filter(({ kind }) => kind === 'available');
    const rids = differences.filter(({ kind }) => kind !== 'available').map(({ subject }) => subject);
    // The lost allotment may be that of a refund by item. Its message also had the row that frees the buyer's limits.
    const lanes = counters.flatMap(({ lane }) => lane ?? []);
    const refunded = await this.rows.withRefundedUnits(tx, saleId, lanes);
    const rows = await this.rows.ofReservations(tx, saleId, [...rids, ...refunded]);
    const allotments = (await this.rows.allotments(tx, saleId)).filter(({ version }) => version > 0);
    const changed = new Set(counters.map(({ lane, subject }) => `${lane}/${subject}`));
    const bodies: MessageBody<'sync-stock'>[] = [];
    for (const lane of new Set([...rows, ...differences].flatMap(({ lane }) => lane ?? []))) {
      const own = rows.filter((row) => row.lane === lane).map(({ lane: _lane, ...row }) => row);
      const changedAllotments = allotments.filter(
        (one) =>
          one.lane === lane &&
          (changed.has(`${lane}/${one.itemId}`) ||
            own.some(({ items }) => items.some(({ itemId }) => itemId === one.itemId))),
      );
      for (let from = 0; from < Math.max(own.length, 1); from += rowsMax) {
        bodies.push({
          saleId,
          lane,
          rows: own.slice(from, from + rowsMax),
          allotments: changedAllotments.map(({ itemId, version, allotment }) => ({ itemId, version, allotment })),
        });
      }
    }
    const needed = bodies.filter(({ rows, allotments = [] }) => rows.length + allotments.length > 0);
    await this.outbox.add(tx, 'sync-stock', needed);
  }
}

const counted = (differences: readonly Difference[]): Record<string, number> =>
  Object.fromEntries([...Map.groupBy(differences, ({ kind }) => kind)].map(([kind, group]) => [kind, group.length]));

const named = (differences: readonly Difference[]) => ({
  count: differences.length,
  subjects: differences.slice(0, namedMax).map(({ subject }) => subject),
});
