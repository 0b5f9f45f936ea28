import { z } from 'zod';
import type { ItemQuantity } from './ids.js';

/** In minor units. `net + tax = gross`. */
const figuresSchema = z.object({ net: z.int().min(0), tax: z.int().min(0), gross: z.int().min(0) });
export type TaxFigures = z.infer<typeof figuresSchema>;

/** The money at one tax rate. `charged - refunded = kept`, in each figure. */
export const taxRowSchema = z.object({
  /** In percent. Null: the lines without a rate, for which no tax is computed. */
  rate: z.number().nullable(),
  charged: figuresSchema,
  refunded: figuresSchema,
  kept: figuresSchema,
});
export type TaxRow = z.infer<typeof taxRowSchema>;
type Rate = TaxRow['rate'];

/** A paid order. All amounts are in minor units, and include the tax. */
export interface TaxedOrder {
  /** The items, and the shipping fee as one more line. */
  lines: readonly (ItemQuantity & { price: number; taxRate: Rate })[];
  /** What the buyer paid. It can differ from the price. */
  taken: number;
  /** What a late payment had more than the price. The first refunds return it, and it is no refund of the order. */
  surplus: number;
  /** Oldest first. `lines`: the units for which the money goes back; empty for a plain amount. */
  refunds: readonly { amount: number; lines: readonly ItemQuantity[] }[];
}

/** Rates such as 8.875 % need three decimals. */
const stepsPerPercent = 1_000;

/**
 * Net, tax and gross of an order by rate, the highest rate first. Empty if no line has a rate.
 *
 * 1. What the buyer paid, at most the price, is divided among the rates in proportion to their prices.
 * 2. A refund lowers the rates of the lines that it names. A plain amount, and what these rates no longer have, lowers all rates in
 *    proportion to what is left of them.
 * 3. The tax in `charged` and in `kept` is rounded once for each rate, half up. `refunded` is their difference, so a complete refund
 *    returns exactly the tax that was charged, in however many parts it comes.
 */
export function taxOf({ lines, taken, surplus, refunds }: TaxedOrder): TaxRow[] {
  if (lines.every(({ taxRate }) => taxRate === null)) return [];
  const rates = sorted(lines.map(({ taxRate }) => taxRate));
  const pricesOf = (units: readonly ItemQuantity[]): number[] =>
    rates.map((rate) =>
      sum(
        units.map(({ itemId, quantity }) => {
          const line = lines.find((one) => one.itemId === itemId);
          return line?.taxRate === rate ? line.price * quantity : 0;
        }),
      ),
    );
  const charged = divide(taken, pricesOf(lines));
  let [kept, surplusLeft] = [charged, surplus];
  for (const refund of refunds) {
    const amount = Math.max(0, refund.amount - surplusLeft);
    surplusLeft -= refund.amount - amount;
    const named = divide(amount, pricesOf(refund.lines)).map((share, at) => Math.min(share, kept[at]!));
    kept = minus(kept, named);
    kept = minus(kept, divide(amount - sum(named), kept));
  }
  return rates.map((rate, at) => rowOf(rate, figuresOf(charged[at]!, rate), figuresOf(kept[at]!, rate)));
}

/** Adds up the rows of several orders by rate, without rounding again. `times`: how many orders have this row. */
export function addTax(rows: readonly (TaxRow & { times?: number })[]): TaxRow[] {
  return sorted(rows.map(({ rate }) => rate)).map((rate) => {
    const own = rows.filter((row) => row.rate === rate);
    const total = (part: 'charged' | 'kept'): TaxFigures => {
      const of = (name: keyof TaxFigures): number => sum(own.map((row) => row[part][name] * (row.times ?? 1)));
      return { net: of('net'), tax: of('tax'), gross: of('gross') };
    };
    return rowOf(rate, total('charged'), total('kept'));
  });
}

function rowOf(rate: Rate, charged: TaxFigures, kept: TaxFigures): TaxRow {
  const refunded = { net: charged.net - kept.net, tax: charged.tax - kept.tax, gross: charged.gross - kept.gross };
  return { rate, charged, refunded, kept };
}

/** The tax is gross × rate ÷ (100 + rate). The product can exceed 2^53, so it is a BigInt. */
function figuresOf(gross: number, rate: Rate): TaxFigures {
  const steps = BigInt(Math.round((rate ?? 0) * stepsPerPercent));
  const whole = BigInt(100 * stepsPerPercent) + steps;
  const tax = Number((2n * BigInt(gross) * steps + whole) / (2n * whole));
  return { net: gross - tax, tax, gross };
}

/**
 * Divides an amount in proportion to some limits, and gives none of them more than it is. The cents that are left go to the largest
 * remainders, and among equal ones to the first.
 */
function divide(amount: number, limits: readonly number[]): number[] {
  const whole = sum(limits);
  if (amount >= whole) return [...limits];
  const exact = limits.map((limit) => BigInt(limit) * BigInt(amount));
  const shares = exact.map((product) => Number(product / BigInt(whole)));
  const remainders = exact.map((product, at) => ({ at, rest: Number(product % BigInt(whole)) }));
  const largest = remainders.toSorted((a, b) => b.rest - a.rest).slice(0, amount - sum(shares));
  return shares.map((share, at) => share + (largest.some((one) => one.at === at) ? 1 : 0));
}

const sorted = (rates: readonly Rate[]): Rate[] => [...new Set(rates)].toSorted((a, b) => (b ?? -1) - (a ?? -1));
const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
const minus = (numbers: readonly number[], others: readonly number[]): number[] =>
  numbers.map((one, at) => one - others[at]!);
