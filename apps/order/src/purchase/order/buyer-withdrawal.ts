import type { BuyerWithdrawalsView, BuyerWithdrawalView, ItemQuantity, OrderLineView } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { isLive } from './order-lines.js';
import type { OrderRow } from './order-row.js';
import { minus, quantityOf } from './refunded-units.js';

/** A buyer's withdrawal from a purchase, as it is stored. */
export interface Declared {
  number: number;
  items: ItemQuantity[];
  reason: string | null;
  declaredAtMs: number;
  answeredAtMs: number | null;
  /** Those of `items` that are refunded. */
  refundedItems: ItemQuantity[];
  /** Money that went back for it as a plain amount, without naming items. In minor units. */
  credit: number;
  refundIds: string[];
  /** When the buyer had got everything that it asks for. */
  refundedAtMs: number | null;
}

interface Facts {
  lines: readonly OrderLineView[];
  /** Oldest first. */
  declared: readonly Declared[];
}

/** The fields of an order's view that are about withdrawals. Most orders have none of them. */
export function buyerWithdrawalsOf(order: OrderRow, facts: Facts): BuyerWithdrawalsView {
  const withdrawable = withdrawableOf(order, facts);
  return {
    ...(facts.declared.length > 0 && { buyerWithdrawals: facts.declared.map((one) => viewOf(order, one)) }),
    ...(withdrawable.length > 0 && { withdrawable }),
  };
}

export function withdrawableOf(order: OrderRow, facts: Facts): ItemQuantity[] {
  if (!order.terms || !isLive(order)) return [];
  return facts.lines
    .map(({ itemId, ordered }) => ({ itemId, quantity: ordered - unitsGone(facts, itemId) }))
    .filter(({ quantity }) => quantity > 0);
}

/** The units of an item that are refunded or withdrawn. */
const unitsGone = ({ lines, declared }: Facts, itemId: string): number =>
  (lines.find((line) => line.itemId === itemId)?.refunded ?? 0) + quantityOf(declared.flatMap(unrefundedOf), itemId);

/**
 * The state follows from the refunds that the withdrawal has recorded, never from a count of refunded units. An order that has ended has
 * returned all of its money. `hasOpenBuyerWithdrawalSql` is the same rule in SQL.
 */
export function stateOfDeclared(order: Pick<OrderRow, 'state'>, one: Declared): BuyerWithdrawalView['state'] {
  if (one.refundedAtMs !== null || !isLive(order)) return 'refunded';
  return one.answeredAtMs === null ? 'open' : 'answered';
}

/** The withdrawals that wait for a refund or an answer. */
export const openOf = (order: Pick<OrderRow, 'state'>, declared: readonly Declared[]): Declared[] =>
  declared.filter((one) => stateOfDeclared(order, one) === 'open');

export const unrefundedOf = ({ items, refundedItems }: Declared): ItemQuantity[] => minus(items, refundedItems);

/** The units of `items` that are among `others`. */
export const among = (items: readonly ItemQuantity[], others: readonly ItemQuantity[]): ItemQuantity[] =>
  minus(items, minus(items, others));

const viewOf = (order: OrderRow, one: Declared): BuyerWithdrawalView => ({
  number: one.number,
  state: stateOfDeclared(order, one),
  items: one.items.map(({ itemId, quantity }) => ({ itemId, quantity })),
  reason: one.reason,
  declaredAt: isoTime(one.declaredAtMs),
  answeredAt: one.answeredAtMs === null ? null : isoTime(one.answeredAtMs),
  ...(one.refundedItems.length > 0 && { refundedItems: one.refundedItems }),
  ...(one.refundIds.length > 0 && { refundIds: one.refundIds }),
  ...(one.refundedAtMs !== null && { refundedAt: isoTime(one.refundedAtMs) }),
});
