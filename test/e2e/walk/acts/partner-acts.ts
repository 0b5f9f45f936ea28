import { randomUUID } from 'node:crypto';
import { addPayment, priceOf } from '../records.js';
import type { Order, PreOrder, Product } from '../records.js';
import { isStanding, payerOf } from '../fate.js';
import { outcomeOf, receiveCodes, receiveOrder, type Scene } from '../purchase.js';
import { awaited, demand } from '../waiting.js';
import type { World } from '../world.js';
import { act, orders, pick } from './act.js';

const offers = ({ features, records }: World): Product[] =>
  features.partner ? records.products.filter(({ name }) => name === 'ticket') : [];
const preOrders = ({ records }: World): PreOrder[] => records.preOrders.filter(({ isOpen }) => isOpen);

const noSaleInRaffle = 'a partner sells no unit of a raffle';

export const partnerActs = [
  act({
    does: 'the partner sells a %',
    weight: 7,
    sends: ['issueForPartner'],
    on: offers,
    play: (scene, product, die) => issue(scene, { name: newId(), product, quantity: pick([1, 2], die), isOpen: false }),
  }),
  act({
    does: 'the partner pre-orders a %',
    weight: 2,
    sends: ['preOrderForPartner'],
    on: offers,
    async play({ caller, cast, records, name }, product) {
      const preOrder = { name: newId(), product, quantity: 1, isOpen: true };
      const request = { at: [name, preOrder.name], body: { skuId: product.skuId, quantity: 1 } };
      const { state } = await caller.must(cast.partner, 'preOrderForPartner', request);
      demand(!records.raffle || state === 'REFUSED', noSaleInRaffle, state);
      if (!records.raffle) records.preOrders.push(preOrder);
      return `${preOrder.name}, ${state}`;
    },
  }),
  act({
    does: 'the partner asks for the codes of %',
    weight: 4,
    sends: ['issueForPartner'],
    on: preOrders,
    play: issue,
  }),
  act({
    does: 'the partner cancels %',
    weight: 1,
    sends: ['refundForPartner'],
    on: preOrders,
    play: cancelPreOrder,
    isAlone: true,
  }),
  act({
    does: 'the partner refunds %',
    weight: 4,
    sends: ['refundForPartner'],
    on: orders((order) => isStanding(order) && payerOf(order)?.takenBy === 'partner'),
    async play(scene, order, die) {
      const checksFirst = die % 3 > 0;
      const wasRedeemed = order.items[0]!.codes[0]!.state === 'redeemed';
      const response = checksFirst ? await refund(scene, order, false) : null;
      if (response?.isAccepted === false) return outcomeOf(response);
      demand(!(checksFirst && wasRedeemed), 'a partner learns that a voucher was redeemed', order.name);
      await returnAll(scene, order);
      return checksFirst ? 'done' : 'done, without asking';
    },
  }),
];

export async function cancelPreOrder({ caller, cast, name }: Scene, preOrder: PreOrder): Promise<string> {
  preOrder.isOpen = false;
  return (await caller.must(cast.partner, 'refundForPartner', { at: [name, preOrder.name], body: {} })).state;
}

/** The partner returns what is left of a voucher's price, and reports it. */
export async function returnAll(scene: Scene, order: Order): Promise<void> {
  order.payments[0]!.isReturned = true;
  const response = await refund(scene, order, true);
  demand(response.isAccepted, "a partner's report of a refund is accepted", outcomeOf(response));
  order.end ??= 'sell';
}

function refund({ caller, cast, name }: Scene, { payments, items }: Order, made: boolean) {
  const body = { codes: [items[0]!.codes[0]!.text], made };
  return caller.send(cast.partner, 'refundForPartner', { at: [name, payments[0]!.reference], body });
}

/** Each voucher becomes an order of its own. */
async function issue(scene: Scene, wanted: PreOrder): Promise<string> {
  const { caller, cast, name } = scene;
  const request = { at: [name, wanted.name], body: { skuId: wanted.product.skuId, quantity: wanted.quantity } };
  const { state, reason, vouchers } = await caller.until(async () => {
    const result = await caller.must(cast.partner, 'issueForPartner', request);
    awaited(result.state !== 'ISSUING', "a partner's order gets its result", wanted.name);
    return result;
  });
  demand(!scene.records.raffle || state === 'FAILED', noSaleInRaffle, state);
  wanted.isOpen = false;
  if (state === 'FAILED') await demandUnpaid(scene, wanted);
  if (state !== 'ISSUED') return `${state} (${reason})`;
  const names: string[] = [];
  for (const { orderId, code } of vouchers) {
    const order = await receiveOrder(scene, orderId, `partner:${name}`, null);
    addPayment(order, { takenBy: 'partner', reference: wanted.name, taken: priceOf(order) });
    receiveCodes(scene, order.items[0]!, [code]);
    order.state = 'paid';
    names.push(`${order.name} in ${order.session.name}`);
  }
  return names.join(' and ');
}

/** An order may fail because no unit is left, but never for lack of codes after its payment was accepted. */
async function demandUnpaid({ caller, cast, records }: Scene, { name: reference }: PreOrder): Promise<void> {
  for (const session of records.sessions) {
    const { items } = await caller.read(cast.merchant, 'listSaleOrders', { at: [session.id], query: { reference } });
    for (const { id } of items) {
      const { cause } = await caller.read(cast.merchant, 'getStaffOrder', { at: [id] });
      demand(cause !== 'codes-missing', "nobody pays for something that can't be delivered", reference);
    }
  }
}

const newId = (): string => `A-${randomUUID().slice(0, 8)}`;
