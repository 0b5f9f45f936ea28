import type { AuditView } from '@floodgate/contracts';
import type { StatementPayment } from '../../payment/provider/provider-statement.js';
import type { LastReading } from './archive.store.js';
import { compareStatement } from './compare-statement.js';
import type { ItemRecord, PostgresRecords } from './postgres-records.store.js';
import type { RedisLane } from './redis-records.client.js';

/** All records of one sale. `unreachable` records make the verdict `unknown`, whatever the others say. */
export interface Records {
  postgres: PostgresRecords;
  /** If the sale has left Redis, this is the last reading, which agreed with Postgres. */
  redis: RedisLane[] | LastReading | 'unreachable';
  book: StatementPayment[] | 'unreachable';
  /** Messages between Redis and Postgres that can still change the sale, retries included; `unreachable`: the broker does not answer. */
  messages: number | 'unreachable';
  /** Reservations whose message was not yet confirmed when the reading began. */
  relay: number;
}

/** The ways in which Redis and Postgres can differ. */
export const driftKinds = [
  'in-two-lanes',
  'no-order',
  'held-in-redis',
  'held-in-postgres',
  'not-in-redis',
  'available',
] as const;
export type DriftKind = (typeof driftKinds)[number];
export interface Drift {
  kind: DriftKind;
  /** Null if no lane in Redis has the reservation. */
  lane: number | null;
  /** The id of a reservation, or of an item for `available`. */
  subject: string;
  /** The place and kind of the difference, for people. */
  text: string;
}

/** The result of comparing all records. */
export interface Comparison {
  oversold: number;
  lost: number;
  duplicated: number;
  unexplained: number;
  /** Differences between Redis and Postgres. They are read one after the other, so only differences that stay are real. */
  differences: Drift[];
  errors: string[];
  /**
   * Those of `errors` that are differences from a provider's statement. It is read after Postgres, so they too are real
   * only if they stay.
   */
  statementErrors: string[];
  settling: number;
  /** What is in progress or could not be read, for people. */
  open: string[];
  items: AuditView['items'];
}

export function compare(records: Records): Comparison {
  const { postgres } = records;
  const errors = [
    ...postgres.items.flatMap(itemErrors),
    ...postgres.excess.map(({ text }) => text),
    ...postgres.errors,
    ...postgres.contradictions.map((c) => `${c.rid} ${c.itemId}: ${c.what}`),
  ];
  const kinds = (kind: string) => new Set(postgres.contradictions.filter((c) => c.kind === kind).map((c) => c.rid));
  const duplicated = kinds('duplicated');
  const unexplained = kinds('unexplained');
  const lost = new Set<string>();
  const differences: Drift[] = [];
  if (Array.isArray(records.redis)) compareRedis(postgres, records.redis, { lost, duplicated, differences });
  const statement =
    records.book === 'unreachable' ? { errors: [], lateWebhooks: 0 } : compareStatement(postgres, records.book);
  for (const { rid } of statement.errors) unexplained.add(rid);
  const statementErrors = statement.errors.map(({ text }) => text);
  return {
    oversold: [...postgres.items.map(oversoldUnits), ...postgres.excess.map(({ units }) => units)].reduce(
      (sum, units) => sum + units,
      0,
    ),
    lost: lost.size,
    duplicated: duplicated.size,
    unexplained: unexplained.size,
    differences,
    errors: [...errors, ...statementErrors],
    statementErrors,
    ...settlingOf(records, statement.lateWebhooks),
    items: postgres.items.map((item) => ({
      itemId: item.itemId,
      quota: item.quota,
      available: item.allotment - item.held - item.sold - item.burned,
      held: item.held,
      sold: item.sold,
      burned: item.burned,
      ...(item.passedOn ? { passedOn: item.passedOn } : {}),
      ...(item.isPulled && { pulled: true }),
      // Redis counts the orders of a pulled item below zero.
      redisAvailable: Math.max(item.isPulled ? 0 : -Infinity, redisAvailable(records.redis, item.itemId)),
    })),
  };
}

/**
 * Whether both sides have the same reservations in the same states, and the same free units. Then a message between them can only repeat
 * what its receiver knows.
 */
export function isInStep(postgres: PostgresRecords, lanes: RedisLane[]): boolean {
  const differences: Drift[] = [];
  compareRedis(postgres, lanes, { lost: new Set(), duplicated: new Set(), differences });
  const total = (of: (lane: RedisLane) => number): number => lanes.reduce((sum, lane) => sum + of(lane), 0);
  return (
    differences.length === 0 &&
    total(({ holds }) => holds.size) === postgres.holds.size &&
    total(({ unsettled }) => unsettled) === postgres.unsettled
  );
}

/** Units promised beyond the quota, by the record that promises most. */
function oversoldUnits(item: ItemRecord): number {
  const promised = Math.max(
    item.held + item.sold + item.burned,
    item.ledger.held + item.ledger.sold + item.ledger.burned,
    item.orders.held + item.orders.sold,
  );
  return Math.max(0, promised - item.quota);
}

