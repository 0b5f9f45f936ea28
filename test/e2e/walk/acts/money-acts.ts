import type { ProviderName } from '../../../support/payments/dashboards.js';
import { hasAccount, addPayment, priceOf, sum, takesOwnMoney } from '../records.js';
import type { Order, Payment } from '../records.js';
import { isStanding, keptOf, payerOf } from '../fate.js';
import { asBuyer, learnOutcome, outcomeOf, receiveSuccessor, type Scene } from '../purchase.js';
import { awaitKeptMoney, refund } from '../refunds.js';
import { awaited, demand } from '../waiting.js';
import { creditAmount, hasOpenWithdrawal } from '../buyer-withdrawals.js';
import { yuan } from '../world.js';
import { act, allOrders, orders, pick } from './act.js';
import { payable } from './buyer-acts.js';

const paidWithMoney = allOrders((order) => isStanding(order) && payerOf(order) !== undefined);
const withOwnMoney = allOrders(({ payments }) => payments.some((one) => takesOwnMoney(one) && !one.isReturned));
/** A dashboard does not know what staff have paid in cash, and a refund there would count as one that the provider has refused. */
const paidAtProvider = orders((order) => {
  const payer = payerOf(order);
  return (
    isStanding(order) && keptOf(order) > 0 && payer !== undefined && !takesOwnMoney(payer) && payer.refusal === 'never'
  );
});

export const moneyActs = [
  act({
    does: "the shop's checkout takes the money for %",
    weight: 6,
    sends: ['reportMoney'],
    on: orders(
      (order, { features }) =>
        order.state !== 'paid' &&
        order.payments.length === 0 &&
        priceOf(order) > 0 &&
        !order.placement &&
        features.payment !== 'at-pickup',
    ),
    play: takeMoney,
  }),
  act({
    does: "the shop's checkout holds %, while its buyer tries to cancel",
    weight: 3,
    sends: ['startShopCheckout', 'cancelOrder', 'cancelBuyersOrder', 'reportMoney'],
    on: (world) => payable(world).filter(({ session, payments }) => !session.isWithdrawn && payments.length === 0),
    play: (scene, order, die) => checkOut(scene, order, die % 3 < 2),
    isAlone: true,
  }),
  act({
    does: "the shop's checkout takes too much for %, and staff return the surplus",
    weight: 2,
    sends: ['reportMoney', 'refundOrder'],
    on: (world) => payable(world).filter(({ session }) => !session.isWithdrawn),
    play: takeSurplus,
    isAlone: true,
  }),
  act({
    does: "the buyer pays % a second time, in the shop's checkout",
    weight: 1,
    sends: ['reportMoney'],
    on: orders((order) => order.state === 'paid' && order.payments.length === 1 && hasAccount(order)),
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
    on: allOrders(isStanding),
    play: (scene, order, die) => refund(scene, order, { units: pick(['sell', 'sell', 'missing'], die) }),
  }),
  act({
    does: 'staff refund an amount of %',
    weight: 2,
    sends: ['refundOrder'],
    on: paidWithMoney,
    play: (scene, order, die) => refund(scene, order, { amount: yuan(pick([100, 300, priceOf(order)], die)) }),
    isAloneWith: hasOpenWithdrawal,
  }),
  act({
    does: 'staff refund one unit of %',
    weight: 6,
    sends: ['refundOrder'],
    on: allOrders(isStanding),
    play(scene, order, die) {
      const { itemId } = pick(order.items, die);
      const units = pick([{}, {}, { units: 'sell' }, { units: 'missing' }], Math.floor(die / 6));
      return refund(scene, order, { items: [{ itemId, quantity: 1 }], ...units });
    },
    isAloneWith: hasOpenWithdrawal,
  }),
  act({
    does: "the merchant refunds % in the provider's dashboard",
    weight: 5,
    sends: [],
    on: paidAtProvider,
    play: (scene, order, die) => refundAtProvider(scene, order, die % 3 < 2 || keptOf(order) <= 100),
    isAloneWith: hasOpenWithdrawal,
  }),
  act({
    does: 'the buyer disputes the payment of %',
    weight: 3,
    sends: [],
    on: (world) =>
      paidAtProvider(world).filter((order) => payerOf(order)!.takenBy === 'stripe' && !order.session.isWithdrawn),
    play: (scene, order, die) => dispute(scene, order, die % 2 === 0 ? 'won' : 'lost'),
    isAlone: true,
  }),
  act({
    does: 'the bank reverses the chargeback of %',
    weight: 6,
    sends: [],
    on: allOrders(({ chargeback }) => chargeback?.isReversed === false),
    async play({ stripe }, order) {
      const chargeback = order.chargeback!;
      chargeback.isReversed = true;
      await stripe.reverseDispute(payerOf(order)!.reference);
      return `the merchant has ${chargeback.amount} again`;
    },
    isAlone: true,
  }),
  act({
    does: 'the shop returns what it is told to for %',
    weight: 3,
    sends: ['reportMoney', 'settleRefund'],
    on: withOwnMoney,
    play: (scene, order, die) => returnMoney(scene, order, die % 3 === 2),
  }),
];

