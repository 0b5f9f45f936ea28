import { randomUUID } from 'node:crypto';
import type { CallResponse } from '../caller.js';
import { isStanding, isWithShop } from '../fate.js';
import { describeOrder, learnOutcome, newBuyer, outcomeOf, receiveOrder, type Scene } from '../purchase.js';
import { addPayment, isOver, priceOf } from '../records.js';
import type { Offer, Order, Placement, Product, Session } from '../records.js';
import { askWithTotal } from '../totals.js';
import { demand } from '../waiting.js';
import type { World } from '../world.js';
import { act, orders } from './act.js';
import { basket, withUnits } from './buyer-acts.js';

const sellsThroughShop = (world: World): Session[] =>
  world.features.payment === 'shop' && world.features.firstCome ? withUnits(world) : [];
const placed = orders(({ placement }) => placement !== undefined);
/** A free order is sold as soon as it is placed. */
const priced = (world: World): Order[] => placed(world).filter((order) => priceOf(order) > 0);
const isFreeWithShop = (order: Order): boolean =>
  priceOf(order) === 0 && isStanding(order) && order.items.every((item) => isWithShop(order, item));

const releaseRule = 'a released order number is never sold';

/** The calls of a shop that has its own order system. Its refunds are in shop-refund-acts.ts. */
export const shopOrderActs = [
  act({
    does: "the shop's server sells in %",
    weight: 14,
    sends: ['placeShopOrder', 'confirmShopOrder'],
    on: sellsThroughShop,
    async play(scene, session, die) {
      const order = await place(scene, session, basket(scene, die));
      if (typeof order === 'string') return order;
      return `${describeOrder(order)}, ${order.state === 'unpaid' ? await confirm(scene, order) : order.state}`;
    },
  }),
  act({
    does: "the shop's server places an order in %",
    weight: 10,
    sends: ['placeShopOrder'],
    on: sellsThroughShop,
    async play(scene, session, die) {
      const order = await place(scene, session, basket(scene, die));
      return typeof order === 'string' ? order : describeOrder(order);
    },
  }),
  act({
    does: "the shop's server confirms %",
    weight: 10,
    sends: ['confirmShopOrder'],
    on: priced,
    play: confirm,
  }),
  act({
    does: "the shop's server releases %",
    weight: 6,
    sends: ['releaseShopOrder'],
    on: priced,
    async play(scene, order) {
      const response = await release(scene, order.placement!);
      const outcome = await learnOutcome(scene, order);
      if (response.isAccepted) demand(!isStanding(order), releaseRule, order.name);
      else demand(order.state === 'paid', 'only a confirmed order refuses its release', order.name);
      return `${outcomeOf(response)}, ${outcome}`;
    },
    // A refund at the same moment would decide the answer.
    isAloneWith: ({ state }) => state === 'paid',
  }),
  act({
    does: "the shop's server releases the free %",
    weight: 4,
    sends: ['releaseShopOrder'],
    on: (world) => placed(world).filter(isFreeWithShop),
    async play(scene, order) {
      const response = await release(scene, order.placement!);
      demand(response.isAccepted, 'a free order can be released', `${order.name}: ${outcomeOf(response)}`);
      order.shopDelivery = 'back';
      order.end = 'sell';
      return 'its units come back';
    },
    isAlone: true,
  }),
  act({
    does: "the shop's server places % again",
    weight: 4,
    sends: ['placeShopOrder'],
    on: placed,
    async play(scene, order) {
      const response = await send(scene, order.placement!);
      const isAlive = !isOver(order.session) && (order.state === 'unpaid' || isStanding(order));
      const isRight = response.isAccepted ? response.body.id === order.id && order.state !== 'released' : !isAlive;
      demand(isRight, 'a repeated call gets the same order while that lasts', `${order.name}: ${outcomeOf(response)}`);
      return outcomeOf(response);
    },
    isAlone: true,
  }),
  act({
    does: "the shop's server uses the number of % for another customer",
    weight: 2,
    sends: ['placeShopOrder'],
    on: placed,
    async play(scene, order) {
      const { number, body } = order.placement!;
      const response = await send(scene, { number, body: { ...body, customer: newCustomer(scene) } }, true);
      demand(!response.isAccepted, 'an order number has one customer', order.name);
      return outcomeOf(response);
    },
  }),
  act({
    does: 'a release overtakes its reservation in %',
    weight: 4,
    sends: ['releaseShopOrder', 'placeShopOrder'],
    on: sellsThroughShop,
    async play(scene, session, die) {
      const placement = newPlacement(scene, session, basket(scene, die));
      const released = await release(scene, placement);
      demand(released.isAccepted, 'an unused order number can be released', outcomeOf(released));
      const response = await send(scene, placement);
      demand(!response.isAccepted, releaseRule, placement.number);
      return outcomeOf(response);
    },
  }),
];

/** The shop has taken the price, and refunds it at once if the order was not sold. */
async function confirm(scene: Scene, order: Order): Promise<string> {
  const { number } = order.placement!;
  const response = await scene.caller.send(scene.cast.shopServer, 'confirmShopOrder', { at: [number], body: {} });
  if (response.isAccepted) addPayment(order, { takenBy: 'shop', reference: number, taken: priceOf(order) });
  const outcome = await learnOutcome(scene, order);
  const detail = `${order.name} is ${outcome}: ${outcomeOf(response)}`;
  demand(response.isAccepted === (order.state === 'paid'), 'a confirmation says whether the order is sold', detail);
  return response.isAccepted ? outcome : `not sold, ${outcome}`;
}

/** Returns the order, or why there is none. */
async function place(scene: Scene, session: Session, wanted: ReadonlyMap<Product, number>): Promise<Order | string> {
  let placement!: Placement;
  const { response, offer } = await askWithTotal(scene, session, wanted, (maxTotal) => {
    // Postgres may be the one to refuse a total, which uses the number up.
    placement = newPlacement(scene, session, wanted, maxTotal);
    return send(scene, placement);
  });
  return response.isAccepted ? receive(scene, response, placement, offer) : outcomeOf(response);
}

async function receive(scene: Scene, { body }: CallResponse, placement: Placement, offer: Offer): Promise<Order> {
  const lines = body.items.map(({ skuId, quantity }: any) => `${quantity} ${skuId}`).toSorted();
  const asked = placement.body.items.map(({ skuId, quantity }) => `${quantity} ${skuId}`).toSorted();
  const isAsked = body.shopOrderNumber === placement.number && lines.join() === asked.join();
  demand(isAsked, "a shop's order has its number and its cart", JSON.stringify(body));
  const order = await receiveOrder(scene, body.id, placement.body.customer.id, offer, false);
  return Object.assign(order, { placement, isFreeWin: priceOf(order) === 0 });
}

function newPlacement(
  world: World,
  { id }: Session,
  wanted: ReadonlyMap<Product, number>,
  maxTotal?: object,
): Placement {
  const items = [...wanted].map(([{ skuId }, quantity]) => ({ skuId, quantity }));
  return { number: `SO-${randomUUID()}`, body: { saleId: id, customer: newCustomer(world), items, maxTotal } };
}

const newCustomer = (world: World) => ({ id: newBuyer(world), ip: '198.18.0.1' });

const send = ({ caller, cast }: Scene, { number, body }: Placement, isInvalid = false): Promise<CallResponse> =>
  caller.send(cast.shopServer, 'placeShopOrder', { at: [number], body, isInvalid });

const release = ({ caller, cast }: Scene, { number }: Placement): Promise<CallResponse> =>
  caller.send(cast.shopServer, 'releaseShopOrder', { at: [number] });
