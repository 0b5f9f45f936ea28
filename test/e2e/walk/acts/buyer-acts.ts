import { hasAccount, isOver } from '../records.js';
import type { Order, Product, Session } from '../records.js';
import { freeOf } from '../fate.js';
import {
  asBuyer,
  describeOrder,
  giveRecipient,
  learnOutcome,
  outcomeOf,
  payOnline,
  providerOf,
  reserve,
  startPayment,
} from '../purchase.js';
import type { Scene } from '../purchase.js';
import { endTimeToPay } from '../time-travel.js';
import { demand } from '../waiting.js';
import type { World } from '../world.js';
import { act, openSessions, orders, pick } from './act.js';

export const payable = orders(({ state }, { features }) => state === 'unpaid' && features.payment === 'online');

export function withUnits(world: World): Session[] {
  const open = !world.records.raffle && inStock(world).length > 0 ? openSessions(world) : [];
  // A shared stock is in the earliest open session.
  return world.features.stock === 'shared' ? open.slice(0, 1) : open;
}

export const buyerActs = [
  act({
    does: 'a buyer buys in %',
    weight: 14,
    sends: ['createEntryToken', 'createReservation', 'setRecipient', 'startPayment', 'usePaymentPage'],
    on: withUnits,
    async play(scene, session, die) {
      const order = await reserve(scene, session, basket(scene, die));
      if (typeof order === 'string') return order;
      const paysNow = order.state === 'unpaid' && scene.features.payment === 'online';
      return `${describeOrder(order)}, ${paysNow ? await payOnline(scene, order, 'capture') : order.state}`;
    },
  }),
  act({
    does: 'a buyer reserves in %',
    weight: 6,
    sends: ['createEntryToken', 'createReservation'],
    on: withUnits,
    async play(scene, session, die) {
      const order = await reserve(scene, session, basket(scene, die));
      return typeof order === 'string' ? order : describeOrder(order);
    },
  }),
  act({
    does: 'the buyer pays %',
    weight: 4,
    sends: ['setRecipient', 'startPayment', 'usePaymentPage'],
    on: payable,
    play: (scene, order) => payOnline(scene, order, 'capture'),
  }),
  act({
    does: 'the buyer waits for a turn at Stripe to pay %',
    weight: 2,
    sends: ['setRecipient', 'startPayment'],
    on: (world) => payable(world).filter((order) => providerOf(world, order) === 'stripe'),
    async play(scene, order) {
      const { caller, stripe } = scene;
      const [buyer, at] = [asBuyer(order.buyer), [order.id]];
      const deadline = async (): Promise<number> =>
        Date.parse((await caller.read(buyer, 'getReservation', { at })).payBy);
      const before = await deadline();
      const started = await stripe.throttleOnce(order.id, () => startPayment(scene, order, 'stripe'));
      const after = await deadline();
      demand(after >= before, 'waiting never shortens the time to pay', order.name);
      // A payment that was already open needs no new call, and so no wait.
      return `${outcomeOf(started)}, with ${after > before ? 'more' : 'the same'} time to pay`;
    },
    isAlone: true,
  }),
  act({
    does: 'the merchant gives % more time',
    weight: 2,
    sends: ['extendOrder'],
    on: (world) => payable(world).filter(({ session }) => !session.isWithdrawn),
    async play({ caller, cast }, order) {
      const at = [order.id];
      const deadline = async (): Promise<number> =>
        Date.parse((await caller.read(asBuyer(order.buyer), 'getReservation', { at })).payBy);
      const extendTo = (ms: number) =>
        caller.send(cast.merchant, 'extendOrder', { at, body: { payBy: new Date(ms).toISOString() } });
      const beforeMs = await deadline();
      demand(!(await extendTo(beforeMs - 60_000)).isAccepted, 'a deadline never shrinks', order.name);
      const extended = await extendTo(beforeMs + 600_000);
      const promisedMs = beforeMs + (extended.isAccepted ? 600_000 : 0);
      demand((await deadline()) >= promisedMs, 'the buyer sees the new deadline', order.name);
      return outcomeOf(extended);
    },
    isAlone: true,
  }),
  act({
    does: 'the bank declines the payment of %',
    weight: 3,
    sends: ['setRecipient', 'startPayment', 'usePaymentPage'],
    on: payable,
    play: (scene, order) => payOnline(scene, order, 'decline'),
  }),
  act({
    does: 'the buyer opens another provider for %, and does not pay there',
    weight: 2,
    sends: ['setRecipient', 'startPayment'],
    on: payable,
    play: async (scene, order) => outcomeOf(await startPayment(scene, order, providerOf(scene, order, 1))),
    isAlone: true,
  }),
  act({
    does: 'the buyer or the support cancels %',
    weight: 2,
    sends: ['cancelOrder', 'cancelBuyersOrder'],
    on: orders(({ state }) => state === 'unpaid'),
    play: (scene, order, die) => cancel(scene, order, pick(['buyer', 'support'] as const, die)),
  }),
  act({
    does: 'the time to pay % is over',
    weight: 3,
    sends: [],
    on: orders(({ state }) => state === 'unpaid'),
    async play(scene, order) {
      await endTimeToPay(scene, order);
      return learnOutcome(scene, order);
    },
  }),
  act({
    does: 'the buyer says who gets %',
    weight: 5,
    sends: ['setRecipient'],
    on: orders((order, { features }) => features.recipient !== 'none' && hasAccount(order)),
    play: (scene, order, die) => giveRecipient(scene, order, pick(['AT', 'DE'], die)),
    // A replacing order copies the recipient at some moment.
    isAlone: true,
  }),
  act({
    does: 'the shop puts its reference on %',
    weight: 1,
    sends: ['setReservationReference'],
    on: orders((order) => hasAccount(order) && order.reference === null),
    async play({ caller, cast }, order) {
      const body = { reference: `shop's ${order.name}` };
      const response = await caller.send(cast.merchant, 'setReservationReference', { at: [order.id], body });
      if (response.isAccepted) order.reference = body.reference;
      return outcomeOf(response);
    },
    isAlone: true,
  }),
];

