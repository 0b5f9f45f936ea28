import { isRaffle, unitsAtOpening, type View } from '@floodgate/contracts';
import { itemNameOf } from '@floodgate/contracts/products';
import type { Database, Transaction } from '@floodgate/platform';
import { countWaiting } from '../../queue/demand/read-demand.js';
import { entrantKeySql, hasWonSql, isWaitingSql } from '../../purchase/gate/queue-entry-sql.js';
import type { QueueSale } from '../../queue/state/queue-sales.js';
import { readItemUnits } from './item-units.js';

type Counts = View.Schema<'OverviewFigures'>;
type Item = View.Schema<'OverviewItem'>;
type Entries = Pick<Counts, 'entered' | 'waiting'>;
export type Figures = Pick<View.Schema<'SaleOverview'>, 'total' | 'items'>;

type ItemCount = { itemId: string; count: number };
/** The counts that depend on entries without an order. The counters of waiting ones leave out those that are excluded. */
type Unserved = Awaited<ReturnType<typeof countWaiting>> & { excluded?: ItemCount[]; repeated?: ItemCount[] };

const noEntries: Entries = { entered: 0, waiting: 0 };
const noUnits = { units: 0, awaitingPayment: 0, paid: 0, expired: 0, left: 0, writtenOff: 0, passedOn: 0 };
/** Stands for all items, as in `queue_demand`. */
const wholeSale = '';

/** The entries and units of every item. Waiting entries come from counters, so the cost grows only with orders and exclusions. */
export async function readFigures(
  from: Database | Transaction,
  { saleId, copy, document }: Pick<QueueSale, 'saleId' | 'copy' | 'document'>,
): Promise<Figures> {
  const entries = await (isRaffle(copy) ? raffleEntries(from, saleId) : queueEntries(from, saleId));
  const stock =
    document?.items.map((item) => {
      const units = unitsAtOpening(item);
      return { itemId: item.itemId, title: itemNameOf(item), ...noUnits, units, left: units };
    }) ?? (await readStock(from, saleId));
  const total = { ...noUnits, ...noEntries, ...entries.get(wholeSale) };
  for (const name of Object.keys(noUnits) as (keyof typeof noUnits)[])
    for (const item of stock) total[name] += item[name];
  return { total, items: stock.map((item) => ({ ...item, ...noEntries, ...entries.get(item.itemId) })) };
}

/** Call it before deleting an archived sale's waiting entries, so that its figures and advice stay as they were. */
export async function keepUnserved(database: Database, saleId: string): Promise<void> {
  await database.query('UPDATE sale_archive SET unserved = $2 WHERE sale_id = $1 AND unserved IS NULL', [
    saleId,
    JSON.stringify(await countUnserved(database, saleId)),
  ]);
}

async function readStock(from: Database | Transaction, saleId: string): Promise<Omit<Item, keyof Entries>[]> {
  const units = await readItemUnits(from, saleId);
  const rows = await from.query<{ itemId: string; title: string; options: { value: string }[]; expired: number }>(
    `SELECT item_id AS "itemId", title, coalesce(options, '[]') AS options, coalesce(expired, 0)::int AS expired FROM sale_item
     LEFT JOIN (SELECT item ->> 'itemId' AS item_id, sum(count * (item ->> 'quantity')::int) AS expired
       FROM (SELECT items, count(*) FROM orders WHERE sale_id = $1 AND state = 'CLOSED' AND reason = 'payment-timeout' GROUP BY 1) AS carts,
         jsonb_array_elements(items) AS item GROUP BY 1) AS lapsed USING (item_id)
     WHERE sale_id = $1`,
    [saleId],
  );
  const byId = new Map(rows.map((row) => [row.itemId, row]));
  return units.flatMap(({ sold: paid, held: awaitingPayment, ...item }) => {
    const row = byId.get(item.itemId);
    return row ? { ...item, title: itemNameOf(row), awaitingPayment, paid, expired: row.expired } : [];
  });
}

async function queueEntries(from: Database | Transaction, saleId: string): Promise<Map<string, Entries>> {
  const [archive] = await from.query<{ unserved: Unserved | null }>(
    'SELECT unserved FROM sale_archive WHERE sale_id = $1',
    [saleId],
  );
  const unserved = archive?.unserved ?? (await countUnserved(from, saleId));
  const counters = [{ itemId: wholeSale, waiting: unserved.waiting }, ...unserved.items];
  const entries = new Map(counters.map(({ itemId, waiting }) => [itemId, { entered: waiting, waiting }]));
  const winners = await from.query<ItemCount>(entriesByItemSql(hasWonSql('$1')), [saleId]);
  const repeats = (unserved.repeated ?? []).map(({ itemId, count }) => ({ itemId, count: -count }));
  for (const { itemId, count } of [...winners, ...(unserved.excluded ?? []), ...repeats]) {
    const { entered, waiting } = entries.get(itemId) ?? noEntries;
    entries.set(itemId, { entered: entered + count, waiting });
  }
  return entries;
}

async function countUnserved(from: Database | Transaction, saleId: string): Promise<Unserved> {
  const excluded = await from.query<ItemCount>(
    entriesByItemSql(`sale_id = $1 AND rid IS NULL AND skip_reason = 'excluded'`),
    [saleId],
  );
  const repeated = await from.query<ItemCount>(repeatedSql, [saleId]);
  return { ...(await countWaiting(from, saleId)), excluded, repeated };
}

const askedItemsSql = `LATERAL (SELECT '' UNION ALL SELECT jsonb_array_elements(items) ->> 'itemId') AS asked (item_id)`;

/** The entries beyond each person's first. Only winners can have several, so the rest of the queue isn't read. */
const repeatedSql = `
  WITH won AS (SELECT ${entrantKeySql} AS entrant, items FROM queue_entry WHERE ${hasWonSql('$1')}),
  of_winners AS (
    SELECT * FROM won UNION ALL
    SELECT entrant, items FROM (SELECT DISTINCT entrant FROM won) AS winner,
      LATERAL (SELECT items FROM queue_entry WHERE ${isWaitingSql('$1', 'entrant')} OFFSET 0) AS rejoined)
  SELECT item_id AS "itemId", (count(*) - count(DISTINCT entrant))::int AS count
  FROM (SELECT * FROM (SELECT *, count(*) OVER (PARTITION BY entrant) AS entries FROM of_winners) AS counted WHERE entries > 1) AS repeats,
    ${askedItemsSql} GROUP BY 1`;

const entriesByItemSql = (condition: string): string => `SELECT item_id AS "itemId", sum(count)::int AS count
  FROM (SELECT items, count(*) FROM queue_entry WHERE ${condition} GROUP BY 1) AS carts,
    ${askedItemsSql} GROUP BY 1`;

async function raffleEntries(from: Database | Transaction, saleId: string): Promise<Map<string, Entries>> {
  const ofItem = 'SELECT count(*) FROM raffle_entry WHERE sale_id = i.sale_id AND item_id = i.item_id';
  const rows = await from.query<Entries & { itemId: string }>(
    `SELECT coalesce(item_id, '') AS "itemId", coalesce(sum(entries), 0) AS entered, coalesce(sum(entries - gone), 0)::int AS waiting
     FROM raffle_item i, LATERAL (SELECT (${ofItem} AND rid IS NOT NULL) + (${ofItem} AND out_reason IS NOT NULL) AS gone) AS decided
     WHERE sale_id = $1 GROUP BY ROLLUP (item_id)`,
    [saleId],
  );
  return new Map(rows.map(({ itemId, ...entries }) => [itemId, entries]));
}
