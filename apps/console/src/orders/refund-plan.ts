import type { Money, Schemas } from '@floodgate/client';
import { paidFor } from '@floodgate/contracts/charges';
import { itemsOf, minorUnits, notRefunded, refundableFee, type Item, type Order } from './order.js';

/** What staff have chosen in the refund dialog. */
export interface RefundChoice {
  share: 'all' | 'amount' | 'items' | 'shipping';
  /** As it was typed. */
  amount: string;
  /** By item id. */
  quantities: Readonly<Record<string, number>>;
  /** Null: staff have not chosen. The fee then goes back if the buyer gets no goods at all. */
  withFee: boolean | null;
  writesOff: boolean;
}

/** The request that a choice leads to, and the money that it returns. */
export interface RefundPlan {
  body: Pick<Schemas['OrderRefundRequest'], 'units' | 'amount' | 'items' | 'shipping'>;
  amount: Money;
}

/** Null: the choice names no units, or no valid amount. */
export function planOf(order: Order, choice: RefundChoice): RefundPlan | null {
  const { left } = order.money;
  const money = (amount: number): Money => ({ amount, currency: left.currency });
  if (choice.share === 'all') {
    const isMissing = choice.writesOff || goneUnits(order, choice) !== 'none';
    return { body: { units: isMissing ? 'missing' : 'sell' }, amount: left };
  }
  if (choice.share === 'shipping') return { body: { shipping: true }, amount: paidFee(order) };
  if (choice.share === 'amount') {
    const amount = minorUnits(choice.amount, left.currency);
    return amount && amount <= left.amount ? { body: { amount: money(amount) }, amount: money(amount) } : null;
  }
  const chosen = chosenItems(order, choice);
  if (chosen.length === 0) return null;
  const withFee = includesFee(order, choice);
  const body: RefundPlan['body'] = {
    items: chosen.map(({ itemId, quantity }) => ({ itemId, quantity })),
    ...(withFee && { shipping: true }),
    ...(choice.writesOff && { units: 'missing' }),
  };
  return { body, amount: money(paidForItems(order, chosen) + (withFee ? paidFee(order).amount : 0)) };
}

/** How many of the chosen units cannot be sold again, because the buyer has them or they were given up. */
export function goneUnits(order: Order, choice: RefundChoice): 'none' | 'some' | 'all' {
  if (choice.share === 'all') return hasGoodsOut(order) ? 'all' : 'none';
  const chosen = chosenItems(order, choice);
  if (chosen.every(({ quantity, owed }) => quantity <= owed)) return 'none';
  return chosen.some(({ owed }) => owed > 0) ? 'some' : 'all';
}

/** Where refunded units are at the moment, which decides what the refund does to them. */
export type UnitStanding = 'to-ship' | 'to-collect' | 'delivered' | 'unused' | 'redeemed' | 'dropped';

const standings: Record<Item['kind'], (order: Order) => Record<'owed' | 'out', UnitStanding>> = {
  goods: ({ atPickup }) => ({ owed: atPickup ? 'to-collect' : 'to-ship', out: 'delivered' }),
  voucher: () => ({ owed: 'unused', out: 'redeemed' }),
};

/** The chosen units by their standing. A refund takes those that the buyer hasn't got or used first. */
export function refundedUnits(
  order: Order,
  choice: RefundChoice,
): { title: string; quantity: number; standing: UnitStanding }[] {
  return (choice.share === 'all' ? notRefunded(order) : chosenItems(order, choice)).flatMap((item) => {
    const { title, kind, quantity } = item;
    const owed = Math.min(quantity, item.owed);
    const out = Math.min(quantity - owed, item.out);
    const standing = standings[kind](order);
    return [
      { title, quantity: owed, standing: standing.owed },
      { title, quantity: out, standing: standing.out },
      { title, quantity: quantity - owed - out, standing: 'dropped' as const },
    ].filter((units) => units.quantity > 0);
  });
}

export function includesFee(order: Order, choice: RefundChoice): boolean {
  if (!refundableFee(order)) return false;
  const getsGoods = itemsOf(order).some(
    ({ itemId, kind, out, owed }) => kind === 'goods' && (out > 0 || owed > (choice.quantities[itemId] ?? 0)),
  );
  return choice.withFee ?? !getsGoods;
}

/** What the buyer has paid for shipping, which is less than the fee after a shop's discount. */
export function paidFee(order: Order): Money {
  const { amount: total, currency } = order.amount;
  const fee = order.shipping?.amount ?? 0;
  return { amount: paidOf(order, total) - paidOf(order, total - fee), currency };
}

/** The last units get the cents that rounding has left, as in the order service. */
function paidForItems(order: Order, chosen: readonly Item[]): number {
  const before = itemsOf(order).reduce((sum, { price, refunded = 0 }) => sum + refunded * price.amount, 0);
  const now = chosen.reduce((sum, { price, quantity }) => sum + quantity * price.amount, 0);
  return paidOf(order, before + now) - paidOf(order, before);
}

/** A payment in another currency is worth the price. */
const paidOf = ({ amount, money: { taken } }: Order, price: number): number =>
  taken.currency === amount.currency ? paidFor(price, amount.amount, { taken: taken.amount }) : price;

const chosenItems = (order: Order, { quantities }: RefundChoice): Item[] =>
  notRefunded(order)
    .map((item) => ({ ...item, quantity: quantities[item.itemId] ?? 0 }))
    .filter(({ quantity }) => Number.isInteger(quantity) && quantity > 0);

const hasGoodsOut = (order: Order): boolean => itemsOf(order).some(({ kind, out }) => kind === 'goods' && out > 0);
