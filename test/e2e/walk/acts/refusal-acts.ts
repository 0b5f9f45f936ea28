import { setTimeout as pause } from 'node:timers/promises';
import { realProviders, type RealProvider } from '../../../support/payments/dashboards.js';
import type { Order, Payment } from '../records.js';
import { keptOf, payerOf } from '../fate.js';
import type { Scene } from '../purchase.js';
import { refund } from '../refunds.js';
import type { Situation } from '../situations.js';
import { awaited, demand } from '../waiting.js';
import { yuan } from '../world.js';
import { act, orders, pick } from './act.js';

// Refunds that a provider does not make at once. All these acts are played alone, because they wait for each refund of their order.

interface WaitingRefund {
  readonly id: string;
  readonly amount: { amount: number };
}

/** What staff do about a refund that the provider has refused. */
interface Remedy {
  readonly does: string;
  readonly situation: Situation;
  readonly sends: readonly string[];
  apply(scene: Scene, payment: Payment, refused: WaitingRefund): Promise<unknown>;
}

const remedies: readonly Remedy[] = [
  {
    does: 'an operator lets the provider try the refused refunds of % again',
    situation: 'a refused refund is tried again',
    sends: ['settleRefund'],
    apply: (scene, _payment, { id }) => settle(scene, id, 'provider'),
  },
  {
    does: 'staff pay the refused refunds of % in cash',
    situation: 'a refused refund is paid by staff',
    sends: ['settleRefund'],
    apply(scene, payment, { id, amount }) {
      payment.returns.set(id, amount.amount);
      return settle(scene, id, 'staff');
    },
  },
  {
    does: "the merchant makes the refused refunds of % in the provider's dashboard",
    situation: 'a refused refund is made in the dashboard',
    sends: [],
    async apply({ dashboards }, payment, { amount }) {
      // Providers give times in whole seconds, and a webhook from the second of the refusal counts as older than it. No person is so fast.
      await untilNextSecond();
      await dashboards.refund(providerOf(payment), payment.reference, amount.amount);
    },
  },
];

/** A webhook of an earlier refund in the dashboard may be under way, and would count as the refund that staff ask for now. */
const refundableAt = (providers: readonly string[]) =>
  orders((order) => {
    const payer = payerOf(order);
    const isFitting = payer !== undefined && providers.includes(payer.takenBy) && payer.refusal !== 'now';
    return isFitting && keptOf(order) > 0 && order.refundedAtProvider === 0;
  });

export const refusalActs = [
  act({
    does: 'staff refund %, and the provider refuses',
    weight: 5,
    sends: ['refundOrder'],
    on: refundableAt(realProviders),
    async play(scene, order, die) {
      const payment = payerOf(order)!;
      payment.refusal = 'now';
      await scene.dashboards.refuseRefunds(providerOf(payment), payment.reference, true);
      const { words, isAsked } = await requestRefund(scene, order, die);
      if (!isAsked) return words;
      await scene.caller.until(async () => {
        const refused = await refusedRefunds(scene, order);
        awaited(refused.length > 0, 'a refund that the provider refuses for good goes to staff', order.name);
      });
      scene.reached.push(['a refund is refused', payment.takenBy]);
      return words;
    },
    isAlone: true,
  }),
  ...remedies.map((remedy) =>
    act({
      does: remedy.does,
      weight: 4,
      sends: remedy.sends,
      // A withdrawal may add a refund at any moment.
      on: orders((order) => payerOf(order)?.refusal === 'now' && !order.session.isWithdrawn),
      play: (scene, order) => settleRefused(scene, order, remedy),
      isAlone: true,
    }),
  ),
  act({
    does: 'staff refund %, and Stripe holds the refund until the balance covers it',
    weight: 3,
    sends: ['refundOrder'],
    on: refundableAt(['stripe']),
    async play(scene, order, die) {
      const { reference } = payerOf(order)!;
      scene.stripe.holdRefunds(reference, 'pending');
      const { words, isAsked } = await requestRefund(scene, order, die);
      if (isAsked) await watchPending(scene, order, reference);
      scene.stripe.releaseRefunds(reference);
      return words;
    },
    isAlone: true,
  }),
];

/** At the end of a walk, providers make all refunds that they have refused. */
export async function finishRefusedRefunds(scene: Scene): Promise<void> {
  for (const order of scene.records.orders) {
    const payment = payerOf(order);
    if (!payment || payment.refusal === 'never') continue;
    await acceptRefunds(scene, payment);
    for (const { id } of await refusedRefunds(scene, order)) await settle(scene, id, 'provider');
  }
}

