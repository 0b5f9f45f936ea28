// Pages import this part alone, because it needs no schemas.
import { shippingFee, subtotalOf, type PricedUnits, type Shipping } from './shipping.js';

/** The terms of a sale that add a charge to an order. A charge has the name of its term. */
export interface ChargeTerms {
  shipping?: Shipping | null | undefined;
}
export type ChargeKind = keyof ChargeTerms;

/** What each charge costs for an order with these lines, in minor units. Null: it does not apply. Buyers see them in this order. */
const rules: Record<ChargeKind, (terms: ChargeTerms, lines: readonly PricedUnits[]) => number | null> = {
  shipping: ({ shipping }, lines) => shippingFee(shipping, lines),
};

export const chargeKinds = Object.keys(rules) as ChargeKind[];

/** What an order costs besides its items, in minor units. `kind` is any text, because a later release can add a charge. */
export interface Charge {
  kind: string;
  amount: number;
}

/** The charges of an order as it is stored. 0: it applies, and is free. Null: it does not apply. */
export type ChargeAmounts = Record<ChargeKind, number | null>;

/** The kind of a charge in words, for the command line and files: `giftBox` is `gift box`. */
export const chargeName = (kind: string): string => kind.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

/** An object with a value for each kind of charge. */
const byChargeKind = <Value>(valueOf: (kind: ChargeKind) => Value): Record<ChargeKind, Value> =>
  Object.fromEntries(chargeKinds.map((kind) => [kind, valueOf(kind)])) as Record<ChargeKind, Value>;

/** The price of an order with these lines. `amount` includes the charges. */
export function priceOf(terms: ChargeTerms, lines: readonly PricedUnits[]): ChargeAmounts & { amount: number } {
  const amounts = byChargeKind((kind) => rules[kind](terms, lines));
  return { amount: subtotalOf(lines) + totalOfCharges(chargesOf(amounts)), ...amounts };
}

/** The charges that apply to an order. */
export function chargesOf(order: Partial<ChargeAmounts>): (Charge & { kind: ChargeKind })[] {
  return chargeKinds.flatMap((kind) => {
    const amount = order[kind] ?? null;
    return amount === null ? [] : [{ kind, amount }];
  });
}

export const totalOfCharges = (charges: readonly Charge[]): number =>
  charges.reduce((sum, { amount }) => sum + amount, 0);

/** What the buyer paid for a part of an order that costs `price` of `orderAmount`. A shop's discount is spread over all parts. */
export const paidFor = (price: number, orderAmount: number, { taken }: { taken: number }): number =>
  taken >= orderAmount ? price : Number((BigInt(price) * BigInt(taken)) / BigInt(orderAmount));
