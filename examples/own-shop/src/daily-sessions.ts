import { readFileSync } from 'node:fs';
import type { Schemas } from '@floodgate/client/server';
import { z } from 'zod';

/** In local hours. Each session lasts until the next one opens. */
const sessions = [
  { opens: 10, closes: 14 },
  { opens: 14, closes: 20 },
  { opens: 20, closes: 24 },
];
const hourMs = 3_600_000;

const product = z.object({
  sku: z.string(),
  title: z.string(),
  price: z.int(),
  listPrice: z.int().nullable().default(null),
  /** The session that offers it. */
  hour: z.literal(sessions.map(({ opens }) => opens)),
  perDay: z.int(),
  /** The units that were on hand at `countedAt`. */
  stock: z.int(),
});

const { timeZone, currency, countedAt, products } = z
  .object({ timeZone: z.string(), currency: z.string(), countedAt: z.string(), products: z.array(product) })
  .parse(JSON.parse(readFileSync('catalogue.json', 'utf8')));

/** The sessions of a local day, such as `2027-03-28`, that have products and haven't closed yet. */
export function sessionsOn(day: string): Schemas['SalesFile'] {
  const sales = sessions.map(({ opens, closes }) => ({
    reference: `daily-${day}-${opens}`,
    activity: { reference: 'daily', title: 'Daily deals' },
    terms: {
      title: `Deals at ${opens}:00`,
      firstCome: true,
      payment: 'shop' as const,
      opensAt: timeOf(day, opens),
      closesAt: timeOf(day, closes),
      items: products.filter(({ hour }) => hour === opens).map(itemOf),
    },
  }));
  return {
    sales: sales.filter(({ terms }) => terms.items.length > 0 && Date.parse(terms.closesAt) > Date.now()),
    // Floodgate deducts what other sessions offer or have sold since the count, and lowers the quotas to the rest.
    stock: { countedAt, items: products.map(({ sku, stock }) => ({ skuId: sku, units: stock })) },
  };
}

export const localDay = (daysFromNow: number): string =>
  new Date(wallClockAt(Date.now()) + daysFromNow * 24 * hourMs).toISOString().slice(0, 10);

const itemOf = ({ sku, title, price, listPrice, perDay }: z.infer<typeof product>): Schemas['SaleItemInput'] => ({
  skuId: sku,
  title,
  kind: 'goods',
  price: { amount: price, currency },
  listPrice: listPrice === null ? null : { amount: listPrice, currency },
  quota: perDay,
});

/** The first guess may lie on the other side of a clock change, so the offset is read again. */
function timeOf(day: string, hour: number): string {
  const wallClock = Date.parse(day) + hour * hourMs;
  const offsetAt = (ms: number): number => wallClockAt(ms) - ms;
  return new Date(wallClock - offsetAt(wallClock - offsetAt(wallClock))).toISOString();
}

/** What local clocks show at that moment, read as if it were UTC. Swedish dates have the ISO format. */
const wallClockAt = (ms: number): number => Date.parse(`${new Date(ms).toLocaleString('sv', { timeZone })}Z`);
