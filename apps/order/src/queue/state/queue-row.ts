import type { NamedRound } from '@floodgate/contracts';
import { counter, type Database, type Transaction } from '@floodgate/platform';

/** A row of `queue`. apps/order/schema.sql describes its columns. */
export interface Queue {
  readonly saleId: string;
  version: number;
  phase: 'joining' | 'drawing' | 'ranked' | 'over';
  drawLeadMs: number;
  drawAtMs: number;
  beaconRound: NamedRound | 'none' | 'unknown';
  digest: string | null;
  joined: number;
  lastRank: number;
  readonly frontRank: number;
  isEnforced: boolean;
  hasDirectOrders: boolean;
  pricedVersion: number;
  pacedUntilMs: number;
  /** Null unless `ExclusionMarks` is working through the entries. */
  readonly exclusionsMarkedTo: number | null;
  readonly isReadmitting: boolean;
  /** The database's time at this read. */
  readonly nowMs: number;
}

export const lockedSeconds = counter(
  'floodgate_waiting_line_locked_seconds_total',
  "Time for which committed transactions have held the lock of a sale's queue. One queue can use at most one second per second.",
);

export const nowMsSql = '(extract(epoch FROM clock_ms()) * 1000)::bigint';

export const queueColumns = `sale_id AS "saleId", version, phase, draw_lead_ms AS "drawLeadMs", draw_at_ms AS "drawAtMs",
  CASE WHEN beacon_round = 'null' THEN '"none"' ELSE coalesce(beacon_round, '"unknown"') END AS "beaconRound", digest, joined,
  last_rank AS "lastRank", is_enforced AS "isEnforced", has_direct_orders AS "hasDirectOrders", priced_version AS "pricedVersion",
  paced_until_ms AS "pacedUntilMs", exclusions_marked_to AS "exclusionsMarkedTo",
  front_rank AS "frontRank", is_readmitting AS "isReadmitting", ${nowMsSql} AS "nowMs"`;

export async function readQueue(from: Database | Transaction, saleId: string): Promise<Queue | null> {
  const text = `SELECT ${queueColumns} FROM queue WHERE sale_id = $1`;
  return (await from.query<Queue>({ name: 'queue-read', text, values: [saleId] }))[0] ?? null;
}

/** The subquery makes `nowMs` the time after any wait for the lock. */
export const lockQueueSql = `SELECT ${queueColumns} FROM (SELECT * FROM queue WHERE sale_id = $1 FOR UPDATE) AS locked`;

/**
 * Serialises all changes to a sale's queue. Take this lock before those of the lanes, and before changing any entry, whose trigger
 * locks rows of `queue_demand`.
 */
export async function lockQueue(tx: Transaction, saleId: string): Promise<Queue | null> {
  const [queue] = await tx.query<Queue>({ name: 'queue-lock', text: lockQueueSql, values: [saleId] });
  if (!queue) return null;
  const lockedAtMs = performance.now();
  tx.afterCommit(() => lockedSeconds.inc((performance.now() - lockedAtMs) / 1_000));
  return queue;
}

export async function saveQueue(tx: Transaction, queue: Queue): Promise<void> {
  const { beaconRound } = queue;
  await tx.query({
    name: 'queue-save',
    text: `UPDATE queue SET version = $2, phase = $3, draw_at_ms = $4, beacon_round = $5, digest = $6, joined = $7, last_rank = $8,
      is_enforced = $9, has_direct_orders = $10, priced_version = $11, paced_until_ms = $12 WHERE sale_id = $1`,
    values: [
      queue.saleId,
      queue.version,
      queue.phase,
      queue.drawAtMs,
      beaconRound === 'unknown' ? null : JSON.stringify(beaconRound === 'none' ? null : beaconRound),
      queue.digest,
      queue.joined,
      queue.lastRank,
      queue.isEnforced,
      queue.hasDirectOrders,
      queue.pricedVersion,
      queue.pacedUntilMs,
    ],
  });
}

/** The last rank that can be served, because every entry up to it is known. 0 until the draw has got that far, and once the queue is over. */
export function rankedUpTo({ phase, frontRank }: Queue): number {
  if (phase === 'ranked') return Infinity;
  return phase === 'drawing' ? frontRank : 0;
}

/** Reschedules a pending draw if the opening has moved, and closes its list when the draw is due. */
export function followOpening(queue: Queue, opensAtMs: number): void {
  if (queue.phase !== 'joining') return;
  const plannedMs = opensAtMs - queue.drawLeadMs;
  if (plannedMs !== queue.drawAtMs) {
    queue.drawAtMs = Math.max(plannedMs, queue.nowMs);
    queue.beaconRound = 'unknown';
  }
  if (queue.nowMs >= queue.drawAtMs) queue.phase = queue.joined > 0 ? 'drawing' : 'ranked';
}
