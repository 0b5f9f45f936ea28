import { texts } from '@floodgate/platform';
import type { Failure } from '../saga/saga.js';
import { rejected, type Closing, type Purchase, type PurchaseWork } from '../steps/purchase.js';

const released: Closing = { reason: 'cancelled-by-buyer' };

/**
 * Ties shops' order numbers to new purchases, and returns the purchases that must be refused: those whose number was released before they
 * arrived, and those whose number belongs to another order. The latter lose the number, so that no event about them carries it.
 *
 * Redis can't decide this, because a number is unique across all sales and lanes of its merchant.
 */
export async function claimOrderNumbers(
  { tx, sale }: PurchaseWork,
  purchases: readonly Purchase[],
): Promise<Failure<Purchase, Closing>[]> {
  const numbered = purchases.filter(({ order }) => order.shopOrderNumber !== null);
  if (numbered.length === 0) return [];
  // Numbers are locked in sorted order, so that two lanes can't deadlock. Within a batch, the first purchase wins.
  const claimed = await tx.query<{ rid: string; isReleased: boolean }>({
    name: 'shop-orders-claim',
    text: `INSERT INTO shop_order AS known (order_number, merchant_id, sale_id, rid)
      SELECT DISTINCT ON (n.order_number) n.order_number, $1::text, $2::text, n.rid
      FROM unnest($3::text[], $4::text[]) WITH ORDINALITY AS n (order_number, rid, place) ORDER BY n.order_number, n.place
      ON CONFLICT (order_number, merchant_id) DO UPDATE SET sale_id = excluded.sale_id, rid = excluded.rid WHERE known.rid IS NULL
      RETURNING rid, released_at IS NOT NULL AS "isReleased"`,
    values: [
      sale.merchantId,
      sale.saleId,
      texts(numbered.map(({ order }) => order.shopOrderNumber)),
      texts(numbered.map(({ order }) => order.rid)),
    ],
  });
  const claims = new Map(claimed.map((claim) => [claim.rid, claim]));
  return numbered.flatMap((subject) => {
    const claim = claims.get(subject.order.rid);
    if (claim) return claim.isReleased ? [{ subject, reason: released }] : [];
    subject.order = { ...subject.order, shopOrderNumber: null };
    return [{ subject, reason: rejected }];
  });
}
