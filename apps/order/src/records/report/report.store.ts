import { moneyView, shippingField, type OrderCounts, type OrderMoney, type ReportView } from '@floodgate/contracts';
import { Database, isoTime } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { taxOfSale } from '../../purchase/money/order-tax.js';
import { causeOf } from '../../purchase/order/order-transitions.js';
import { moneyOfSale } from './sale-money.js';

/** The report covers this many seconds. After them, a flash sale has only payments that time out. */
const secondsMax = 600;

interface SellOut {
  itemId: string;
  firstAt: Date | null;
  /** The first time after the last restock. Without a restock, it is `firstAt`. */
  withAllUnitsAt: Date | null;
}

/** The course of a sale, from its orders and ledger. */
@Injectable()
export class ReportStore {
  constructor(private readonly database: Database) {}

  /** `currency` is the sale's. */
  async read(saleId: string, currency: string): Promise<ReportView> {
    const [counts, { all, live }, reasons, causes, items, percentiles, seconds] = await Promise.all([
      this.counts(saleId),
      moneyOfSale(this.database, saleId),
      this.reasons(saleId),
      this.causes(saleId),
      this.soldOut(saleId),
      this.percentiles(saleId),
      this.perSecond(saleId),
    ]);
    const tax = await taxOfSale(this.database, saleId);
    const { amount, asOfMs: _, ...funnel } = counts;
    return {
      saleId,
      funnel: { ...funnel, ...reasons },
      causes,
      soldOutAt: lastOf(items),
      amount: { amount, currency },
      ...shippingField(live.charges, currency),
      refunded: { amount: live.refunded, currency },
      money: moneyView(tax.length > 0 ? { ...all, tax } : all, currency),
      ...(tax.length > 0 && { tax }),
      percentiles,
      items,
      ...seconds,
    };
  }

  async counts(saleId: string): Promise<OrderCounts & { asOfMs: number }> {
    const rows = await this.database.query<OrderCounts & { asOfMs: number }>(
      `SELECT count(*) AS reserved, count(pay_by) AS ordered, count(*) FILTER (WHERE state IN ('PAID', 'FULFILLED')) AS paid,
         count(*) FILTER (WHERE state IN ('PENDING', 'CLOSING', 'STUCK')) AS open, count(*) FILTER (WHERE state = 'CLOSED') AS released,
         coalesce(sum(amount) FILTER (WHERE state IN ('PAID', 'FULFILLED')), 0)::bigint AS amount,
         (extract(epoch FROM statement_timestamp()) * 1000)::bigint AS "asOfMs" FROM orders WHERE sale_id = $1`,
      [saleId],
    );
    return rows[0]!;
  }

  /** The money of all orders that were ever paid, without tax. */
  async money(saleId: string): Promise<OrderMoney> {
    return (await moneyOfSale(this.database, saleId)).all;
  }

  async reasons(saleId: string): Promise<Record<string, number>> {
    const rows = await this.database.query<{ reason: string; count: number }>(
      `SELECT reason, count(*) AS count FROM orders WHERE sale_id = $1 AND state = 'CLOSED' GROUP BY reason`,
      [saleId],
    );
    return Object.fromEntries(rows.map((row) => [row.reason, row.count]));
  }

  /** The number of closed orders by cause. */
  private async causes(saleId: string): Promise<Record<string, number>> {
    const groups = await this.database.query<Parameters<typeof causeOf>[0] & { count: number }>(
      `SELECT state, reason, cause, min(paid_at) AS "paidAt", min(missing::text) AS missing, min(pay_by) AS "payBy",
         min(version) AS version, count(*) AS count FROM orders WHERE sale_id = $1 AND state = 'CLOSED'
       GROUP BY state, reason, cause, paid_at IS NULL, missing IS NULL, pay_by IS NULL, version = 1`,
      [saleId],
    );
    const counts: Record<string, number> = {};
    for (const group of groups) {
      const cause = causeOf(group)!;
      counts[cause] = (counts[cause] ?? 0) + group.count;
    }
    return counts;
  }

  /** When each item first sold out. */
  async soldOut(saleId: string): Promise<ReportView['items']> {
    const items = await this.sellOuts(saleId);
    return items.map(({ itemId, firstAt }) => ({ itemId, soldOutAt: firstAt && isoTime(firstAt.getTime()) }));
  }

