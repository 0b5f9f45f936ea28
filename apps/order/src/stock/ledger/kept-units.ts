import type { Allotment } from '@floodgate/contracts';
import { texts, type Transaction } from '@floodgate/platform';

const allotmentColumns = `l.item_id AS "itemId", l.allotment_version AS version, l.allotment - l.written_off AS allotment`;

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
