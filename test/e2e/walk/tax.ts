import { isVoucher, priceOf, sum, type Order } from './records.js';
import { keptOf, paidFor } from './fate.js';
import { countryTaxRates, hasCountryRates, shippingTaxRate, type Features } from './features.js';
import type { Scene } from './purchase.js';
import { awaited, same } from './waiting.js';

/** It has a country if it is one of the sale's rates for that country. */
interface Rate {
  rate: number | null;
  country?: string;
}
interface Figures {
  net: number;
  tax: number;
  gross: number;
}
type Row = Rate & Record<'charged' | 'refunded' | 'kept', Figures>;
/** `named`: the part of the price that staff have refunded by name. */
type Line = Rate & { price: number; named: number };

const rule = 'net and tax add up by rate';
const nameOf = ({ rate, country }: Rate): string => `${rate ?? 'no '}%${country ? ` in ${country}` : ''}`;

/** The rules of docs/build/selling.md, written a second time. */
function figuresOf(gross: number, rate: number | null): Figures {
  const tenths = Math.round((rate ?? 0) * 10);
  const tax = Math.round((gross * tenths) / (1_000 + tenths));
  return { net: gross - tax, tax, gross };
}

/** The items and the fee with their rates. The parts of a fee that follows the goods are not rounded. */
function linesOf({ items, fee, isFeeRefunded, country }: Order, features: Features): Line[] {
  const delivered = (rate: number | null): Rate => {
    const own = countryTaxRates.find((one) => one.country === country && one.insteadOf === rate);
    return own && hasCountryRates(features) ? { rate: own.taxRate, country: own.country } : { rate };
  };
  const feeLine = (rate: number | null, price: number): Line => ({
    ...delivered(rate),
    price,
    named: isFeeRefunded ? price : 0,
  });
  const lines = items.map((item) => ({
    ...(isVoucher(item) ? { rate: item.product.taxRate } : delivered(item.product.taxRate)),
    price: item.price * item.quantity,
    named: item.price * item.refunded,
  }));
  if (fee === 0) return lines;
  if (features.tax && features.feeTax === 'fixed') return [...lines, feeLine(shippingTaxRate, fee)];
  const goods = items.filter((item) => !isVoucher(item));
  const areFree = goods.every(({ price }) => price === 0);
  const weights = goods.map(({ price, quantity }) => (areFree ? 1 : price) * quantity);
  return [...lines, ...goods.map(({ product }, at) => feeLine(product.taxRate, (fee * weights[at]!) / sum(weights)))];
}

/**
 * The records do not know the sequence of refunds, so they do not know how a plain amount was divided. But no rate
 * keeps what was refunded by name, and all rates together keep what the merchant keeps. Without plain amounts, that
 * leaves one response.
 */
function compareOrder(order: Order, rows: readonly Row[], features: Features): void {
  const lines = linesOf(order, features);
  const recorded = Map.groupBy(lines.every(({ rate }) => rate === null) ? [] : lines, nameOf);
  same(rule, `the rates of ${order.name}`, rows.map(nameOf).toSorted(), [...recorded.keys()].toSorted());
  if (rows.length === 0) return;
  const totals = {
    charged: sum(rows.map(({ charged }) => charged.gross)),
    kept: sum(rows.map(({ kept }) => kept.gross)),
  };
  same(rule, `the sums of ${order.name}`, totals, { charged: paidFor(order), kept: keptOf(order) });
  const share = (price: number): number => price && (price * paidFor(order)) / priceOf(order);
  // The split of the fee and that of a coupon are each rounded by half a cent.
  const rounding = lines.every(({ price }) => Number.isInteger(price) && Number.isInteger(share(price))) ? 0 : 1;
  for (const row of rows) {
    const { rate, charged, refunded, kept } = row;
    const subject = `${nameOf(row)} of ${order.name}`;
    const own = recorded.get(nameOf(row))!;
    const paid = share(sum(own.map(({ price }) => price)));
    const most = Math.max(0, paid - share(sum(own.map(({ named }) => named))));
    awaited(Math.abs(charged.gross - paid) <= rounding, rule, `${subject} has ${charged.gross}, by the books ${paid}`);
    awaited(kept.gross <= most + rounding, rule, `${subject} keeps ${kept.gross}, by the books at most ${most}`);
    const back = { net: charged.net - kept.net, tax: charged.tax - kept.tax, gross: charged.gross - kept.gross };
    const figures = { charged: figuresOf(charged.gross, rate), refunded: back, kept: figuresOf(kept.gross, rate) };
    same(rule, subject, { charged, refunded, kept }, figures);
  }
}

/** Compares the tax of each paid order with the records, and the report with the sums of these orders. */
export async function compareTax({ caller, cast, records, features }: Scene): Promise<void> {
  for (const session of records.sessions) {
    const all: Row[] = [];
    for (const order of records.orders.filter((one) => one.state === 'paid' && one.session === session)) {
      const { tax = [] } = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
      compareOrder(order, tax, features);
      all.push(...tax);
    }
    const { tax = [] } = await caller.read(cast.merchant, 'getSaleReport', { at: [session.id] });
    same(rule, `the report of ${session.name}`, totalsOf(tax), totalsOf(all));
  }
}

const totalsOf = (rows: readonly Row[]): Record<string, number[]> =>
  Object.fromEntries(
    [...Map.groupBy(rows, nameOf)].map(([rate, own]) => [
      rate,
      (['charged', 'refunded', 'kept'] as const).flatMap((part) =>
        (['net', 'tax', 'gross'] as const).map((name) => sum(own.map((row) => row[part][name]))),
      ),
    ]),
  );
