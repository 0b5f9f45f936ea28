import type { Allotment, MessageBody, View } from '@floodgate/contracts';
import { texts, type Transaction } from '@floodgate/platform';
import { redisAllotmentSql } from '../../stock/ledger/redis-allotments.js';

export type Puller = 'merchant' | 'operator';

export interface Items {
  saleId: string;
  itemIds: readonly string[];
}

type ChangedItem = Pick<
  MessageBody<'stock.changed'>['items'][number],
  'itemId' | 'quota' | 'stockVersion' | 'wavesAddedAtMs' | 'received' | 'passedOn'
>;

/** Who has pulled each of these items, or null. Items that the sale lacks are missing. */
export async function readPullers(tx: Transaction, { saleId, itemIds }: Items): Promise<Map<string, Puller | null>> {
  const rows = await tx.query<{ itemId: string; pulledBy: Puller | null }>(
    'SELECT item_id AS "itemId", pulled_by AS "pulledBy" FROM sale_item WHERE sale_id = $1 AND item_id = ANY ($2::text[])',
    [saleId, texts(itemIds)],
  );
  return new Map(rows.map(({ itemId, pulledBy }) => [itemId, pulledBy]));
}

/** Pulls the items, or restores them if `puller` is null. Call it while all lanes are locked. */
export function writePuller(
  tx: Transaction,
  { saleId, itemIds }: Items,
  puller: Puller | null,
): Promise<ChangedItem[]> {
  return tx.query<ChangedItem>(
    `UPDATE sale_item SET pulled_by = $3, stock_version = stock_version + 1 WHERE sale_id = $1 AND item_id = ANY ($2::text[])
     RETURNING item_id AS "itemId", quota + later_units AS quota, stock_version AS "stockVersion",
       waves_added_at_ms AS "wavesAddedAtMs", received, passed_out AS "passedOn"`,
    [saleId, texts(itemIds), puller],
  );
}

/** Gives the items' allotments a new version, and returns them for Redis. A sale that has left Redis has none. */
export function renewAllotments(
  tx: Transaction,
  { saleId, itemIds }: Items,
): Promise<(Allotment & { lane: number })[]> {
  return tx.query<Allotment & { lane: number }>(
    `UPDATE lane_item l SET allotment_version = allotment_version + 1
     WHERE sale_id = $1 AND item_id = ANY ($2::text[]) AND (SELECT archived_at IS NULL FROM sale WHERE sale_id = $1)
     RETURNING lane, item_id AS "itemId", allotment_version AS version, ${redisAllotmentSql('l')} AS allotment`,
    [saleId, texts(itemIds)],
  );
}

const hasItemSql = (row: string): string =>
  `EXISTS (SELECT FROM jsonb_array_elements(${row}.items) AS item WHERE item ->> 'itemId' = ANY ($2::text[]))`;

const unpaidSql = `orders o WHERE sale_id = $1 AND state IN ('PENDING', 'STUCK') AND ${hasItemSql('o')}`;

export function readUnpaidOrders(
  tx: Transaction,
  { saleId, itemIds }: Items,
): Promise<{ rid: string; isStuck: boolean }[]> {
  return tx.query<{ rid: string; isStuck: boolean }>(`SELECT rid, state = 'STUCK' AS "isStuck" FROM ${unpaidSql}`, [
    saleId,
    texts(itemIds),
  ]);
}

/** Counts from the queue's own counters, so that a million entries cost nothing. */
export async function readImpact(tx: Transaction, { saleId, itemIds }: Items): Promise<View.Schema<'PullImpact'>> {
  const [impact] = await tx.query<View.Schema<'PullImpact'>>(
    `SELECT (SELECT count(*)::int FROM ${unpaidSql}) AS "unpaidOrders",
       (SELECT coalesce(sum(sold), 0)::int FROM lane_item WHERE sale_id = $1 AND item_id = ANY ($2::text[])) AS "soldUnits",
       ((SELECT coalesce(sum(entries), 0) FROM queue_demand WHERE sale_id = $1 AND item_id = ANY ($2::text[]) AND block = -1)
         + (SELECT count(*) FROM raffle_entry
            WHERE sale_id = $1 AND item_id = ANY ($2::text[]) AND rid IS NULL AND out_reason IS NULL))::int AS "waitingEntries"`,
    [saleId, texts(itemIds)],
  );
  return impact!;
}