export async function cancel(scene: Scene, order: Order, who: 'buyer' | 'support'): Promise<string> {
  const { caller, cast } = scene;
  const at = [order.id];
  const response = await (who === 'buyer'
    ? caller.send(asBuyer(order.buyer), 'cancelOrder', { at })
    : caller.send(cast.support, 'cancelBuyersOrder', { at, body: { reason: 'The buyer asked' } }));
  return `${outcomeOf(response)}, ${await learnOutcome(scene, order)}`;
}

/** Only what the records say, to draw few acts that must be refused. */
function leftOf({ records }: World, product: Product): number {
  const unpaid = records.orders.filter(({ state, session }) => state === 'unpaid' && !isOver(session));
  const held = unpaid.flatMap(({ items }) => items).filter((item) => item.product === product);
  return held.reduce((left, { quantity }) => left - quantity, freeOf(records, product, true)[1]);
}

export const inStock = (world: World): Product[] =>
  world.records.products.filter((product) => leftOf(world, product) > 0);
export const soldOut = (world: World): Product[] =>
  world.records.products.filter((product) => leftOf(world, product) <= 0);

/** One of everything, one product alone, or two units of one and one of the others. */
export function basket(world: World, die: number): Map<Product, number> {
  const products = inStock(world);
  const chosen = pick(products, Math.floor(die / 3));
  const kind = pick(['everything', 'one', 'more'], die);
  const most = kind === 'more' ? Math.min(2, leftOf(world, chosen)) : 1;
  return new Map((kind === 'one' ? [chosen] : products).map((product) => [product, product === chosen ? most : 1]));
}
