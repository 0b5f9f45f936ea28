import type { ProviderName } from '../../../support/payments/dashboards.js';
import { addPayment, priceOf, sum, takesOwnMoney } from '../books.js';
import type { Order, Payment } from '../books.js';
import { isStanding, keptOf, payerOf } from '../fate.js';
import { asBuyer, learnOutcome, outcomeOf, receiveOrder, receiveSuccessor, type Scene } from '../purchase.js';
import { awaited, demand } from '../waiting.js';
import { yuan } from '../world.js';
import { act, orders, pick } from './act.js';
import { isOwn } from './buyer.acts.js';

const paidWithMoney = orders((order) => isStanding(order) && payerOf(order) !== undefined);
const withOwnMoney = orders(({ payments }) => payments.some((one) => takesOwnMoney(one) && !one.isReturned));
/** A dashboard does not know what staff have paid in cash, and a refund there would count as one that the provider has refused. */
const paidAtProvider = orders((order) => {
  const payer = payerOf(order);
  return keptOf(order) > 0 && payer !== undefined && !takesOwnMoney(payer) && payer.refusal === 'never';
});

export const moneyActs = [
  act({
    does: "the shop's checkout takes the money for %",
    weight: 6,
    sends: ['reportMoney'],
    on: orders(
      (order, { features }) =>
        order.state !== 'paid' && order.payments.length === 0 && priceOf(order) > 0 && features.payment === 'online',
    ),
    play: takeMoney,
  }),
  act({
    does: "the buyer pays % a second time, in the shop's checkout",
    weight: 1,
    sends: ['reportMoney'],
    on: orders((order) => order.state === 'paid' && order.payments.length === 1 && isOwn(order)),
    async play({ caller, cast }, order) {
      addPayment(order, { takenBy: 'shop', reference: 'web-2', taken: priceOf(order) }).isSpare = true;
      await caller.must(cast.merchant, 'reportMoney', {
        at: [order.id],
        body: { state: 'captured', reference: 'web-2' },
      });
      return 'done';
    },
  }),
  act({
    does: 'staff refund all of %',
    weight: 3,
    sends: ['refundOrder'],
    on: orders(isStanding),
    play: (scene, order, die) => refund(scene, order, { units: pick(['sell', 'sell', 'missing'], die) }),
  }),
  act({
    does: 'staff refund an amount of %',
    weight: 2,
    sends: ['refundOrder'],
    on: paidWithMoney,
    play: (scene, order, die) => refund(scene, order, { amount: yuan(pick([100, 300, priceOf(order)], die)) }),
  }),
  act({
    does: 'staff refund one unit of %',
    weight: 4,
    sends: ['refundOrder'],
    on: (world) => paidWithMoney(world).filter(({ items }) => items.some(({ price }) => price > 0)),
    play(scene, order, die) {
      const { itemId } = pick(
        order.items.filter(({ price }) => price > 0),
        die,
      );
      return refund(scene, order, { items: [{ itemId, quantity: 1 }] });
    },
  }),
  act({
    does: "the merchant refunds % in the provider's dashboard",
    weight: 5,
    sends: [],
    on: paidAtProvider,
    play: (scene, order, die) => refundAtProvider(scene, order, die % 3 < 2 || keptOf(order) <= 100),
  }),
  act({
    does: 'the shop returns what it is told to for %',
    weight: 3,
    sends: ['reportMoney', 'settleRefund'],
    on: withOwnMoney,
    play: (scene, order, die) => returnMoney(scene, order, die % 3 === 2),
  }),
  act({
    does: 'the shop returns all money of % without being told',
    weight: 2,
    sends: ['reportMoney'],
    on: orders((order) => keptOf(order) > 0 && payerOf(order)?.takenBy === 'shop'),
    async play({ caller, cast }, order) {
      const payment = payerOf(order)!;
      payment.isReturned = true;
      const body = { state: 'refunded', reference: payment.reference };
      await caller.must(cast.merchant, 'reportMoney', { at: [order.id], body });
      order.end ??= 'sell';
      return 'done';
    },
    // Beside a refund by item, the report could mean that refund.
    isAlone: true,
  }),
];

/** The order may have ended, so the money may be late. Some orders have a coupon of 10%, so that each unit's share is whole. */
async function takeMoney(scene: Scene, order: Order): Promise<string> {
  const { caller, cast, books, features } = scene;
  const hasCoupon = books.orders.indexOf(order) % 3 === 2 && features.latePayment === 'refund';
  const coupon = hasCoupon ? priceOf(order) / 10 : 0;
  const payment = addPayment(order, { takenBy: 'shop', reference: 'web-1', taken: priceOf(order) - coupon });
  const body = { state: 'captured', reference: 'web-1', ...(coupon > 0 && { paid: yuan(payment.taken) }) };
  const at = [order.id];
  const { paymentId, refunds } = await caller.must(cast.merchant, 'reportMoney', { at, body });
  const outcome = await learnOutcome(scene, order);
  if (order.state === 'paid') {
    payment.isSpare = refunds.some(({ id }: any) => id === paymentId);
    return `${payment.taken}, ${outcome}${payment.isSpare ? ', and the money must go back' : ''}`;
  }
  const replacedBy = await caller.until(async () => {
    const told = await caller.read(cast.merchant, 'getStaffOrder', { at });
    const isRefunded = told.refunds.some((one: any) => one.paymentId === paymentId);
    awaited(told.replacedBy !== undefined || isRefunded, 'late money buys the units again, or goes back', order.name);
    return told.replacedBy as string | undefined;
  });
  if (replacedBy === undefined) return `${payment.taken}, too late${await noteDearerOrder(scene, order)}`;
  const successor = await receiveSuccessor(scene, order, replacedBy);
  order.payments.splice(order.payments.indexOf(payment), 1);
  addPayment(successor, payment);
  return `${payment.taken}, late: it buys ${successor.name}, ${await learnOutcome(scene, successor)}`;
}

