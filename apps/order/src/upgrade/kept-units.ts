import type { Allotment } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { lockLane } from '../stock/ledger/lane-lock.js';
import { redisAllotmentSql } from '../stock/ledger/redis-allotments.js';

/** Frees the units that earlier releases kept for a sale's waitlist, and returns the allotments for Redis. Such a sale has one lane. */
export async function releaseKept(tx: Transaction, saleId: string): Promise<Allotment[]> {
  await lockLane(tx, saleId, 0);
  return tx.query(
    `UPDATE lane_item SET kept_for_waitlist = 0, written_off = written_off - kept_for_waitlist, allotment_version = allotment_version + 1
     WHERE sale_id = $1 AND lane = 0 AND kept_for_waitlist > 0
     RETURNING item_id AS "itemId", allotment_version AS version, ${redisAllotmentSql('lane_item')} AS allotment`,
    [saleId],
  );
}
