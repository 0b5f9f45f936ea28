import type { Actor } from '../caller.js';
import { asBuyer, learnOutcome, newBuyer, pulledRule, reserve, type Scene } from '../purchase.js';
import { isOver, type Product, type Session } from '../records.js';
import { awaited, demand } from '../waiting.js';
import { hourMs, timeOf, yuan, type World } from '../world.js';
import { act, openSessions, pick } from './act.js';

const nextSale = { name: "a neighbour's next sale" };

/** The records learn of the end of a pre-order only from its partner. */
const pullable = (world: World): Session[] =>
  world.records.preOrders.some(({ isOpen }) => isOpen) ? [] : openSessions(world);

/** Changes of which products are on sale. */
export const productActs = [
  act({
    does: 'staff pull a product from %, and restore it',
    weight: 2,
    sends: ['pullProducts', 'createEntryToken', 'createReservation', 'restoreProducts'],
    on: pullable,
    async play(scene, session, die) {
      const words = await pull(scene, session, die);
      await restoreAll(scene, session);
      return words;
    },
    isAlone: true,
  }),
  act({
    does: 'staff pull a product from %',
    weight: 2,
    sends: ['pullProducts', 'createEntryToken', 'createReservation'],
    // The records expect a raffle to serve its entries, and a session to pass on its units, whenever units are free.
    on: (world) => (world.records.raffle || world.records.sessions.length > 1 ? [] : pullable(world)),
    play: pull,
    isAlone: true,
  }),
  act({
    does: 'an operator restores the products of %',
    weight: 3,
    sends: ['restoreProducts'],
    on: ({ records }) => records.sessions.filter(({ pulled }) => pulled.size > 0),
    play: restoreAll,
    isAlone: true,
  }),
  act({
    does: 'a product is added to % and another dropped, while a buyer waits for it',
    weight: 0.5,
    sends: [
      'createSale',
      'submitSale',
      'approveSale',
      'updateSale',
      'approveProposal',
      'putQueueEntry',
      'withdrawSale',
    ],
    on: () => [nextSale],
    play: addAndDrop,
  }),
];

async function pull(scene: Scene, session: Session, die: number): Promise<string> {
  const { caller, cast, records } = scene;
  const product = pick(records.products, Math.floor(die / 2));
  const staff = pick([cast.merchant, cast.operator], die);
  const request = { at: [session.id], body: { itemIds: [session.itemIds.get(product)], reason: 'Walk' } };
  product.wasPulled = true;
  await caller.must(staff, 'pullProducts', request);
  session.pulled.add(product);
  const unpaid = records.orders.filter(
    (order) =>
      order.session === session && order.state === 'unpaid' && order.items.some((item) => item.product === product),
  );
  for (const order of unpaid) await learnOutcome(scene, order);
  // The units of these orders are free again, and buyers may be waiting for them.
  if (!records.raffle) {
    const order = await reserve(scene, session, new Map([[product, 1]]));
    demand(typeof order === 'string', pulledRule, `a buyer got ${product.name}`);
  }
  await caller.until(async () => {
    const { shown, units } = await readItem(scene, session, product);
    awaited(units.held === 0, pulledRule, `${units.held} of ${product.name} are held`);
    awaited(
      shown.pulled && shown.remaining + shown.unpaid === 0,
      'buyers see a pulled product as unavailable',
      JSON.stringify(shown),
    );
  });
  return `${product.name}, with ${unpaid.length} unpaid orders`;
}

export async function restoreAll(scene: Scene, session: Session): Promise<string> {
  const { caller, cast } = scene;
  const products = [...session.pulled];
  for (const product of products) {
    const body = { itemIds: [session.itemIds.get(product)], reason: 'Walk' };
    const before = await readItem(scene, session, product);
    demand(before.units.held === 0, pulledRule, `${before.units.held} of ${product.name} are held`);
    await caller.must(cast.operator, 'restoreProducts', { at: [session.id], body });
    session.pulled.delete(product);
    await caller.until(async () => {
      const { shown, units } = await readItem(scene, session, product);
      const isOffered = shown.remaining > 0 || units.left === 0 || shown.nextUnitsAt || isOver(session);
      awaited(!shown.pulled && isOffered, 'a restored product is on sale again', JSON.stringify({ shown, units }));
    });
  }
  return products.map(({ name }) => name).join(', ');
}

async function readItem(
  { caller, cast }: Scene,
  session: Session,
  product: Product,
): Promise<{ shown: any; units: any }> {
  const at = [session.id];
  const itemId = session.itemIds.get(product);
  const stock = await caller.read(null, 'getSaleStock', { at });
  const counted = await caller.read(cast.merchant, 'getSaleUnits', { at });
  return {
    shown: stock.items.find(({ id }: any) => id === itemId),
    units: counted.items.find((item: any) => item.itemId === itemId),
  };
}

/** The walk's own sessions are armed before its first act, so this needs another sale. Its merchant keeps it out of the records. */
async function addAndDrop(scene: Scene): Promise<string> {
  const { caller, cast, name } = scene;
  const merchant: Actor = { account: `${name}-neighbour`, role: 'merchant' };
  const item = (title: string) => ({ skuId: `${name}-${title}`, title, kind: 'goods', price: yuan(500), quota: 2 });
  const times = { opensAt: timeOf(Date.now() + 24 * hourMs), closesAt: timeOf(Date.now() + 25 * hourMs) };
  const body = { title: 'Tomorrow', ...times, challenge: 'none', items: [item('kept'), item('dropped')] };
  const sale = await caller.must(merchant, 'createSale', { body });
  const at = [sale.id];
  await caller.must(merchant, 'submitSale', { at });
  await caller.must(cast.approver, 'approveSale', { at });
  const buyer = asBuyer(newBuyer(scene));
  const [kept, dropped] = sale.items.map(({ id }: any) => id);
  await caller.until(async () => {
    const entry = await caller.send(buyer, 'putQueueEntry', {
      at,
      body: { items: [{ itemId: dropped, quantity: 1 }] },
    });
    awaited(entry.isAccepted, 'buyers can join the queue of an approved sale', JSON.stringify(entry.body));
  });
  await caller.must(merchant, 'updateSale', { at, body: { items: [item('kept'), item('added')] } });
  // A repeated request has replaced the first proposal.
  const { proposal } = await caller.read(merchant, 'getAdminSale', { at });
  await caller.must(cast.approver, 'approveProposal', { at, body: { proposedAt: proposal.proposedAt } });
  await caller.until(async () => {
    const ids = (await caller.read(null, 'getSale', { at })).items.map(({ id }: any) => id);
    awaited(
      ids.length === 2 && ids[0] === kept && ids[1] !== dropped,
      'an added product gets an ID of its own',
      ids.join(),
    );
    const { changes = [] } = await caller.read(buyer, 'getQueueEntry', { at });
    awaited(
      changes[0]?.kind === 'unavailable',
      'a buyer is told that her product was dropped',
      JSON.stringify(changes),
    );
  });
  await caller.must(cast.operator, 'withdrawSale', { at });
  return 'done';
}
