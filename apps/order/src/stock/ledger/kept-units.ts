import type { Allotment } from '@floodgate/contracts';
import { numbers, texts, type Transaction } from '@floodgate/platform';

const allotmentColumns = `l.item_id AS "itemId", l.allotment_version AS version, l.allotment - l.written_off AS allotment`;

/**
 * Keeps units that have just become free away from Redis, if a waitlist entry waits for their item. Call it under the lane's lock.
 * @returns the allotments that Redis must get together with the change that freed the units
 */
export async function keepForWaitlist(
  tx: Transaction,
  saleId: string,
  units: ReadonlyMap<string, number>,
): Promise<Allotment[]> {
  return tx.query<Allotment>(
    `UPDATE lane_item l SET for_wishes = l.for_wishes + n.units, written_off = l.written_off + n.units,
       allotment_version = l.allotment_version + 1
     FROM unnest($2::text[], $3::int[]) AS n (item_id, units) WHERE l.sale_id = $1 AND l.item_id = n.item_id AND EXISTS (
       SELECT FROM wish w WHERE w.sale_id = $1 AND w.rid IS NULL AND w.items @> jsonb_build_array(jsonb_build_object('itemId', n.item_id)))
     RETURNING ${allotmentColumns}`,
    [saleId, texts([...units.keys()]), numbers([...units.values()])],
  );
}

/** Ends the keeping of these items' units. Returns their number, with the allotments for Redis. Call it under the lane's lock. */
export async function releaseKept(
  tx: Transaction,
  saleId: string,
  itemIds: readonly string[],
): Promise<(Allotment & { units: number })[]> {
  return tx.query(
    `UPDATE lane_item l SET for_wishes = 0, written_off = l.written_off - l.for_wishes, allotment_version = l.allotment_version + 1
     FROM (SELECT lane, item_id, for_wishes FROM lane_item WHERE sale_id = $1 AND item_id = ANY($2) AND for_wishes > 0) AS kept
     WHERE l.sale_id = $1 AND l.lane = kept.lane AND l.item_id = kept.item_id RETURNING ${allotmentColumns}, kept.for_wishes AS units`,
    [saleId, texts(itemIds)],
  );
}
