import type { Allotment, ItemQuantity } from '@floodgate/contracts';
import { numbers, texts, type Transaction } from '@floodgate/platform';

/**
 * The allotment that Redis must have for a row of `lane_item`. A pulled item has none, so Redis counts its orders below zero, and
 * units that come back never make it available.
 */
export const redisAllotmentSql = (row: string): string =>
  `CASE WHEN (SELECT pulled_by IS NOT NULL FROM sale_item WHERE sale_id = ${row}.sale_id AND item_id = ${row}.item_id) THEN 0
     ELSE ${row}.allotment - ${row}.written_off END`;

/**
 * Changes the allotments that Redis must have, and not those of the ledger. In Redis a reservation holds all of its units or
 * none, so the allotment makes up for units with another fate. `lane_item.written_off` is the ledger's allotment minus that
 * of Redis; it is negative while Redis offers refunded units that their reservation still holds. Call it under the lane's lock.
 * @param units each item at most once
 * @returns the new allotments, which the caller sends to Redis
 */
export async function changeRedisAllotments(
  tx: Transaction,
  { saleId, lane }: { saleId: string; lane: number },
  change: 'raise' | 'reduce',
  units: readonly ItemQuantity[],
): Promise<Allotment[]> {
  if (units.length === 0) return [];
  const sign = change === 'reduce' ? 1 : -1;
  return tx.query<Allotment>(
    `UPDATE lane_item s SET written_off = s.written_off + n.units, allotment_version = s.allotment_version + 1
     FROM unnest($3::text[], $4::int[]) AS n (item_id, units) WHERE s.sale_id = $1 AND s.lane = $2 AND s.item_id = n.item_id
     RETURNING s.item_id AS "itemId", s.allotment_version AS version, ${redisAllotmentSql('s')} AS allotment`,
    [saleId, lane, texts(units.map(({ itemId }) => itemId)), numbers(units.map(({ quantity }) => sign * quantity))],
  );
}
