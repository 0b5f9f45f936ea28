import { isRaffle, type View } from '@floodgate/contracts';
import type { Database } from '@floodgate/platform';
import { readRaffle } from '../../raffle/raffle-row.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import type { ItemUnits } from '../overview/item-units.js';
import { readFigures, type Figures } from '../overview/read-figures.js';
import { ReportStore } from '../report/report.store.js';
import { AttemptTallyStore } from '../report/attempt-tally.store.js';

export interface ItemResult extends Omit<View.Schema<'ResultItem'>, keyof ItemUnits | 'skuId' | 'revenue'>, ItemUnits {
  /** The item sold out, got more units, and did not sell out again. */
  hasUnsoldRestock?: boolean;
  /** Absent if nobody queued for the item. */
  queue?: Pick<Figures['total'], 'entered' | 'waiting' | 'expired'>;
}
type Attempts = View.Schema<'ResultAttempts'> | null;
type Demand = Pick<ItemResult, 'missed' | 'entries'>;

/** The units of each item, when it sold out, and the demand that found no unit. */
export async function readItemResults(from: Database, sale: SaleCopy, attempts: Attempts): Promise<ItemResult[]> {
  const { saleId, opensAtMs } = sale;
  const [{ items }, sellOuts] = await Promise.all([
    readFigures(from, { saleId, copy: sale, document: null }),
    new ReportStore(from).sellOuts(saleId),
  ]);
  const demand = await (!isRaffle(sale) ? missedAttempts(from, saleId, attempts) : entries(from, saleId, items));
  const times = new Map(sellOuts.map((sellOut) => [sellOut.itemId, sellOut]));
  return items.map(({ title: _, paid: sold, awaitingPayment: held, entered, waiting, expired, ...item }) => {
    const { firstAt, withAllUnitsAt } = times.get(item.itemId) ?? {};
    const soldOutAfterMs = withAllUnitsAt ? Math.max(0, withAllUnitsAt.getTime() - opensAtMs) : null;
    const hasUnsoldRestock = Boolean(firstAt) && !withAllUnitsAt;
    const queued = entered > 0 && !isRaffle(sale) && { queue: { entered, waiting, expired } };
    return { ...item, sold, held, ...queued, soldOutAfterMs, hasUnsoldRestock, missed: 0, ...demand.get(item.itemId) };
  });
}

/** By item, the paid orders that were refunded because no code was left for it. */
export async function ordersWithoutCodes(from: Database, saleId: string): Promise<Map<string, number>> {
  // Only missing codes end a paid order as out-of-inventory. Once it is closed, `missing` has the items that lacked them.
  const rows = await from.query<{ itemId: string; count: number }>(
    `SELECT i.item_id AS "itemId", count(*) AS count FROM orders o
       CROSS JOIN LATERAL jsonb_to_recordset(coalesce(nullif(o.missing, '[]'), o.items)) AS n ("itemId" text)
       JOIN sale_item i ON i.sale_id = $1 AND i.item_id = n."itemId" AND i.kind = 'voucher'
     WHERE o.sale_id = $1 AND o.reason = 'out-of-inventory' AND o.paid_at IS NOT NULL GROUP BY 1`,
    [saleId],
  );
  return new Map(rows.map(({ itemId, count }) => [itemId, count]));
}

async function missedAttempts(from: Database, saleId: string, attempts: Attempts): Promise<Map<string, Demand>> {
  const soldOut = attempts?.reasons.find(({ reason }) => reason === 'sold-out')?.count;
  // An attempt that was refused unread names no item. If the sale has only one, and it ever ran out, the attempt was for it.
  const [only] = await from.query<{ itemId: string }>(
    `SELECT min(item_id) AS "itemId" FROM sale_item WHERE sale_id = $1
     HAVING count(*) = 1 AND EXISTS (SELECT FROM ledger WHERE sale_id = $1 AND entry = 'HOLD' AND free_after = 0)`,
    [saleId],
  );
  if (only && soldOut) return new Map([[only.itemId, { missed: soldOut }]]);
  const missed = await new AttemptTallyStore(from).missed(saleId);
  return new Map([...missed].map(([itemId, count]) => [itemId, { missed: count }]));
}

/** The demand of a raffle is its entries. Those that still wait after the draw have found no unit. */
async function entries(from: Database, saleId: string, items: Figures['items']): Promise<Map<string, Demand>> {
  const isDrawn = Boolean((await readRaffle(from, saleId))?.drawnAt);
  return new Map(
    items.map(({ itemId, entered, waiting }) => [itemId, { entries: entered, missed: isDrawn ? waiting : 0 }]),
  );
}