/** Checks the clock after sleeping, because a timer can fire a millisecond early. */
async function untilNextSecond(): Promise<void> {
  const nextMs = (Math.floor(Date.now() / 1_000) + 1) * 1_000;
  while (Date.now() < nextMs) await pause(nextMs - Date.now());
}

const providerOf = ({ takenBy }: Payment): RealProvider => takenBy as RealProvider;

const settle = ({ caller, cast }: Scene, id: string, by: 'provider' | 'staff'): Promise<unknown> =>
  caller.must(cast.operator, 'settleRefund', { at: [id], body: { by, reason: 'Walk' } });

async function acceptRefunds({ dashboards }: Scene, payment: Payment): Promise<void> {
  if (payment.refusal === 'now') await dashboards.refuseRefunds(providerOf(payment), payment.reference, false);
  payment.refusal = 'over';
}

async function requestRefund(scene: Scene, order: Order, die: number): Promise<{ words: string; isAsked: boolean }> {
  const itemId = order.items.find(({ price }) => price > 0)?.itemId;
  // If all items are free, the buyer has paid for shipping.
  const part = itemId ? { items: [{ itemId, quantity: 1 }] } : { shipping: true };
  const waitlist = [{ amount: yuan(100) }, { units: 'sell' }, part];
  const before = order.refundedByStaff;
  const words = await refund(scene, order, pick(waitlist, die));
  return { words, isAsked: order.refundedByStaff > before };
}

/** Settles one refund after the other, as a person would. */
async function settleRefused(scene: Scene, order: Order, remedy: Remedy): Promise<string> {
  const payment = payerOf(order)!;
  const refused = await scene.caller.until(() => refusedRefunds(scene, order));
  await acceptRefunds(scene, payment);
  for (const one of refused) {
    await remedy.apply(scene, payment, one);
    await scene.caller.until(async () => {
      const isWaiting = (await waitingRefunds(scene, order)).some(({ id }) => id === one.id);
      awaited(!isWaiting, 'staff can settle a refused refund', `${one.id} of ${order.name}`);
    });
    scene.reached.push([remedy.situation, payment.takenBy]);
  }
  return refused.map(({ amount }) => amount.amount).join(' and ') || 'nothing';
}

/** The platform must have heard that the refund is pending, and still show it as not made. */
async function watchPending(scene: Scene, order: Order, reference: string): Promise<void> {
  await scene.caller.until(async () => {
    const pending = scene.stripe.pendingRefunds(reference);
    const waiting = await waitingRefunds(scene, order);
    demand(new Set(pending).size === pending.length, 'a pending refund is not made again', pending.join(', '));
    demand(waiting.length >= pending.length, 'a pending refund is not shown as made', order.name);
    const isHeard = (await sagasOf(scene, order)).some(({ lastError }) => lastError?.includes('insufficient_funds'));
    awaited(isHeard, 'staff see why a refund is pending', order.name);
  });
  scene.reached.push(['a refund is pending', 'stripe']);
}

/** The refunds of the order's own payment that are not made yet, oldest first. */
async function waitingRefunds({ caller, cast }: Scene, order: Order): Promise<WaitingRefund[]> {
  const { payments, refunds } = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
  const paying = payments.find(({ pays }: any) => pays).id;
  return refunds.filter(({ paymentId, madeAt }: any) => paymentId === paying && madeAt === null);
}

/** The refunds that wait for staff. The response is "not yet" while the platform still tries another one. */
async function refusedRefunds(scene: Scene, order: Order): Promise<WaitingRefund[]> {
  const waiting = await waitingRefunds(scene, order);
  const sagas = waiting.length === 0 ? [] : await sagasOf(scene, order);
  for (const { id } of waiting) {
    const saga = sagas.find(({ refundId }) => refundId === id);
    awaited(saga?.nextAttemptAt === null, 'a refund is made, or goes to staff', `${order.name}: ${saga?.lastError}`);
  }
  return waiting;
}

/** The order's rows in the operators' list of what is stuck. All walks share this list. */
async function sagasOf({ caller, cast }: Scene, order: Order): Promise<any[]> {
  const all: any[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: any = await caller.read(cast.operator, 'listSagas', {
      query: { limit: '100', ...(cursor && { cursor }) },
    });
    all.push(...page.items);
    cursor = page.nextCursor;
  }
  return all.filter(({ orderId }) => orderId === order.id);
}
