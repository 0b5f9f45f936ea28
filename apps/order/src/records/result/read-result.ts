import type { View } from '@floodgate/contracts';
import type { Database } from '@floodgate/platform';
import { taxOfSale } from '../../purchase/money/order-tax.js';
import { moneyLeft } from '../../purchase/money/payment-money.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import { ReportStore } from '../report/report.store.js';
import { adviceFor } from './advice.js';
import { AttemptTallyStore } from './attempt-tally.store.js';

type Result = View.Schema<'SaleResult'>;

/** The result of a sale: the figures of its report, its waiting line and the gateways' tallies. Nothing comes from Redis. */
export async function readResult(from: Database, sale: SaleCopy): Promise<Result> {
  const { saleId } = sale;
  const reports = new ReportStore(from);
  const [money, { reserved, paid, open }, closed, { perSecond }, waited, attempts] = await Promise.all([
    moneyOf(from, sale),
    reports.counts(saleId),
    reports.reasons(saleId),
    reports.perSecond(saleId),
    waitedIn(from, saleId),
    new AttemptTallyStore(from).attempts(saleId),
  ]);
  const orders = { reserved, paid, open, expired: closed['payment-timeout'] ?? 0 };
  const items = await itemsOf(from, sale, attempts);
  const curve = perSecond
    .filter((row) => row.reserved + row.paid > 0)
    .map((row) => ({ second: row.second, reserved: row.reserved, paid: row.paid }));
  // A raffle sells out at its draw, so the time until then says nothing.
  const advice = adviceFor({ orders, attempts, items }).filter(
    ({ afterMs }) => sale.entriesCloseAtMs === null || afterMs === undefined,
  );
  return { saleId, money, orders, waited, attempts, items, curve, advice };
}

async function moneyOf(from: Database, { saleId, currency }: SaleCopy): Promise<Result['money']> {
  const [sums, rates] = await Promise.all([new ReportStore(from).money(saleId), taxOfSale(from, saleId)]);
  const money = (amount: number): View.Money => ({ amount, currency });
  return {
    taken: money(sums.taken),
    returned: money(sums.returned),
    waiting: money(sums.waiting),
    kept: money(moneyLeft(sums)),
    ...(rates.length > 0 && { tax: money(rates.reduce((all, { kept }) => all + kept.tax, 0)) }),
  };
}

async function waitedIn(from: Database, saleId: string): Promise<number> {
  const [row] = await from.query<{ count: number }>('SELECT count(*) AS count FROM line_place WHERE sale_id = $1', [
    saleId,
  ]);
  return row!.count;
}

async function itemsOf(from: Database, sale: SaleCopy, attempts: Result['attempts']): Promise<Result['items']> {
  const [rows, soldOut, missed] = await Promise.all([
    from.query<Pick<View.Schema<'ResultItem'>, 'itemId' | 'units' | 'sold' | 'left'>>(
      `SELECT i.item_id AS "itemId", i.quota + i.passed_on AS units, coalesce(l.sold, 0) AS sold, greatest(0, i.quota - coalesce(l.gone, 0)) AS "left"
       FROM sale_item i LEFT JOIN (SELECT item_id, sum(sold) AS sold, sum(held + sold + burned) AS gone FROM lane_item WHERE sale_id = $1 GROUP BY 1) AS l USING (item_id)
       WHERE i.sale_id = $1 ORDER BY i.item_no`,
      [sale.saleId],
    ),
    new ReportStore(from).soldOut(sale.saleId),
    new AttemptTallyStore(from).missed(sale.saleId),
  ]);
  const times = new Map(soldOut.map(({ itemId, soldOutAt }) => [itemId, soldOutAt]));
  // An attempt that was refused unread names no item. If the sale has only one, the attempt was for it.
  const ofOnlyItem = rows.length === 1 ? attempts?.reasons.find(({ reason }) => reason === 'sold-out') : undefined;
  return rows.map((row) => {
    const at = times.get(row.itemId);
    const soldOutAfterMs = at ? Math.max(0, Date.parse(at) - sale.opensAtMs) : null;
    return { ...row, soldOutAfterMs, missed: (at ? ofOnlyItem?.count : undefined) ?? missed.get(row.itemId) ?? 0 };
  });
}
