import { freeOf, soldOf } from './fate.js';
import type { Scene } from './purchase.js';
import { sum, type Product, type Session } from './records.js';
import { awaited, same } from './waiting.js';

const rule = "the console's pages show the counts of the books";
const unitNames = ['units', 'left', 'writtenOff', 'passedOn'] as const;

/** Compares the counts in the list of sales and on each sale's page with the records, and with each other. No order may be unpaid. */
export async function compareConsoleCounts(scene: Scene): Promise<void> {
  const { records, features } = scene;
  const left = await Promise.all(records.sessions.map((session) => comparePages(scene, session)));
  for (const product of records.products) {
    const [min, max] = freeOf(records, product, features.codes === 'spare');
    const shown = sum(left.map((ofSession) => ofSession.get(product)!));
    awaited(shown >= min && shown <= max, rule, `${shown} ${product.name} are in stock, by the books ${min} to ${max}`);
  }
}

/** Returns how many units of each product the session's page shows as in stock. */
async function comparePages({ caller, cast, records }: Scene, session: Session): Promise<Map<Product, number>> {
  const at = [session.id];
  const [overview, result, totals] = await Promise.all([
    caller.read(cast.merchant, 'getSaleOverview', { at }),
    caller.read(cast.merchant, 'getSaleResult', { at }),
    caller.read(cast.merchant, 'listSaleTotals', { query: { saleIds: session.id } }),
  ]);
  const soldBy = (itemId: string): number =>
    sum(
      records.orders.flatMap((order) => order.items.map((item) => (item.itemId === itemId ? soldOf(order, item) : 0))),
    );

  const left = new Map<Product, number>();
  for (const [product, itemId] of session.itemIds) {
    const [inGrid, inResult] = [overview, result].map(({ items }) => items.find((item: any) => item.itemId === itemId));
    const subject = `${product.name} in the grid of ${session.name}`;
    const { paid, awaitingPayment } = inGrid;
    same(rule, subject, { paid, awaitingPayment }, { paid: soldBy(itemId), awaitingPayment: 0 });
    same(rule, `${subject}, against its result`, unitsIn(inGrid), unitsIn(inResult));
    left.set(product, inGrid.left);
  }

  const { total, status, askedToAccept } = overview;
  const sold = sum([...session.itemIds.values()].map(soldBy));
  const [listed] = totals.items;
  same(rule, `sold in ${session.name}`, { page: total.paid, list: listed?.sold }, { page: sold, list: sold });
  same(rule, `${session.name} in the list of sales, against its page`, unitsIn(listed), unitsIn(total));
  const advice = result.advice.find(({ kind }: any) => kind === 'unsold');
  if (advice) same(rule, `unsold in the advice for ${session.name}`, advice.count, total.left + total.passedOn);
  if (status === 'ended' || status === 'cancelled')
    same(rule, `buyers with a price to accept in ${session.name}`, askedToAccept, 0);
  return left;
}

const unitsIn = (figures: any): object => Object.fromEntries(unitNames.map((name) => [name, figures[name]]));
