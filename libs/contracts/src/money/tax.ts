import { z } from 'zod';
import type { ItemQuantity } from '../ids.js';
import { deliveredRate, type AppliedRate, type Shipping } from './shipping.js';

/** In minor units. `net + tax = gross`. */
const figuresSchema = z.object({ net: z.int().min(0), tax: z.int().min(0), gross: z.int().min(0) });
export type TaxFigures = z.infer<typeof figuresSchema>;

/** The money at one tax rate. `charged - refunded = kept`, in each figure. */
export const taxRowSchema = z.object({
  /** In percent. Null: the lines without a rate, for which no tax is computed. */
  rate: z.number().nullable(),
  /** Only if the rate is that of a country of delivery. */
  country: z.string().optional(),
  charged: figuresSchema,
  refunded: figuresSchema,
  kept: figuresSchema,
});
export type TaxRow = z.infer<typeof taxRowSchema>;

/** Units with one rate. A charge that has several rates has a line for each, all with its kind as `itemId`. */
export type TaxedOrderLine = ItemQuantity & AppliedRate & { price: number };

/** A paid order. All amounts are in minor units, and include the tax. */
export interface TaxedOrder {
  lines: readonly TaxedOrderLine[];
  /** What the buyer paid. It can differ from the price. */
  taken: number;
  /** The part of `taken` that exceeds the price. It has no tax, so its return lowers none. */
  surplus: number;
  /** Oldest first. `lines`: the units for which the money goes back; empty for a plain amount. */
  refunds: readonly { amount: number; lines: readonly ItemQuantity[] }[];
}

/** What the rates of an order follow from. */
export interface RatedOrder {
  items: readonly (ItemQuantity & { kind: string; price: number; taxRate: number | null })[];
  /** `taxRate` is fixed, or the charge follows the goods. */
  charges: readonly { kind: string; amount: number; taxRate: number | null | 'like-goods' }[];
  shipping: Shipping | null;
  /** The country of delivery. Null while it is unknown. */
  country: string | null;
}

/** Rates such as 8.875 % need three decimals. */
const stepsPerPercent = 1_000;

/** The items and charges of an order with their rates. A voucher is not delivered, so no country changes its rate. */
export function taxedLines({ items, charges, shipping, country }: RatedOrder): TaxedOrderLine[] {
  const lines = items.map(({ kind, taxRate, ...units }) => ({
    ...units,
    ...deliveredRate(shipping, kind === 'goods' ? country : null, taxRate),
  }));
  const goods = lines.filter((_, at) => items[at]!.kind === 'goods');
  const chargeLines = charges.flatMap(({ kind, amount, taxRate }) => {
    const parts =
      taxRate === 'like-goods'
        ? splitLike(goods, amount)
        : [{ ...deliveredRate(shipping, country, taxRate), price: amount }];
    return parts.filter(({ price }) => price > 0).map((part) => ({ ...part, itemId: kind, quantity: 1 }));
  });
  return [...lines, ...chargeLines];
}

/** Splits a charge among the rates of goods in proportion to their prices, or to their units if all are free. */
function splitLike(goods: readonly TaxedOrderLine[], amount: number): (AppliedRate & { price: number })[] {
  if (goods.length === 0) return [{ rate: null, price: amount }];
  const rates = distinctRates(goods);
  const areFree = goods.every(({ price }) => price === 0);
  const weights = rates.map((rate) =>
    sum(withRate(goods, rate).map(({ price, quantity }) => (areFree ? 1 : price) * quantity)),
  );
  return apportion(amount, weights).map((price, at) => ({ ...rates[at]!, price }));
}

/**
 * Net, tax and gross of an order by rate. Empty if no line has a rate.
 *
 * 1. What the buyer paid, at most the price, is divided among the rates in proportion to their prices.
 * 2. A refund lowers the rates of the lines that it names. A plain amount first returns the surplus. The rest of it, and what the named
 *    rates no longer have, lowers all rates in proportion to what is left of them.
 * 3. The tax in `charged` and in `kept` is rounded once for each rate, half up. `refunded` is their difference, so a complete refund
 *    returns exactly the tax that was charged, in however many parts it comes.
 */
