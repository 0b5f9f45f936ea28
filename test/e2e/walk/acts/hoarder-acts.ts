import type { Order, Product, Session } from '../records.js';
import { catalogue, type ProductName } from '../features.js';
import { asBuyer, newBuyer, reserve, spellingOf, type Scene } from '../purchase.js';
import { awaited, demand } from '../waiting.js';
import type { World } from '../world.js';
import { act, openSessions, pick } from './act.js';
import { cancel, inStock } from './buyer-acts.js';

/** Free products are paid at once. */
const hoardable = (world: World): Product[] =>
  inStock(world).filter(({ name }) => catalogue[name as ProductName].price > 0);
const isTooMany = (result: Order | string): boolean =>
  typeof result === 'string' && result.includes('unpaid reservations');

export const hoarderActs = [
  act({
    does: 'a hoarder reserves and cancels in % up to the limit, and the support resets the count',
    weight: 3,
    sends: ['createEntryToken', 'createReservation', 'cancelOrder', 'resetUnpaidReservations'],
    on: (world) => (world.features.unpaidReservations && hoardable(world).length > 0 ? openSessions(world) : []),
    play: (scene, session, die) => hoard(scene, session, new Map([[pick(hoardable(scene), die), 1]])),
    isAlone: true,
  }),
];

async function hoard(scene: Scene, session: Session, wanted: ReadonlyMap<Product, number>): Promise<string> {
  const { caller, cast, features } = scene;
  const hoarder = newBuyer(scene);
  let attempts = 0;
  const again = () => reserve(scene, session, wanted, spellingOf(hoarder, ++attempts));
  for (let round = 1; round <= features.unpaidReservations!; round++) {
    const order = await again();
    demand(!isTooMany(order), 'a buyer below the limit of unpaid reservations can reserve', `round ${round}`);
    if (typeof order === 'string') return `round ${round} is ${order}`;
    await cancel(scene, order, 'buyer');
  }
  const refused = await again();
  demand(typeof refused === 'string', 'a buyer at the limit of unpaid reservations gets no unit', hoarder);
  // The sale may be sold out by now.
  if (!isTooMany(refused)) return 'refused for another reason';
  const body = { saleId: session.id, reason: 'The buyer asked' };
  await caller.must(cast.support, 'resetUnpaidReservations', { at: [hoarder], body });
  const { left } = await caller.read(asBuyer(hoarder), 'getUnpaidReservations', { at: [session.id] });
  demand(left === features.unpaidReservations, 'a reset forgives all abandoned reservations', `${left} are left`);
  const order = await caller.until(async () => {
    const result = await again();
    awaited(!isTooMany(result), 'a buyer can reserve again after a reset', hoarder);
    return result;
  });
  return `refused, and after the reset ${typeof order === 'string' ? order : `gets ${order.name}`}`;
}
