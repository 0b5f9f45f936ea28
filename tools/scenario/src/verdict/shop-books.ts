import type { View } from '@floodgate/contracts';

/** What a customer is left with after all refunds: units, and the money that she has paid for them. */
export interface Kept {
  readonly units: number;
  readonly amount: number;
}

/** The books of a shop that has its own order system, by order number. */
export type ShopBooks = ReadonlyMap<string, Kept>;

export type ShopOrder = Pick<View.Schema<'OrderDocument'>, 'id' | 'state' | 'shopOrderNumber'> & {
  lines?: readonly Pick<View.Schema<'OrderLine'>, 'ordered' | 'refunded'>[];
  money: { kept: { amount: number } };
};

export const nothing: Kept = { units: 0, amount: 0 };

/** Compares a shop's books with all orders of its sale and with the audit's count, and describes each difference. */
export function bookDifferences(books: ShopBooks, orders: readonly ShopOrder[], auditedUnits: number): string[] {
  const byNumber = Map.groupBy(orders, ({ shopOrderNumber, id }) => shopOrderNumber ?? id);
  const differences = [...new Set([...books.keys(), ...byNumber.keys()])].flatMap((number) => {
    const [order, ...others] = byNumber.get(number) ?? [];
    const booked = books.get(number);
    if (!booked) return `the shop has never placed ${number}`;
    if (others.length > 0) return `${number} has ${others.length + 1} orders`;
    const kept = order ? keptOf(order) : nothing;
    if (kept.units === booked.units && kept.amount === booked.amount) return [];
    return `${number} has ${describe(booked)} in the shop's books, and ${order ? describe(kept) : 'no order'} in ours`;
  });
  const sold = unitsIn(books);
  if (sold !== auditedUnits) differences.push(`the shop has sold ${sold} units, and the audit counts ${auditedUnits}`);
  return differences;
}

export const unitsIn = (books: ShopBooks): number => books.values().reduce((sum, { units }) => sum + units, 0);

function keptOf({ state, lines = [], money }: ShopOrder): Kept {
  const sold = state === 'PAID' || state === 'FULFILLED' ? lines : [];
  return {
    units: sold.reduce((sum, { ordered, refunded = 0 }) => sum + ordered - refunded, 0),
    amount: money.kept.amount,
  };
}

const describe = ({ units, amount }: Kept): string => `${units} units for ${amount}`;
