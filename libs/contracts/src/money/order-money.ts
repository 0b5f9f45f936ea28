import { z } from 'zod';
import { totalOfCharges, type Charge } from './charges.js';
import { taxRowSchema, type TaxRow } from './tax.js';

const minorUnits = z.int().min(0);

/**
 * The money of an order, or the sums of several orders, in minor units. `OrderMoney` in money.yaml describes each figure.
 *
 *     price = items + charges
 *     taken = price − discount + surplus    (once the order is paid)
 *     kept  = taken − returned − waiting
 */
export const orderMoneySchema = z.object({
  items: minorUnits,
  charges: z.array(z.object({ kind: z.string(), amount: minorUnits })),
  price: minorUnits,
  discount: minorUnits,
  surplus: minorUnits,
  taken: minorUnits,
  returned: minorUnits,
  waiting: minorUnits,
  refunded: minorUnits,
  kept: minorUnits,
  tax: z.array(taxRowSchema).optional(),
});
export type OrderMoney = z.infer<typeof orderMoneySchema>;

/** What happened to the payment that pays an order, in minor units. */
export interface PaymentFacts {
  taken: number;
  /** Refunds that are made, and refunds that are not made yet. */
  returned: number;
  waiting: number;
  /** Of `returned` and `waiting`: the refunds that name neither items nor a charge. */
  plainRefunds: number;
}

/** What the money of an order follows from. */
export interface MoneyFacts {
  price: number;
  charges: readonly Charge[];
  /** Null: no payment pays the order. */
  payment: PaymentFacts | null;
  tax?: TaxRow[] | undefined;
}

/** What the buyer paid beyond the price: at a shop's till, or with late money after the price was lowered. */
export const surplusOf = (price: number, taken: number): number => Math.max(0, taken - price);

/** The only place that computes the money of an order. */
export function orderMoneyOf({ price, charges, payment, tax }: MoneyFacts): OrderMoney {
  const { taken, returned, waiting, plainRefunds } = payment ?? noPayment;
  const surplus = surplusOf(price, taken);
  // A refund of items or of a charge is a refund of the order. Any other one first returns the surplus.
  const surplusReturned = Math.min(surplus, plainRefunds);
  return {
    items: price - totalOfCharges(charges),
    charges: [...charges],
    price,
    discount: payment ? Math.max(0, price - taken) : 0,
    surplus,
    taken,
    returned,
    waiting,
    refunded: Math.min(taken - surplus, returned + waiting - surplusReturned),
    kept: keptOf({ taken, returned, waiting }),
    ...(tax?.length ? { tax } : {}),
  };
}

const noPayment: PaymentFacts = { taken: 0, returned: 0, waiting: 0, plainRefunds: 0 };

/** What the shop has of a payment after all refunds. This much can still be refunded. */
export const keptOf = ({ taken, returned, waiting }: Omit<PaymentFacts, 'plainRefunds'>): number =>
  Math.max(0, taken - returned - waiting);

type Figure = Exclude<keyof OrderMoney, 'charges' | 'tax'>;

/** An object with a value for each figure of {@link OrderMoney}. */
export const byFigure = <Value>(valueOf: (figure: Figure) => Value): Record<Figure, Value> => ({
  items: valueOf('items'),
  price: valueOf('price'),
  discount: valueOf('discount'),
  surplus: valueOf('surplus'),
  taken: valueOf('taken'),
  returned: valueOf('returned'),
  waiting: valueOf('waiting'),
  refunded: valueOf('refunded'),
  kept: valueOf('kept'),
});

/** Adds up the money of orders, without their tax. `count`: how many orders have this money. */
export function addMoney(groups: readonly { money: OrderMoney; count: number }[]): OrderMoney {
  const charges = new Map<string, number>();
  for (const { money, count } of groups)
    for (const { kind, amount } of money.charges) charges.set(kind, (charges.get(kind) ?? 0) + amount * count);
  return {
    ...byFigure((figure) => groups.reduce((sum, { money, count }) => sum + money[figure] * count, 0)),
    charges: [...charges].map(([kind, amount]) => ({ kind, amount })),
  };
}
