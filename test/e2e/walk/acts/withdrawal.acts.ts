import type { Order } from '../books.js';
import { isStanding } from '../fate.js';
import { asBuyer, outcomeOf } from '../purchase.js';
import { act, orders, pick } from './act.js';
import { isOwn } from './buyer.acts.js';

/** A buyer's withdrawal moves no unit and no money, so it has no rule in fate.ts. */
export const withdrawalActs = [
  act({
    does: 'the buyer withdraws from %',
    weight: 3,
    sends: ['declareBuyerWithdrawal'],
    on: orders((order, { features }) => features.terms && isOwn(order) && order.state === 'paid' && !order.withdrawal),
    async play({ caller }, order, die) {
      // Another act may have begun at the same moment.
      if (order.withdrawal) return 'it is under way';
      order.withdrawal = 'asked';
      const body = pick([{}, { items: [{ itemId: order.items[0]!.itemId, quantity: 1 }], reason: 'Too small' }], die);
      const answer = await caller.send(asBuyer(order.buyer), 'declareBuyerWithdrawal', { at: [order.id], body });
      order.withdrawal = answer.isAccepted ? 'declared' : 'refused';
      return outcomeOf(answer);
    },
  }),
  act({
    does: 'the merchant answers the withdrawal from %',
    weight: 2,
    sends: ['answerBuyerWithdrawal'],
    on: orders(({ withdrawal }) => withdrawal === 'declared'),
    async play({ caller, cast }, order) {
      await caller.must(cast.merchant, 'answerBuyerWithdrawal', { at: [order.id], body: { number: 1 } });
      order.withdrawal = 'answered';
      return 'done';
    },
  }),
];

/** For each withdrawal of the order, whether it is open. Null: the books cannot tell, because refunds before it do not count. */
export function openWithdrawals(order: Order): boolean[] | null {
  if (order.withdrawal !== 'declared' && order.withdrawal !== 'answered') return [];
  if (order.withdrawal === 'answered' || !isStanding(order)) return [false];
  return order.items.some(({ refunded }) => refunded > 0) ? null : [true];
}
