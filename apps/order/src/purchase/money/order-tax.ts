import {
  addTax,
  chargeKinds,
  chargesOf,
  surplusOf,
  taxedLines,
  taxOf,
  type ChargeAmounts,
  type ChargeTerms,
  type ItemQuantity,
  type TaxedOrderLine,
  type TaxRow,
} from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { chargeColumnsSql, chargeTermsSql } from '../../common/charges-sql.js';
import { countrySql, pricedLinesSql, type PricedOrderLine } from '../../stock/offer/offer-sql.js';
import { moneySql, payingPaymentSql } from './payment-money.js';

/* The tax of paid orders is not stored. It follows from the rates of their sale, which never change, their country and their money. */

type From = Database | Transaction;

interface Order {
  saleId: string;
  rid: string;
  items: readonly ItemQuantity[];
  paidAt: Date | null;
}

/** What the tax of an order follows from, besides its sale. Amounts are in minor units. */
interface Facts extends ChargeAmounts {
  lines: PricedOrderLine[];
  amount: number;
  country: string | null;
  taken: number;
  refunds: { amount: number; items: ItemQuantity[] | null; shipping: number | null }[] | null;
}

interface SaleRates extends ChargeTerms {
  /** False: a charge without a rate of its own has none. */
  chargesFollowGoods: boolean;
  hasTaxedItems: boolean;
}

/** A report reads this many orders at a time, which bounds its memory. */
const pageSize = 50_000;
const groupColumns = ['lines', 'amount', ...chargeKinds, 'country', 'taken', 'refunds']
  .map((name) => `"${name}"`)
  .join(', ');

/** The tax of these orders, by order. Orders that were never paid, or have no rate, are absent. */
export async function taxOfOrders(from: From, orders: readonly Order[]): Promise<Map<string, TaxRow[]>> {
  const found = new Map<string, TaxRow[]>();
  const paid = orders.filter(({ paidAt }) => paidAt !== null);
  for (const [saleId, own] of Map.groupBy(paid, (order) => order.saleId))
    for (const { facts, lines } of await readTaxed(from, saleId, own)) {
      const tax = taxFrom(facts, lines);
      if (tax.length > 0) found.set(facts.rid, tax);
    }
  return found;
}

/** The tax rates of a paid order's charges. A charge that follows the goods can have several. */
export async function chargeTaxRatesOf(
  from: From,
  order: Omit<Order, 'paidAt'>,
): Promise<{ kind: string; rate: number }[]> {
  const lines = (await readTaxed(from, order.saleId, [order]))[0]?.lines ?? [];
  return chargeKinds.flatMap((kind) =>
    lines.flatMap(({ itemId, rate }) => (itemId === kind && rate !== null ? [{ kind, rate }] : [])),
  );
}

/** Empty if none of these orders can have a rate. */
async function readTaxed(
  from: From,
  saleId: string,
  paid: readonly Pick<Order, 'rid' | 'items'>[],
): Promise<{ facts: Facts & { rid: string }; lines: TaxedOrderLine[] }[]> {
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
  return rows.map((facts) => ({ facts, lines: linesFrom(facts, sale) }));
}

/** The sums of the tax of all orders of a sale that were ever paid. Empty if the sale has no rates. */
export async function taxOfSale(from: From, saleId: string): Promise<TaxRow[]> {
  const sale = await ratesOf(from, saleId, null);
  if (!sale) return [];
  let total: TaxRow[] = [];
  let after: string = '';
  for (;;) {
    // Most orders are equal, so one of them stands for all.
    const groups = await from.query<Facts & { times: number; last: string }>(
      `WITH page AS (${factsSql('(SELECT * FROM orders WHERE sale_id = $1 AND rid > $2 AND paid_at IS NOT NULL ORDER BY rid LIMIT $3) AS o')})
       SELECT ${groupColumns}, count(*)::int AS times, (SELECT max(rid) FROM page) AS last FROM page GROUP BY ${groupColumns}`,
      [saleId, after, pageSize],
    );
    if (groups.length === 0) return total;
    const rows = groups.flatMap((group) =>
      taxFrom(group, linesFrom(group, sale)).map((row) => ({ ...row, times: group.times })),
    );
    total = addTax([...total, ...rows]);
    after = groups[0]!.last;
  }
}

/**
 * Null if neither these items nor a charge have a rate.
 * @param itemIds null: all items
 */
async function ratesOf(from: From, saleId: string, itemIds: readonly string[] | null): Promise<SaleRates | null> {
  const [sale] = await from.query<SaleRates>({
    name: 'tax-rates',
    text: `SELECT ${chargeTermsSql('s')}, s.charges_follow_goods AS "chargesFollowGoods",
        EXISTS (SELECT FROM sale_item WHERE sale_id = $1 AND ($2::text[] IS NULL OR item_id = ANY ($2))
          AND tax_rate IS NOT NULL) AS "hasTaxedItems"
      FROM sale s WHERE s.sale_id = $1`,
    values: [saleId, itemIds && texts(itemIds)],
  });
  if (!sale) return null;
  return sale.hasTaxedItems || chargeKinds.some((kind) => sale[kind]?.taxRate !== undefined) ? sale : null;
}

/**
 * Selects `rid` and the {@link Facts}. An order that costs nothing has no payment.
 * @param orders a table of orders with the alias o
 */
const factsSql = (orders: string): string =>
  `SELECT o.rid, ${pricedLinesSql('o')} AS lines, o.amount, ${chargeColumnsSql('o')}, ${countrySql('o')} AS country,
     coalesce(m.taken, o.amount) AS taken,
     (SELECT jsonb_agg(jsonb_build_object('amount', r.amount, 'items', r.items, 'shipping', r.shipping) ORDER BY r.number)
       FROM refund r WHERE r.payment_id = p.payment_id) AS refunds
   FROM ${orders} LEFT JOIN ${payingPaymentSql} JOIN ${moneySql}`;

function linesFrom(order: Facts, sale: SaleRates): TaxedOrderLine[] {
  const charges = chargesOf(order).map((charge) => ({
    ...charge,
    taxRate: sale[charge.kind]?.taxRate ?? (sale.chargesFollowGoods ? ('like-goods' as const) : null),
  }));
  return taxedLines({ items: order.lines, charges, shipping: sale.shipping ?? null, country: order.country });
}

function taxFrom(order: Facts, lines: readonly TaxedOrderLine[]): TaxRow[] {
  return taxOf({
    lines,
    taken: order.taken,
    surplus: surplusOf(order.amount, order.taken),
    refunds: (order.refunds ?? []).map((refund) => ({
      amount: refund.amount,
      lines: [...(refund.items ?? []), ...chargesOf(refund).map(({ kind }) => ({ itemId: kind, quantity: 1 }))],
    })),
  });
}
