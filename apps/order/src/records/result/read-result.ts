import type { View } from '@floodgate/contracts';
import type { Database } from '@floodgate/platform';
import { taxOfSale } from '../../purchase/money/order-tax.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import { ReportStore } from '../report/report.store.js';
import { adviceFor } from './advice.js';
import { AttemptTallyStore } from '../report/attempt-tally.store.js';
import { readItemRevenues } from './item-revenues.js';
import { ordersWithoutCodes, readItemResults } from './item-results.js';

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
    new AttemptTallyStore(from).attempts(sale),
  ]);
  const orders = { reserved, paid, open, expired: closed['payment-timeout'] ?? 0 };
  const [items, withoutCodes, revenues] = await Promise.all([
    readItemResults(from, sale, attempts),
    ordersWithoutCodes(from, saleId),
    readItemRevenues(from, sale),
  ]);
  const curve = perSecond
    .filter((row) => row.reserved + row.paid > 0)
    .map((row) => ({ second: row.second, reserved: row.reserved, paid: row.paid }));
  const { advice, obstacles } = adviceFor({ orders, attempts, items, withoutCodes });
  const shown = items.map(({ hasUnsoldRestock: _restock, queue: _queue, ...item }) => ({
    ...item,
    ...revenues.get(item.itemId)!,
  }));
  return { saleId, money, orders, waited, attempts, items: shown, curve, advice, obstacles };
}

async function moneyOf(from: Database, { saleId, currency }: SaleCopy): Promise<Result['money']> {
  const [{ taken, returned, waiting, kept }, rates] = await Promise.all([
    new ReportStore(from).money(saleId),
    taxOfSale(from, saleId),
  ]);
  const money = (amount: number): View.Money => ({ amount, currency });
  return {
    taken: money(taken),
    returned: money(returned),
    waiting: money(waiting),
    kept: money(kept),
    ...(rates.length > 0 && { tax: money(rates.reduce((all, rate) => all + rate.kept.tax, 0)) }),
  };
}

async function waitedIn(from: Database, saleId: string): Promise<number> {
  const [row] = await from.query<{ count: number }>('SELECT count(*) AS count FROM queue_place WHERE sale_id = $1', [
    saleId,
  ]);
  return row!.count;
}
