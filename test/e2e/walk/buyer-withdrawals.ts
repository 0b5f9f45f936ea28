import { priceOf, sum } from './records.js';
import type { Item, Order, Units, ExpectedBuyerWithdrawal } from './records.js';
import { isStanding, keptOf, owedOf, paidFor, soldOf } from './fate.js';

// The rules of a buyer's withdrawal, written a second time. They depend on the sequence of refunds, so an act that refunds an order
// with an open withdrawal is played alone.

export const openWithdrawals = (order: Order): ExpectedBuyerWithdrawal[] =>
  isStanding(order) ? order.withdrawals.filter(({ isOpen }) => isOpen) : [];

export const hasOpenWithdrawal = (order: Order): boolean => openWithdrawals(order).length > 0;

/** The units of an item that wait for their refund. */
export const withdrawnOf = (order: Order, item: Item): number =>
  sum(openWithdrawals(order).map(({ due }) => due.get(item) ?? 0));

/** Whether no unit stays with the buyer once these are refunded. */
export const isEverything = (order: Order, units: Units): boolean =>
  order.items.every((item) => soldOf(order, item) <= (units.get(item) ?? 0));

/** The money that an open withdrawal asks for. */
export const amountDue = (order: Order, withdrawal: ExpectedBuyerWithdrawal): number =>
  isEverything(order, withdrawal.due) ? keptOf(order) : Math.min(keptOf(order), dueForItems(order, withdrawal));

/**
 * Call it when the records have the refund. A unit counts for the oldest withdrawal that it completes, or else for the
 * oldest that names it.
 */
export function creditUnits(order: Order, refunded: Units): void {
  const rest = new Map(refunded);
  const credit = (withdrawal: ExpectedBuyerWithdrawal): void => {
    for (const [item, quantity] of withdrawal.due) {
      const units = Math.min(quantity, rest.get(item) ?? 0);
      withdrawal.due.set(item, quantity - units);
      rest.set(item, (rest.get(item) ?? 0) - units);
    }
  };
  const waiting = openWithdrawals(order).filter((withdrawal) => !hasAllUnits(withdrawal));
  for (const one of waiting)
    if ([...one.due].every(([item, quantity]) => quantity <= (rest.get(item) ?? 0))) credit(one);
  for (const one of waiting) credit(one);
  const complete = waiting.filter(hasAllUnits);
  // The last one stays open for the fee.
  if (isEverything(order, new Map()) && keptOf(order) > 0) complete.pop();
  for (const withdrawal of complete) withdrawal.isOpen = false;
}

/**
 * An amount settles the withdrawals that it covers, oldest first. The rest lowers what the oldest open one asks for.
 * @param isOutside the money went back without a request to the platform, so the units are written off
 */
export function creditAmount(order: Order, amount: number, isOutside = false): void {
  const requesting = openWithdrawals(order).filter(
    (one) => dueForItems(order, one) > 0 || isEverything(order, one.due),
  );
  const covered = requesting.find((one) => !isEverything(order, one.due) && dueForItems(order, one) <= amount);
  if (!covered) {
    if (requesting[0]) requesting[0].credit += amount;
    return;
  }
  const rest = amount - dueForItems(order, covered);
  for (const [item, quantity] of covered.due) {
    if (isOutside) item.writeOffsRequested += quantity;
    else item.freed += Math.min(quantity, owedOf(order, item));
    item.refunded += quantity;
  }
  covered.isOpen = false;
  if (rest > 0) creditAmount(order, rest, isOutside);
}

function dueForItems(order: Order, { due, credit }: ExpectedBuyerWithdrawal): number {
  const price = sum([...due].map(([item, quantity]) => item.price * quantity));
  return price && Math.max(0, (price * paidFor(order)) / priceOf(order) - credit);
}

const hasAllUnits = ({ due }: ExpectedBuyerWithdrawal): boolean => sum([...due.values()]) === 0;
