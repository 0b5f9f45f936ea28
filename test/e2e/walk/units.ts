import { personKey } from '@floodgate/contracts';
import { isOver, isVoucher, sum } from './records.js';
import type { Item, Order, Product, Session } from './records.js';
import { goneOf, redeemedOf, soldOf } from './fate.js';
import { productLimitOf } from './features.js';
import type { Scene } from './purchase.js';
import { awaited, demand, same } from './waiting.js';

export const writeOffRule = 'a unit that never left is not written off, unless staff asked for it';
const givenRule = 'a session offers only its own units, and the leftovers of the session that it names';
const sumRule = 'offered = kept by buyers + free + written off + passed on';

/** No order may be unpaid. A voucher for which no code is left may be written off, too. */
export async function compareWriteOffs(scene: Scene): Promise<void> {
  const { caller, cast, records, features } = scene;
  const audits = await Promise.all(
    records.sessions.map(({ id }) => caller.read(cast.auditor, 'auditSale', { at: [id] })),
  );
  for (const product of records.products) {
    const lines = linesOf(scene, (item) => item.product === product);
    const hasCodes = product.kind === 'goods' || features.codes === 'spare';
    for (const [order, item] of lines) if (isVoucher(item)) compareVoucher(order, item, hasCodes);
    const most = sum(lines.map(([order, item]) => goneOf(order, item)[1] - soldOf(order, item)));
    const shown = sum(records.sessions.map(({ itemIds }, at) => rowOf(audits[at], itemIds.get(product)!).burned));
    const detail = `${shown} ${product.name} are written off, by the books at most ${most}`;
    awaited(shown <= most || !hasCodes, writeOffRule, detail);
  }
}

/** Result, lists and audit must have the same units, and those of the records. No order may be unpaid. */
export async function compareUnits(scene: Scene): Promise<void> {
  const { products, sessions } = scene.records;
  const figures = await Promise.all(sessions.map((session) => compareSession(scene, session)));
  const lostWaves = sum(sessions.filter(isOver).map(({ waveUnits }) => waveUnits));
  for (const product of products) {
    const rows = figures.map((ofSession) => ofSession.get(product)!);
    for (const [at, { name, ownUnits }] of sessions.entries()) {
      const leftovers = scene.features.stock === 'own' ? 0 : (rows[at - 1]?.passedOn ?? 0);
      const given = ownUnits.get(product)! + leftovers;
      const { units } = rows[at]!;
      awaited(units <= given, givenRule, `${name} has offered ${units} ${product.name}, and was given ${given}`);
    }
    const offered = sum(rows.map(({ units, passedOn }) => units - passedOn));
    const detail = `${offered} ${product.name} were offered, by the books ${product.units}`;
    awaited(offered <= product.units && offered >= product.units - lostWaves, sumRule, detail);
  }
}

/** The goods are the sizes of one product. No order may be unpaid. */
export async function compareProductLimit({ records, features }: Scene): Promise<void> {
  const limit = productLimitOf(features) ?? Infinity;
  const byPerson = Map.groupBy(records.orders, ({ session, buyer }) => `${session.id} ${personKey(buyer)}`);
  for (const orders of byPerson.values()) {
    const kept = sum(orders.flatMap((order) => order.items.map((item) => (isVoucher(item) ? 0 : soldOf(order, item)))));
    const detail = `${orders.map(({ name }) => name).join(', ')} have ${kept} units`;
    demand(kept <= limit, 'no buyer keeps more of a product than its limit', detail);
  }
}

interface Offered {
  units: number;
  passedOn: number;
}

/** Returns the units of each product that the session has offered, and how many of them it has passed on. */
async function compareSession(scene: Scene, session: Session): Promise<Map<Product, Offered>> {
  const { caller, cast } = scene;
  const at = [session.id];
  const [result, audit, list, totals] = await Promise.all([
    caller.read(cast.merchant, 'getSaleResult', { at }),
    caller.read(cast.auditor, 'auditSale', { at }),
    caller.read(cast.merchant, 'countSoldItems', { at }),
    caller.read(cast.merchant, 'listSaleTotals', { query: { saleIds: session.id } }),
  ]);

  const figures = new Map<Product, Offered>();
  for (const [product, itemId] of session.itemIds) {
    const subject = `${product.name} in ${session.name}`;

    const { units, sold, left, writtenOff, passedOn } = rowOf(result, itemId);
    const audited = rowOf(audit, itemId);
    const recorded = sum(linesOf(scene, (item) => item.itemId === itemId).map(([order, item]) => soldOf(order, item)));
    const shown = { result: sold, list: rowOf(list, itemId)?.sold ?? 0, audit: audited.sold };
    same(sumRule, `sold ${subject}`, shown, { result: recorded, list: recorded, audit: recorded });
    const terms = `${sold} + ${left} + ${writtenOff} + ${passedOn}`;
    awaited(units === sold + left + writtenOff + passedOn, sumRule, `the result of ${subject}: ${units} ≠ ${terms}`);
    const isAudited = writtenOff === audited.burned && left === audited.available;
    awaited(isAudited, sumRule, `${subject}: the result has ${terms}, the audit ${JSON.stringify(audited)}`);
    figures.set(product, { units, passedOn });
  }

  for (const name of ['units', 'sold', 'left', 'writtenOff', 'passedOn']) {
    const inResult = sum(result.items.map((item: any) => item[name]));
    same(sumRule, `${name} of ${session.name} in the list of sales`, totals.items[0]?.[name], inResult);
  }
  return figures;
}

/** Refunds take the unused vouchers first, so the sequence of refunds and redemptions does not matter. */
function compareVoucher(order: Order, item: Item, hasCodes: boolean): void {
  const subject = `${item.product.name} of ${order.name}`;
  const unused = Math.min(item.refunded, item.quantity - redeemedOf(item));
  demand(item.freed <= unused, 'a unit that has left is not sold again', subject);
  demand(!hasCodes || item.freed >= unused - item.writeOffsRequested, writeOffRule, subject);
}

const rowOf = ({ items }: any, itemId: string) => items.find((item: any) => item.itemId === itemId);

const linesOf = ({ records }: Scene, fits: (item: Item) => boolean): [Order, Item][] =>
  records.orders.flatMap((order) => order.items.filter(fits).map((item): [Order, Item] => [order, item]));