export function taxOf({ lines, taken, surplus, refunds }: TaxedOrder): TaxRow[] {
  if (lines.every(({ rate }) => rate === null)) return [];
  const rates = distinctRates(lines);
  const pricesOf = (quantityOf: (line: TaxedOrderLine) => number): number[] =>
    rates.map((rate) => sum(withRate(lines, rate).map((line) => line.price * quantityOf(line))));
  const charged = divide(
    taken,
    pricesOf(({ quantity }) => quantity),
  );
  let kept = charged;
  let surplusLeft = surplus;
  for (const refund of refunds) {
    const ofSurplus = refund.lines.length === 0 ? Math.min(refund.amount, surplusLeft) : 0;
    surplusLeft -= ofSurplus;
    const amount = refund.amount - ofSurplus;
    const prices = pricesOf(({ itemId }) => refund.lines.find((named) => named.itemId === itemId)?.quantity ?? 0);
    const named = divide(amount, prices).map((share, at) => Math.min(share, kept[at]!));
    kept = minus(kept, named);
    kept = minus(kept, divide(amount - sum(named), kept));
  }
  return rates.map((one, at) => rowOf(one, figuresOf(charged[at]!, one.rate), figuresOf(kept[at]!, one.rate)));
}

/** Adds up the rows of several orders by country and rate, without rounding again. `times`: how many orders have this row. */
export function addTax(rows: readonly (TaxRow & { times?: number })[]): TaxRow[] {
  return distinctRates(rows).map((rate) => {
    const own = withRate(rows, rate);
    const total = (part: 'charged' | 'kept'): TaxFigures => {
      const of = (name: keyof TaxFigures): number => sum(own.map((row) => row[part][name] * (row.times ?? 1)));
      return { net: of('net'), tax: of('tax'), gross: of('gross') };
    };
    return rowOf(rate, total('charged'), total('kept'));
  });
}

function rowOf(rate: AppliedRate, charged: TaxFigures, kept: TaxFigures): TaxRow {
  const refunded = { net: charged.net - kept.net, tax: charged.tax - kept.tax, gross: charged.gross - kept.gross };
  return { ...rate, charged, refunded, kept };
}

/** The tax is gross × rate ÷ (100 + rate). The product can exceed 2^53, so it is a BigInt. */
function figuresOf(gross: number, rate: number | null): TaxFigures {
  const steps = BigInt(Math.round((rate ?? 0) * stepsPerPercent));
  const whole = BigInt(100 * stepsPerPercent) + steps;
  const tax = Number((2n * BigInt(gross) * steps + whole) / (2n * whole));
  return { net: gross - tax, tax, gross };
}

/** Divides an amount in proportion to some limits, and gives none of them more than it is. */
const divide = (amount: number, limits: readonly number[]): number[] =>
  amount >= sum(limits) ? [...limits] : apportion(amount, limits);

/** Divides an amount in proportion to weights. The cents that are left go to the largest remainders, and among equal ones to the first. */
function apportion(amount: number, weights: readonly number[]): number[] {
  const whole = BigInt(sum(weights));
  const exact = weights.map((weight) => BigInt(weight) * BigInt(amount));
  const shares = exact.map((product) => Number(product / whole));
  const remainders = exact.map((product, at) => ({ at, rest: Number(product % whole) }));
  const largest = remainders.toSorted((a, b) => b.rest - a.rest).slice(0, amount - sum(shares));
  return shares.map((share, at) => share + (largest.some((one) => one.at === at) ? 1 : 0));
}

/** The sale's own rates come first, then those of each country. Within them, the highest rate is first. */
function distinctRates(all: readonly AppliedRate[]): AppliedRate[] {
  const rates = new Map(all.map(({ rate, country }) => [`${country} ${rate}`, country ? { rate, country } : { rate }]));
  return [...rates.values()].toSorted(
    (a, b) => (a.country ?? '').localeCompare(b.country ?? '') || (b.rate ?? -1) - (a.rate ?? -1),
  );
}

const withRate = <One extends AppliedRate>(all: readonly One[], { rate, country }: AppliedRate): One[] =>
  all.filter((one) => one.rate === rate && one.country === country);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
const minus = (numbers: readonly number[], others: readonly number[]): number[] =>
  numbers.map((one, at) => one - others[at]!);
