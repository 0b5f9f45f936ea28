import { addTax, taxOf, type ItemQuantity, type TaxRow } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { priceFor, type SaleVersion } from '../../stock/sale/sale-versions.js';
import { moneySql, payingPaymentSql, refundedSql } from './payment-money.js';

/* The tax of paid orders is not stored. It follows from the rates of their sale, which never change, and from their money. */

type From = Database | Transaction;

interface Order {
  saleId: string;
  rid: string;
  items: readonly ItemQuantity[];
  paidAt: Date | null;
}

/** What the tax of an order follows from, besides its sale. Amounts are in minor units. */
interface Facts {
  items: ItemQuantity[];
  shipping: number | null;
  taken: number;
  surplus: number;
  refunds: { amount: number; items: ItemQuantity[] | null; shipping: number | null }[] | null;
  reservedAtMs: number;
  createdAtMs: number;
}

interface SaleRates {
  versions: SaleVersion[] | null;
  shippingRate: number | null;
  items: Record<string, { price: number; taxRate: number | null }> | null;
}

/** The fee's name among the lines. The id of an item ends with a number. */
const feeId = 'shipping';
/** A report reads this many orders at a time, which bounds its memory. */
const pageSize = 50_000;

/** The tax of these orders, by order. Orders that were never paid, or have no rate, are absent. */
export async function taxOfOrders(from: From, orders: readonly Order[]): Promise<Map<string, TaxRow[]>> {
  const found = new Map<string, TaxRow[]>();
  const paid = orders.filter(({ paidAt }) => paidAt !== null);
  for (const [saleId, own] of Map.groupBy(paid, (order) => order.saleId))
    for (const [rid, tax] of await taxInSale(from, saleId, own)) if (tax.length > 0) found.set(rid, tax);
  return found;
}

async function taxInSale(from: From, saleId: string, paid: readonly Order[]): Promise<[string, TaxRow[]][]> {
  const sale = await ratesOf(from, saleId, [
    ...new Set(paid.flatMap(({ items }) => items.map(({ itemId }) => itemId))),
  ]);
  if (!sale) return [];
  const rows = await from.query<Facts & { rid: string }>({
    name: 'tax-of-orders',
    text: factsSql(
      `unnest($2::text[]) AS w (rid) JOIN LATERAL (SELECT * FROM orders WHERE sale_id = $1 AND rid = w.rid OFFSET 0) AS o ON true`,
    ),
    values: [saleId, texts(paid.map(({ rid }) => rid))],
  });
  return rows.map((row) => [row.rid, taxFrom(row, sale)]);
}

/** The sums of the tax of all orders of a sale that were ever paid. Empty if the sale has no rates. */
export async function taxOfSale(from: From, saleId: string): Promise<TaxRow[]> {
  const sale = await ratesOf(from, saleId, null);
  if (!sale) return [];
  const versions = sale.versions ?? [];
  const known = versions.map(({ knownMs }) => knownMs);
  const dated = versions.flatMap(({ prices }) => Object.values(prices).map(({ fromMs }) => fromMs));
  let [total, after]: [TaxRow[], string] = [[], ''];
  for (;;) {
    // Most orders are equal. Those between the same two changes of a price have the same prices, so one of them stands for all.
    const groups = await from.query<Facts & { times: number; last: string }>(
      `WITH page AS (${factsSql('(SELECT * FROM orders WHERE sale_id = $1 AND rid > $2 AND paid_at IS NOT NULL ORDER BY rid LIMIT $3) AS o')})
       SELECT items, shipping, taken, surplus, refunds, min("reservedAtMs") AS "reservedAtMs", min("createdAtMs") AS "createdAtMs",
         count(*)::int AS times, (SELECT max(rid) FROM page) AS last
       FROM page GROUP BY 1, 2, 3, 4, 5, width_bucket("createdAtMs", $4::float8[]), width_bucket("reservedAtMs", $5::float8[])`,
      [saleId, after, pageSize, ascending(known), ascending(dated)],
    );
    if (groups.length === 0) return total;
    const rows = groups.flatMap((group) => taxFrom(group, sale).map((row) => ({ ...row, times: group.times })));
    [total, after] = [addTax([...total, ...rows]), groups[0]!.last];
  }
}

/**
 * Null if neither these items nor the shipping fee have a rate.
 * @param itemIds null: all items
 */
async function ratesOf(from: From, saleId: string, itemIds: readonly string[] | null): Promise<SaleRates | null> {
  const [sale] = await from.query<SaleRates>({
    name: 'tax-rates',
    text: `SELECT s.versions, (s.shipping->>'taxRate')::float8 AS "shippingRate",
        (SELECT jsonb_object_agg(item_id, jsonb_build_object('price', price, 'taxRate', tax_rate)) FROM sale_item
          WHERE sale_id = $1 AND ($2::text[] IS NULL OR item_id = ANY ($2))) AS items
      FROM sale s WHERE s.sale_id = $1`,
    values: [saleId, itemIds && texts(itemIds)],
  });
  if (!sale) return null;
  const isTaxed = sale.shippingRate !== null || Object.values(sale.items ?? {}).some(({ taxRate }) => taxRate !== null);
  return isTaxed ? sale : null;
}

/**
 * Selects `rid` and the {@link Facts}. An order that costs nothing has no payment.
 * @param orders a table of orders with the alias o
 */
const factsSql = (orders: string): string =>
  `SELECT o.rid, o.items, o.shipping, coalesce(m.taken, o.amount) AS taken, m.returned + m.waiting - ${refundedSql} AS surplus,
     (SELECT jsonb_agg(jsonb_build_object('amount', r.amount, 'items', r.items, 'shipping', r.shipping) ORDER BY r.number)
       FROM refund r WHERE r.payment_id = p.payment_id) AS refunds,
     (extract(epoch FROM o.reserved_at) * 1000)::float8 AS "reservedAtMs", (extract(epoch FROM o.created_at) * 1000)::float8 AS "createdAtMs"
   FROM ${orders} LEFT JOIN ${payingPaymentSql} JOIN ${moneySql}`;

function taxFrom(order: Facts, { items, versions, shippingRate }: SaleRates): TaxRow[] {
  const fee = { itemId: feeId, quantity: 1 };
  const goods = order.items.map(({ itemId, quantity }) => {
    const { price, taxRate } = items![itemId]!;
    return { itemId, quantity, taxRate, price: priceFor(versions, itemId, order) ?? price };
  });
  return taxOf({
    lines: order.shipping ? [...goods, { ...fee, price: order.shipping, taxRate: shippingRate }] : goods,
    taken: order.taken,
    surplus: order.surplus,
    refunds: (order.refunds ?? []).map((refund) => ({
      amount: refund.amount,
      lines: [...(refund.items ?? []), ...(refund.shipping === null ? [] : [fee])],
    })),
  });
}

const ascending = (times: readonly number[]): number[] => times.toSorted((a, b) => a - b);
