import { hasAccount, haveSameUnits, unitsIn } from '../records.js';
import type { Order } from '../records.js';
import { isStanding } from '../fate.js';
import { asBuyer, outcomeOf, type Scene } from '../purchase.js';
import { awaitKeptMoney, unitsRefund } from '../refunds.js';
import { amountCheck } from '../to-do.js';
import { demand } from '../waiting.js';
import { hasOpenWithdrawal, isEverything, openWithdrawals } from '../buyer-withdrawals.js';
import { act, allOrders, orders, pick } from './act.js';

export const buyerWithdrawalActs = [
  act({
    does: 'the buyer withdraws from %',
    weight: 6,
    sends: ['declareBuyerWithdrawal'],
    on: orders(
      (order) =>
        order.offer?.termsUrl !== undefined && hasAccount(order) && isStanding(order) && !order.session.isWithdrawn,
    ),
    play: declare,
    isAlone: true,
  }),
  act({
    does: 'the merchant answers the oldest open withdrawal from %',
    weight: 2,
    sends: ['answerBuyerWithdrawal'],
    on: orders(hasOpenWithdrawal),
    async play({ caller, cast }, order) {
      const withdrawal = openWithdrawals(order)[0]!;
      const { number } = withdrawal;
      await caller.must(cast.merchant, 'answerBuyerWithdrawal', { at: [order.id], body: { number } });
      withdrawal.isOpen = false;
      return `number ${number}`;
    },
    isAlone: true,
  }),
  act({
    does: 'the merchant settles the oldest open withdrawal from %',
    weight: 5,
    sends: ['settleBuyerWithdrawal'],
    on: allOrders(hasOpenWithdrawal),
    play: (scene, order, die) => settle(scene, order, die % 4 === 3),
  }),
];

async function declare(scene: Scene, order: Order, die: number): Promise<string> {
  // A refund in a provider's dashboard would count for this withdrawal if its webhook came later.
  await awaitKeptMoney(scene, order);
  const { itemId } = pick(order.items, Math.floor(die / 3));
  const body = die % 3 === 0 ? {} : { items: [{ itemId, quantity: 1 }], reason: 'Too small' };
  const response = await scene.caller.send(asBuyer(order.buyer), 'declareBuyerWithdrawal', { at: [order.id], body });
  const added = response.body.buyerWithdrawals?.[order.withdrawals.length];
  if (!added) return response.isAccepted ? 'nothing is left' : outcomeOf(response);
  const due = unitsIn(order, added.items);
  order.withdrawals.push({ number: added.number, due, credit: 0, isOpen: true });
  return `number ${added.number}, of ${[...due].map(([item, units]) => `${units} ${item.product.name}`).join(', ')}`;
}

/** @param isMissing the merchant asks to write the units off */
export async function settle(scene: Scene, order: Order, isMissing: boolean): Promise<string> {
  const withdrawal = openWithdrawals(order)[0]!;
  const { number, due } = withdrawal;
  // An act at the same moment may end the order, so the records are read first.
  const checkAmount = amountCheck(order, withdrawal);
  const isLast = isEverything(order, due);
  const recordUnits = unitsRefund(order, isMissing);
  const body = { number, ...(isMissing && { units: 'missing' }) };
  const settled = await scene.caller.must(scene.cast.merchant, 'settleBuyerWithdrawal', { at: [order.id], body });
  const amount: number = settled.amount.amount;
  if (!withdrawal.isOpen || (amount === 0 && settled.items.length === 0)) return 'nothing is due';
  withdrawal.isOpen = false;
  demand(...checkAmount(amount));
  const units = unitsIn(order, settled.items);
  demand(haveSameUnits(units, due), 'a withdrawal is settled with its own items', JSON.stringify(settled.items));
  recordUnits(units, unitsIn(order, settled.writtenOff));
  order.refundedByStaff += amount;
  if (settled.shipping) order.isFeeRefunded = true;
  if (isLast) order.end ??= 'sell';
  else if (settled.left.amount === 0) order.goesOnWithoutMoney = true;
  return `number ${number}, ${amount} go back${isLast ? ', and the order ends' : ''}`;
}