async function checkOut(scene: Scene, order: Order, isCharged: boolean): Promise<string> {
  const { caller, cast } = scene;
  const at = [order.id];
  const stolen = await caller.send(cast.merchant, 'startShopCheckout', { at, body: { accountId: 'someone-else' } });
  demand(!stolen.isAccepted, "nobody checks out another buyer's order", order.name);
  const body = { accountId: order.buyer, holdSeconds: 900 };
  const { amount } = await caller.must(cast.merchant, 'startShopCheckout', { at, body });
  demand(amount.amount === priceOf(order), "the shop is told the order's total", order.name);
  const cancelled = await caller.send(asBuyer(order.buyer), 'cancelOrder', { at });
  demand(!cancelled.isAccepted, 'a buyer cannot cancel while the shop is charging', order.name);
  if (isCharged) return takeMoney(scene, order);
  const ended = await caller.send(cast.merchant, 'cancelBuyersOrder', { at, body: { reason: 'Card declined' } });
  return `the shop cancels: ${outcomeOf(ended)}, ${await learnOutcome(scene, order)}`;
}

/** The order may have ended, so the money may be late. Some orders have a coupon of 10%, so that each unit's share is whole. */
export async function takeMoney(scene: Scene, order: Order): Promise<string> {
  const { caller, cast, records, features } = scene;
  const hasCoupon = records.orders.indexOf(order) % 3 === 2 && features.latePayment === 'refund';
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
    const reported = await caller.read(cast.merchant, 'getStaffOrder', { at });
    const isRefunded = reported.refunds.some((one: any) => one.paymentId === paymentId);
    awaited(
      reported.replacedBy !== undefined || isRefunded,
      'late money buys the units again, or goes back',
      order.name,
    );
    return reported.replacedBy as string | undefined;
  });
  if (replacedBy === undefined) return `${payment.taken}, too late`;
  const successor = await receiveSuccessor(scene, order, replacedBy);
  order.payments.splice(order.payments.indexOf(payment), 1);
  addPayment(successor, payment);
  return `${payment.taken}, late: it buys ${successor.name}, ${await learnOutcome(scene, successor)}`;
}

/** The surplus is no money of the order, so the records do not count its return as a refund. */
async function takeSurplus(scene: Scene, order: Order): Promise<string> {
  const { caller, cast } = scene;
  const at = [order.id];
  const surplus = 500;
  const { reference, taken } = addPayment(order, {
    takenBy: 'shop',
    reference: 'web-1',
    taken: priceOf(order) + surplus,
  });
  await caller.must(cast.merchant, 'reportMoney', { at, body: { state: 'captured', reference, paid: yuan(taken) } });
  const outcome = await learnOutcome(scene, order);
  if (isStanding(order))
    await caller.must(cast.merchant, 'refundOrder', { at, body: { reason: 'Walk', amount: yuan(surplus) } });
  return `${taken}, ${outcome}`;
}

async function dispute({ caller, cast, stripe }: Scene, order: Order, result: 'won' | 'lost'): Promise<string> {
  const { reference, taken } = payerOf(order)!;
  const read = () => caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
  // A refund that meets a dispute is postponed for longer than a walk waits.
  await caller.until(async () => awaited((await read()).money.waiting.amount === 0, 'refunds are made', order.name));
  await stripe.dispute(reference);
  demand((await read()).hold === 'dispute', 'a disputed order is on hold', order.name);
  if (result === 'lost') {
    order.chargeback = { amount: keptOf(order), isReversed: false };
    order.refundedAtProvider += taken;
  }
  await stripe.decideDispute(reference, result);
  demand((await read()).hold === undefined, 'a decided dispute ends the hold', order.name);
  return `the merchant has ${result}`;
}

async function refundAtProvider(scene: Scene, order: Order, isWhole: boolean): Promise<string> {
  const { caller, cast, dashboards, reached } = scene;
  const { takenBy, reference, taken } = payerOf(order)!;
  const amount = isWhole ? taken : 100;
  // Written first, because the provider's webhook may end the order before its response is here.
  order.refundedAtProvider += amount;
  const isMade = await dashboards.refund(takenBy as ProviderName, reference, amount);
  if (isMade) reached.push([`${isWhole ? 'the rest' : 'a part'} is refunded in the dashboard`, takenBy]);
  if (!isWhole && hasOpenWithdrawal(order)) {
    creditAmount(order, amount, true);
    await awaitKeptMoney(scene, order);
  }
  if (!isWhole) return isMade ? `${amount} go back` : 'nothing is left';
  await caller.until(async () => {
    const { state, money } = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
    awaited(state === 'RELEASED' || money.left.amount === 0, "the platform learns of a provider's refund", order.name);
  });
  return isMade ? 'all that is left goes back' : 'nothing is left';
}

/**
 * The shop makes the refunds that wait for it, and reports them. Of a partner's order it returns only parts.
 * @param isSettled an operator records each refund before the shop's report comes
 */
export async function returnMoney({ caller, cast }: Scene, order: Order, isSettled: boolean): Promise<string> {
  const at = [order.id];
  const reported = await caller.read(cast.merchant, 'getStaffOrder', { at });
  const made: number[] = [];
  for (const { id, paymentId, amount, madeAt } of reported.refunds) {
    const { reference } = reported.payments.find((one: any) => one.id === paymentId) ?? {};
    const payment = order.payments.find((one) => takesOwnMoney(one) && one.reference === reference);
    if (!payment || madeAt !== null) continue;
    // The refund that ends a partner's order is the partner's. What still waits after its report is a part.
    const isShops = payment.takenBy === 'partner' ? !reported.refunding || payment.isReturned : !payment.isReturned;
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
