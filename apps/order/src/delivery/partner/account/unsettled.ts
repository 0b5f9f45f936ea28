import type { View } from '@floodgate/contracts';
import { texts, type Transaction } from '@floodgate/platform';
import { addTasksSql } from '../../../purchase/order/notify-partner.js';
import { dialects } from '../dialect/dialects.js';

/** The most orders that a refusal names. */
const namedMax = 100;

/**
 * The ids of the vouchers of the partner's order `o` that were redeemed, and that the partner has not settled. A voucher that is being
 * refunded is left out, because Douyin refunds a settled voucher only through its customer service.
 */
export const unsettledSql = `SELECT v.rid FROM unnest(o.rids) AS v (rid) WHERE v.rid <> ALL (o.settled_rids)
  AND EXISTS (SELECT FROM code WHERE owner = v.rid AND state = 'REDEEMED')
  AND EXISTS (SELECT FROM orders WHERE sale_id = o.sale_id AND rid = v.rid AND state = 'FULFILLED')`;

/** Why this partner does not learn of redeemed vouchers, although it needs to. Null: all is well. */
export function warningOf(partner: Pick<View.PartnerView, 'dialect' | 'storeId' | 'callbackUrl'>): string | null {
  if (!dialects.get(partner.dialect)!.settle || (partner.storeId && partner.callbackUrl)) return null;
  return 'This partner pays for a voucher only after its redemption was reported. Save `storeId` and `callbackUrl`: then all redemptions are reported, also earlier ones.';
}

/** Adds a task for each order of the partner that has unsettled vouchers. It reads all orders of the partner. */
export async function addSettlementTasks(tx: Transaction, partner: string): Promise<void> {
  const orders = `partner_order o WHERE o.partner = $1 AND EXISTS (${unsettledSql}) ORDER BY order_id`;
  await tx.query(addTasksSql(orders, 'voucher-changed'), [partner]);
}

/** The first redeemed vouchers of a sale for which a partner will not pay unless it is told. */
export async function unsettledOfSale(tx: Transaction, saleId: string): Promise<string[]> {
  const settling = [...dialects].filter(([, dialect]) => 'settle' in dialect).map(([name]) => name);
  const rows = await tx.query<{ rid: string }>(
    `SELECT u.rid FROM partner_order o JOIN partner p ON p.name = o.partner, LATERAL (${unsettledSql}) AS u
     WHERE o.sale_id = $1 AND p.dialect = ANY ($2) ORDER BY u.rid LIMIT ${namedMax}`,
    [saleId, texts(settling)],
  );
  return rows.map(({ rid }) => rid);
}
