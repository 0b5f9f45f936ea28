import type { BuyerWithdrawalsView, BuyerWithdrawalView, ItemQuantity, OrderLineView } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { isLive } from './lines.js';
import type { OrderRow } from './order.row.js';

/** A buyer's withdrawal from a purchase, as it is stored. */
export interface Declared {
  number: number;
  /** `upTo`: the units of this item that were refunded or withdrawn, including these. When so many are refunded, these are too. */
  items: (ItemQuantity & { upTo: number })[];
  reason: string | null;
  declaredAtMs: number;
  answeredAtMs: number | null;
  /** Whether staff have refunded all of its items one by one. */
  isRefunded: boolean;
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
export const unitsGone = ({ lines, declared }: Facts, itemId: string): number =>
  Math.max(
    lines.find((line) => line.itemId === itemId)?.refunded ?? 0,
    ...declared.flatMap(({ items }) => items.filter((item) => item.itemId === itemId).map(({ upTo }) => upTo)),
  );

/** `hasOpenBuyerWithdrawalSql` is the same rule in SQL. */
export const stateOfDeclared = (order: OrderRow, one: Declared): BuyerWithdrawalView['state'] =>
  one.isRefunded || !isLive(order) ? 'refunded' : one.answeredAtMs === null ? 'open' : 'answered';

const viewOf = (order: OrderRow, one: Declared): BuyerWithdrawalView => ({
  number: one.number,
  state: stateOfDeclared(order, one),
  items: one.items.map(({ itemId, quantity }) => ({ itemId, quantity })),
  reason: one.reason,
  declaredAt: isoTime(one.declaredAtMs),
  answeredAt: one.answeredAtMs === null ? null : isoTime(one.answeredAtMs),
});