/** Contradictions between Postgres's own counters, ledger and orders of an item. */
export function itemErrors(item: ItemRecord): string[] {
  const errors: string[] = [];
  const beyond = oversoldUnits(item);
  if (beyond > 0) errors.push(`${item.itemId}: ${beyond} units promised beyond the quota of ${item.quota}`);
  if (item.allotment !== item.quota)
    errors.push(`${item.itemId}: the lanes have ${item.allotment} units, the quota is ${item.quota}`);
  for (const counter of ['allotment', 'held', 'sold', 'burned'] as const) {
    if (item[counter] !== item.ledger[counter])
      errors.push(`${item.itemId}: ${counter} is ${item[counter]}, the ledger adds up to ${item.ledger[counter]}`);
  }
  for (const counter of ['held', 'sold'] as const) {
    if (item[counter] !== item.orders[counter])
      errors.push(`${item.itemId}: ${counter} is ${item[counter]}, the orders add up to ${item.orders[counter]}`);
  }
  return errors;
}

function compareRedis(
  postgres: PostgresRecords,
  lanes: RedisLane[],
  found: { lost: Set<string>; duplicated: Set<string>; differences: Drift[] },
): void {
  const differs = (kind: DriftKind, lane: number | null, subject: string, text: string): void =>
    void found.differences.push({ kind, lane, subject, text });
  const seen = new Set<string>();
  for (const { lane, holds } of lanes) {
    for (const [rid, holdsUnits] of holds) {
      if (seen.has(rid)) {
        found.duplicated.add(rid);
        differs('in-two-lanes', lane, rid, `${rid} is in two lanes`);
      }
      seen.add(rid);
      const ordered = postgres.holds.get(rid);
      if (ordered === undefined && holdsUnits) {
        found.lost.add(rid);
        differs('no-order', lane, rid, `${rid} is reserved and has no order`);
      } else if (ordered !== undefined && ordered !== holdsUnits) {
        if (holdsUnits) differs('held-in-redis', lane, rid, `${rid} holds units in Redis, its order does not`);
        else differs('held-in-postgres', lane, rid, `${rid} holds no units in Redis, its order does`);
      }
    }
  }
  for (const [rid, holdsUnits] of postgres.holds)
    if (holdsUnits && !seen.has(rid)) differs('not-in-redis', null, rid, `${rid} has an order and is not in Redis`);
  for (const { lane, itemId, free } of postgres.free) {
    const inRedis = lanes.find((other) => other.lane === lane);
    const available = inRedis && availableIn(inRedis, itemId);
    const text = `${itemId} in lane ${lane}: ${available ?? 'nothing'} available in Redis, ${free} free in Postgres`;
    if (available !== free) differs('available', lane, itemId, text);
  }
}

function settlingOf(records: Records, lateWebhooks: number): { settling: number; open: string[] } {
  const { grants, outbox, closing, refunding, refunds, reacquiring, codes, stuck } = records.postgres.settling;
  const relay =
    records.relay +
    (Array.isArray(records.redis) ? records.redis.reduce((sum, lane) => sum + lane.record.relayLength, 0) : 0);
  const counts: [number, string][] = [
    [grants, 'winners in the queue waiting for their orders'],
    [relay, 'reservations in the relay'],
    [records.messages === 'unreachable' ? 0 : records.messages, 'messages under way'],
    [outbox, 'messages in the outbox'],
    [closing, 'orders being closed'],
    [refunding, 'orders being refunded'],
    [refunds, 'refunds waiting'],
    [lateWebhooks, 'captured payments waiting for their notice'],
    [codes, 'orders waiting for codes'],
    [reacquiring, 'late payments waiting for their units'],
  ];
  const open = counts.filter(([count]) => count > 0).map(([count, what]) => `${count} ${what}`);
  if (records.redis === 'unreachable') open.push('Redis could not be read');
  if (records.book === 'unreachable') open.push(`the payment provider's book could not be read`);
  if (records.messages === 'unreachable') open.push('the queues could not be counted');
  // A parked order keeps its units and will be decided. It is not in transit, but people should see it.
  if (stuck > 0) open.push(`${stuck} orders parked by dead letters`);
  return { settling: counts.reduce((sum, [count]) => sum + count, 0), open };
}

function redisAvailable(lanes: Records['redis'], itemId: string): number {
  if (lanes === 'unreachable') return 0;
  if (!Array.isArray(lanes)) return lanes.available[itemId] ?? 0;
  return lanes.reduce((sum, lane) => sum + (availableIn(lane, itemId) ?? 0), 0);
}

const availableIn = ({ record }: RedisLane, itemId: string): number | undefined =>
  record.stock.find((item) => item.itemId === itemId)?.available;
