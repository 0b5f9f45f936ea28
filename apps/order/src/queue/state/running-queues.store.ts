import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { nowMsSql, queueColumns, type Queue } from './queue-row.js';

/** Just enough of a running queue to tell whether it needs attention. */
export interface ListedQueue {
  saleId: string;
  /** Changes with the queue, its sale and the later sessions, which can end its waitlist. */
  revision: string;
  hasGrants: boolean;
  /** As in {@link RunningQueue}, if it was requested. */
  wantedStock: string | null;
  /** Estimated from the draw. */
  opensAtMs: number;
  nowMs: number;
}

export interface RunningQueue extends Queue {
  /** Changes with the free units of any item. */
  stock: string | null;
  /** Changes with the free units that waiting entries want. Null if there are none. */
  wantedStock: string | null;
  hasGrants: boolean;
  hasEntries: boolean;
  hasUnannounced: boolean;
}

/** Finds the queues that have work, without locking any. */
@Injectable()
export class RunningQueuesStore {
  constructor(private readonly database: Database) {}

  list({ withStock }: { withStock: boolean }): Promise<ListedQueue[]> {
    return this.database.query<ListedQueue>({ name: 'running-queues', text: listSql, values: [withStock] });
  }

  async read(saleIds: readonly string[]): Promise<RunningQueue[]> {
    if (saleIds.length === 0) return [];
    return this.database.query<RunningQueue>({ name: 'due-queues', text: readSql, values: [texts(saleIds)] });
  }

  /** False if a round would do nothing: no grant is pending, and no unit that an entry wants is free. */
  async needsRound(saleId: string): Promise<boolean> {
    const text = `SELECT WHERE ${hasGrantsSql('$1')} OR EXISTS (SELECT FROM ${wantedUnitsSql('$1')})`;
    return (await this.database.query({ name: 'queue-needs-round', text, values: [saleId] })).length > 0;
  }
}

const hasGrantsSql = (saleId: string): string => `EXISTS (SELECT FROM queue_grant WHERE sale_id = ${saleId} OFFSET 0)`;

/** It looks up only the wanted items, so its cost doesn't depend on the size of the sale. */
const wantedUnitsSql = (saleId: string): string => `(
  SELECT d.item_id, units.free FROM lane l,
    LATERAL (SELECT item_id FROM queue_demand WHERE sale_id = l.sale_id AND block = -1 AND entries > 0 AND item_id <> '' OFFSET 0) AS d,
    LATERAL (SELECT allotment - held - sold - burned AS free FROM lane_item
      WHERE sale_id = l.sale_id AND lane = l.lane AND item_id = d.item_id OFFSET 0) AS units
  WHERE l.sale_id = ${saleId} AND units.free > 0) AS wanted`;

const wantedStockSql = `(SELECT sum(free::bigint * hashtext(item_id))::text FROM ${wantedUnitsSql('q.sale_id')})`;

/** A late payment can get a grant even after the queue is over. */
const listSql = `
SELECT q.sale_id AS "saleId", q.draw_at_ms + q.draw_lead_ms AS "opensAtMs", (SELECT ${nowMsSql}) AS "nowMs",
  concat_ws(' ', q.version, (
    SELECT concat_ws(' ', s.version, s.archived_at IS NULL,
      (SELECT sum(version) FROM sale WHERE activity_id = s.activity_id AND opens_at_ms > s.opens_at_ms))
    FROM sale s WHERE s.sale_id = q.sale_id)) AS revision,
  ${hasGrantsSql('q.sale_id')} AS "hasGrants", CASE WHEN $1 THEN ${wantedStockSql} END AS "wantedStock"
FROM queue q
WHERE q.sale_id = ANY (ARRAY(SELECT sale_id FROM queue WHERE phase <> 'over' UNION SELECT sale_id FROM queue_grant))`;

/** SQL: the queue `q` has entries that the waitlist announcer has yet to consider. */
const hasUnannouncedSql = `(q.phase = 'ranked'
  AND (SELECT entry_id FROM queue_entry WHERE sale_id = q.sale_id ORDER BY entry_id DESC LIMIT 1) > q.waitlisted_up_to) IS TRUE`;

const readSql = `
SELECT ${queueColumns}, ${wantedStockSql} AS "wantedStock", ${hasGrantsSql('q.sale_id')} AS "hasGrants",
  (SELECT sum((allotment - held - sold - burned)::bigint * hashtext(item_id))::text FROM lane_item WHERE sale_id = q.sale_id) AS stock,
  ${hasUnannouncedSql} AS "hasUnannounced",
  EXISTS (SELECT FROM queue_demand WHERE sale_id = q.sale_id AND item_id = '' AND block = -1 AND entries > 0 OFFSET 0) AS "hasEntries"
FROM queue q WHERE sale_id = ANY ($1)`;
