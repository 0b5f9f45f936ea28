import { setTimeout as pause } from 'node:timers/promises';
import { requestOf, type QueryOf } from '@floodgate/contracts/api';
import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';

import type { Client } from 'pg';

export const paidOrders = 1_000_000;
/** A sale for each 2,000 orders, and a merchant for each 5 sales. */
const ordersPerSale = 2_000;
const salesPerMerchant = 5;
const ordersAtOnce = 50_000;

/** $1 and $2: the first and last number. */
const sales = `
WITH made AS (
  INSERT INTO orders.sale (sale_id, version, state, title, merchant_id, opens_at_ms, closes_at_ms, payment_window_ms,
    late_payment, currency, rid_secret, lanes, archived_at)
  SELECT 'Paid' || n, 1, 'ENDED', 'Paid ' || n, 'paid-m' || n / ${salesPerMerchant}, 1, 2, 60000, 'refund', 'GBP', '00', 1, now()
  FROM generate_series($1::int, $2::int) AS n RETURNING sale_id, merchant_id),
items AS (
  INSERT INTO orders.sale_item (sale_id, item_id, item_no, sku_id, title, kind, price, quota)
  SELECT sale_id, sale_id || '-' || no, no, 'sku-' || no, 'Item ' || no, 'goods', 100, 2000 FROM made, generate_series(1, 3) AS no),
merchants AS (
  INSERT INTO fulfilment.merchant (merchant_id) SELECT DISTINCT merchant_id FROM made RETURNING *)
INSERT INTO fulfilment.sold_sale (sale_id, merchant_no, compare_at) SELECT sale_id, merchant_no, 'infinity' FROM made
JOIN merchants USING (merchant_id)`;

const orders = `
WITH made AS (
  SELECT 'Paid' || n / ${ordersPerSale} AS sale_id, 'Paid' || n / ${ordersPerSale} || '.' || left(md5(n::text), 22) AS rid, n,
    date_trunc('milliseconds', now() - n * interval '2 seconds') AS at,
    jsonb_build_array(jsonb_build_object('itemId', 'Paid' || n / ${ordersPerSale} || '-' || 1 + n % 3, 'quantity', 1)) AS items,
    CASE WHEN n % 1000 = 0 THEN 'FULFILLED' ELSE 'PAID' END AS state, CASE WHEN n % 1000 = 0 THEN 3 ELSE 2 END AS version
  FROM generate_series($1::int, $2::int) AS n),
stored AS (
  INSERT INTO orders.orders (sale_id, rid, lane, account_id, ip_hash, number, items, state, version, amount, currency,
    reserved_at, created_at, updated_at, paid_at, reference)
  SELECT sale_id, rid, 0, 'paid-' || n, '', n, items, state, version, 100, 'GBP', at, at, at, at, 'SHOP-' || n FROM made),
paid AS (
  INSERT INTO orders.payment (payment_id, sale_id, rid, provider, amount, currency, state, pays)
  SELECT 'paid-p' || n, sale_id, rid, 'sandbox', 100, 'GBP', 'CAPTURED', true FROM made)
INSERT INTO fulfilment.sold_order (rid, sale_id, merchant_no, version, paid_at, state, delivery, items, reference)
SELECT rid, sale_id, merchant_no, version, at, state, CASE n % 5 WHEN 0 THEN 'open' WHEN 1 THEN 'packed'
  ELSE 'shipped' END, items, 'SHOP-' || n
FROM made JOIN fulfilment.sold_sale USING (sale_id)`;

/** Sales that the platform has not compared with their orders yet. */
const uncompared = `SELECT count(*)::int AS sales FROM fulfilment.sold_sale WHERE starts_with(sale_id, 'Paid') AND compare_at < 'infinity'`;
const pollMs = 500;

/** The databases that have the orders. */
const filled = new Set<string>();

/** Stores the paid orders in a platform's database, unless it has them. Returns when the platform has compared them with its list. */
export function withPaidOrders(url: string, signal: AbortSignal): Promise<void> {
  return inPostgres(url, async (database) => {
    if (!filled.has(url)) await storePaidOrders(database, paidOrders, signal);
    filled.add(url);
    while (!signal.aborted && (await database.query<{ sales: number }>(uncompared)).rows[0]!.sales > 0)
      await pause(pollMs);
  });
}

/** Stores paid orders of earlier sales, and the same rows in the list of paid orders. */
async function storePaidOrders(database: Client, count: number, signal: AbortSignal): Promise<void> {
  await database.query(sales, [0, Math.ceil(count / ordersPerSale) - 1]);
  for (let at = 0; at < count && !signal.aborted; at += ordersAtOnce)
    await database.query(orders, [at, Math.min(at + ordersAtOnce, count) - 1]);
  for (const table of ['orders.orders', 'orders.payment', 'fulfilment.sold_order'])
    await database.query(`VACUUM (ANALYZE) ${table}`);
}

/** Questions of staff about these orders, by name. Each has the role of the person who asks, and the path. */
export function questionsOf(count: number): Record<string, (nth: number) => readonly [role: string, path: string]> {
  const salesMade = Math.ceil(count / ordersPerSale);
  const saleOf = (nth: number): string => `Paid${(nth * 7) % salesMade}`;
  const orderOf = (nth: number): number => (nth * 7_919) % count;
  const list = (role: string, query: QueryOf<'listSoldOrders'>) =>
    [role, requestOf('listSoldOrders', { query }).url] as const;
  return {
    'all orders': () => list('operator', {}),
    'a state': () => list('operator', { state: 'FULFILLED' }),
    'a sale': (nth) => list('operator', { saleId: saleOf(nth) }),
    'to be shipped': (nth) => list('operator', { saleId: saleOf(nth), state: 'PAID', delivery: 'open' }),
    'an item': (nth) => list('operator', { itemId: `${saleOf(nth)}-2` }),
    'an hour': (nth) => {
      const ms = Date.now() - (1 + (nth % 400)) * 3_600_000;
      return list('operator', {
        paidFrom: new Date(ms).toISOString(),
        paidUntil: new Date(ms + 3_600_000).toISOString(),
      });
    },
    'a merchant': () => list('merchant', {}),
    'search: account': (nth) => list('operator', { search: `paid-${orderOf(nth)}` }),
    'search: payment': (nth) => list('operator', { search: `paid-p${orderOf(nth)}` }),
    'search: reference': (nth) => list('operator', { search: `SHOP-${orderOf(nth)}` }),
    'units by item': (nth) => ['operator', requestOf('countSoldItems', { path: { id: saleOf(nth) } }).url],
  };
}