/** A lower price can cost a new order its free shipping. Then the late money goes back, and the new order waits for a payment. */
async function noteDearerOrder(scene: Scene, late: Order): Promise<string> {
  if (scene.features.shipping === 'none' || !isOwn(late)) return '';
  const { items } = await scene.caller.read(asBuyer(late.buyer), 'listMyOrders');
  const added = items.find(
    ({ id, state }: any) => state === 'ORDERED' && !scene.books.orders.some((one) => one.id === id),
  );
  return added ? `, and too little for ${(await receiveOrder(scene, added.id, late.buyer)).name}` : '';
}

async function refundAtProvider(scene: Scene, order: Order, isWhole: boolean): Promise<string> {
  const { caller, cast, dashboards, reached } = scene;
  const { takenBy, reference, taken } = payerOf(order)!;
  const amount = isWhole ? taken : 100;
  // Written first, because the provider's notice may end the order before its answer is here.
  order.refundedAtProvider += amount;
  const isMade = await dashboards.refund(takenBy as ProviderName, reference, amount);
  if (isMade) reached.push([`${isWhole ? 'the rest' : 'a part'} is refunded in the dashboard`, takenBy]);
  if (!isWhole) return isMade ? `${amount} go back` : 'nothing is left';
  await caller.until(async () => {
    const { state, money } = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
    awaited(state === 'RELEASED' || money.left.amount === 0, "the platform learns of a provider's refund", order.name);
  });
  return isMade ? 'all that is left goes back' : 'nothing is left';
}

export async function refund(
  { caller, cast, reached }: Scene,
  order: Order,
  what: Record<string, any>,
): Promise<string> {
  const answer = await caller.send(cast.merchant, 'refundOrder', { at: [order.id], body: { reason: 'Walk', ...what } });
  const item = order.items.find(({ itemId }) => itemId === what['items']?.[0].itemId);
  const named = [item?.product.name, what['shipping'] && 'the fee'].filter(Boolean).join(' and ');
  const asked = named || (what['amount']?.amount ?? `units: ${what['units']}`);
  if (!answer.isAccepted) return `${asked}, ${outcomeOf(answer)}`;
  const { amount, left, units } = answer.body;
  if (left.amount === 0 && !units) order.goesOnWithoutMoney = true;
  order.refundedByStaff += amount.amount;
  if (amount.amount > 0) reached.push(['staff refund', payerOf(order)?.takenBy ?? '']);
  if (item) item.refunded++;
  if (what['shipping']) {
    demand(!order.isFeeRefunded, 'a shipping fee is refunded once', order.name);
    order.isFeeRefunded = true;
  }
  // If the walk has not asked to write units off, the platform must find out by itself which have left.
  if (units) order.end = what['units'] === 'missing' ? 'missing' : (order.end ?? 'sell');
  const taken = payerOf(order)?.taken ?? 0;
  demand(
    order.refundedByStaff <= taken,
    'no refund is larger than what was taken',
    `${order.refundedByStaff} of ${taken}`,
  );
  return `${asked}, ${amount.amount} go back${units ? ', and the order ends' : ''}`;
}

/**
 * The shop makes the refunds that wait for it, and reports them. Of a partner's order it returns only parts.
 * @param isSettled an operator records each refund before the shop's report comes
 */
export async function returnMoney({ caller, cast }: Scene, order: Order, isSettled: boolean): Promise<string> {
  const at = [order.id];
  const told = await caller.read(cast.merchant, 'getStaffOrder', { at });
  const made: number[] = [];
  for (const { id, paymentId, amount, madeAt } of told.refunds) {
    const { reference } = told.payments.find((one: any) => one.id === paymentId) ?? {};
    const payment = order.payments.find((one) => takesOwnMoney(one) && one.reference === reference);
    if (!payment || madeAt !== null) continue;
    // The refund that ends a partner's order is the partner's. What still waits after its report is a part.
    const isShops = payment.takenBy === 'partner' ? !told.refunding || payment.isReturned : !payment.isReturned;
    if (!isShops) continue;
    payment.returns.set(id, amount.amount);
    made.push(amount.amount);
    const detail = `${order.name}: ${returnedOf(payment)} of ${payment.taken}`;
    demand(returnedOf(payment) <= payment.taken, 'no refund is larger than what was taken', detail);
    if (isSettled)
      await caller.send(cast.operator, 'settleRefund', { at: [id], body: { by: 'staff', reason: 'In cash' } });
    await caller.must(cast.merchant, 'reportMoney', { at, body: { state: 'refunded', reference, refundId: id } });
  }
  return made.length === 0 ? 'nothing' : `${made.join(' and ')}${isSettled ? ', which an operator records first' : ''}`;
}

export const returnedOf = ({ isReturned, taken, returns }: Payment): number =>
  isReturned ? taken : sum([...returns.values()]);