  /**
   * When each item had no free unit after its last wave, not counting transfers between lanes, in the sale's sequence. An item has not sold
   * out if more than a tenth of its units went to a later session.
   */
  async sellOuts(saleId: string): Promise<SellOut[]> {
    return this.database.query<SellOut>(
      `WITH moved AS (
         SELECT item_id, entry, at, sum(CASE WHEN entry IN ('STOCK_IN', 'RELEASE') THEN quantity
           WHEN entry IN ('STOCK_OUT', 'HOLD') THEN -quantity ELSE 0 END)
           OVER (PARTITION BY item_id ORDER BY seq) AS free,
           seq > max(seq) FILTER (WHERE entry = 'STOCK_IN') OVER (PARTITION BY item_id) AS has_all_units
         FROM ledger WHERE sale_id = $1)
       SELECT i.item_id AS "itemId", min(m.at) AS "firstAt", min(m.at) FILTER (WHERE m.has_all_units) AS "withAllUnitsAt"
       FROM (SELECT * FROM sale_item WHERE sale_id = $1 AND quota + passed_on > 0) AS i
         LEFT JOIN moved m ON m.item_id = i.item_id AND m.entry = 'HOLD' AND m.free = 0
           AND i.later_units = 0 AND extract(epoch FROM m.at) * 1000 >= ALL (i.waves_added_at_ms)
           AND i.passed_on * 10::bigint <= i.quota + i.passed_out
       GROUP BY i.item_id, i.item_no ORDER BY i.item_no`,
      [saleId],
    );
  }

  async perSecond(saleId: string): Promise<Pick<ReportView, 'startedAt' | 'perSecond'>> {
    const rows = await this.database.query<ReportView['perSecond'][number] & { startedAt: Date }>(
      `WITH mine AS (SELECT * FROM orders WHERE sale_id = $1), start AS (SELECT date_trunc('second', min(reserved_at)) AS at FROM mine),
         happened AS (
           SELECT reserved_at AS at, 'reserved' AS what FROM mine
           UNION ALL SELECT created_at, 'ordered' FROM mine WHERE pay_by IS NOT NULL
           UNION ALL SELECT paid_at, 'paid' FROM mine WHERE state IN ('PAID', 'FULFILLED')
           UNION ALL SELECT updated_at, 'released' FROM mine WHERE state = 'CLOSED')
       SELECT start.at AS "startedAt", floor(extract(epoch FROM h.at - start.at))::int AS second,
         count(*) FILTER (WHERE what = 'reserved')::int AS reserved,
         count(*) FILTER (WHERE what = 'ordered')::int AS ordered, count(*) FILTER (WHERE what = 'paid')::int AS paid,
           count(*) FILTER (WHERE what = 'released')::int AS released
       FROM happened h, start WHERE h.at >= start.at AND h.at < start.at + make_interval(secs => ${secondsMax}) GROUP BY 1, 2 ORDER BY 2`,
      [saleId],
    );
    return {
      startedAt: rows[0] ? isoTime(rows[0].startedAt.getTime()) : null,
      perSecond: rows.map(({ startedAt: _, ...row }) => row),
    };
  }

  /** In milliseconds; those without data are left out. */
  private async percentiles(saleId: string): Promise<ReportView['percentiles']> {
    const [row] = await this.database.query<Record<string, number | null>>(
      `SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY ordered) AS "reservation to order p50 ms",
         percentile_cont(0.99) WITHIN GROUP (ORDER BY ordered) AS "reservation to order p99 ms",
         percentile_cont(0.5) WITHIN GROUP (ORDER BY paid) AS "order to payment p50 ms",
         percentile_cont(0.99) WITHIN GROUP (ORDER BY paid) AS "order to payment p99 ms"
       FROM (SELECT (extract(epoch FROM created_at - reserved_at) * 1000)::float8 AS ordered,
         (extract(epoch FROM paid_at - created_at) * 1000)::float8 AS paid
         FROM orders WHERE sale_id = $1 AND pay_by IS NOT NULL) AS times`,
      [saleId],
    );
    const measured = Object.entries(row!).flatMap(([name, ms]) =>
      ms === null ? [] : [[name, Math.round(ms)] as const],
    );
    return Object.fromEntries(measured);
  }
}

/** When the last item was sold out; null if an item never was. */
function lastOf(items: ReportView['items']): string | null {
  const times = items.flatMap(({ soldOutAt }) => soldOutAt ?? []).toSorted();
  return times.length === items.length ? (times.at(-1) ?? null) : null;
}
