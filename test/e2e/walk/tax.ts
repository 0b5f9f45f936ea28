import { paidFor, keptOf } from './fate.js';
import { priceOf, sum, type Order } from './books.js';
import { same } from './comparisons.js';
import { shippingTaxRate, type Features } from './features.js';
import type { Scene } from './purchase.js';
import { awaited } from './waiting.js';

type Rate = number | null;
interface Figures {
  net: number;
  tax: number;
  gross: number;
}
type Row = { rate: Rate } & Record<'charged' | 'refunded' | 'kept', Figures>;

const rule = 'net and tax add up by rate';

/** The rules of docs/build/selling.md, written a second time. */
function figuresOf(gross: number, rate: Rate): Figures {
  const tenths = Math.round((rate ?? 0) * 10);
  const tax = Math.round((gross * tenths) / (1_000 + tenths));
  return { net: gross - tax, tax, gross };
}

/** For each rate, the highest first: what the buyer has paid, and what staff have refunded by name. */
function bookedOf(order: Order, { tax }: Features): { rate: Rate; paid: number; named: number }[] {
  const lines = order.items.map(({ product, price, quantity, refunded }) => ({
    ...{ rate: product.taxRate, price: price * quantity, named: price * refunded },
  }));
  const { fee, isFeeRefunded } = order;
  if (fee > 0) lines.push({ rate: tax ? shippingTaxRate : null, price: fee, named: isFeeRefunded ? fee : 0 });
  if (lines.every(({ rate }) => rate === null)) return [];
  const share = (price: number): number => price && (price * paidFor(order)) / priceOf(order);
  return [...Map.groupBy(lines, ({ rate }) => rate)]
    .map(([rate, own]) => ({
      ...{ rate, paid: share(sum(own.map(({ price }) => price))), named: share(sum(own.map(({ named }) => named))) },
    }))
    .toSorted((a, b) => (b.rate ?? -1) - (a.rate ?? -1));
}

/**
 * The books do not know the sequence of refunds, so they do not know how a plain amount was divided. But no rate keeps what was refunded by
 * name, and all rates together keep what the merchant keeps. Without plain amounts, that leaves one answer.
 */
function compareOrder(order: Order, rows: readonly Row[], features: Features): void {
  const booked = bookedOf(order, features);
  same(
    rule,
    `charged for ${order.name}`,
    rows.map(({ rate, charged }) => [rate, charged]),
    booked.map(({ rate, paid }) => [rate, figuresOf(paid, rate)]),
  );
  if (rows.length > 0) same(rule, `kept of ${order.name}`, sum(rows.map(({ kept }) => kept.gross)), keptOf(order));
  for (const [at, { rate, charged, refunded, kept }] of rows.entries()) {
    const most = Math.max(0, booked[at]!.paid - booked[at]!.named);
    awaited(kept.gross <= most, rule, `${order.name} keeps ${kept.gross} at ${rate}%, by the books at most ${most}`);
    const back = { net: charged.net - kept.net, tax: charged.tax - kept.tax, gross: charged.gross - kept.gross };
    same(rule, `${rate}% of ${order.name}`, { refunded, kept }, { refunded: back, kept: figuresOf(kept.gross, rate) });
  }
}

/** Compares the tax of each paid order with the books, and the report with the sums of these orders. */
export async function compareTax({ caller, cast, books, features }: Scene): Promise<void> {
  for (const session of books.sessions) {
    const all: Row[] = [];
    for (const order of books.orders.filter((one) => one.state === 'paid' && one.session === session)) {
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
    [...Map.groupBy(rows, ({ rate }) => String(rate))].map(([rate, own]) => [
      rate,
      (['charged', 'refunded', 'kept'] as const).flatMap((part) =>
        (['net', 'tax', 'gross'] as const).map((name) => sum(own.map((row) => row[part][name]))),
      ),
    ]),
  );
