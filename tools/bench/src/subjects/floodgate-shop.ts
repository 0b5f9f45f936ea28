import type { Client } from 'pg';

import { VirtualBuyer } from '@floodgate/platform/load';
import type { BenchSale } from './bench-sale.js';
import { Browsers, type Shop } from './shop.js';

/** These queries use the tables of the order service. */
export const rowsOfSale = 'SELECT count(*)::int AS rows FROM orders.orders WHERE sale_id = $1';
/** What is left to do for a sale of $2 orders: orders to be paid, and messages to be published. */
const unpaidOfSale = `SELECT $2 - (SELECT count(*) FROM orders.orders WHERE sale_id = $1 AND state = 'PAID')
    + (SELECT count(*) FROM orders.outbox) AS left`;
/** Time for the other services, which take their messages in batches every half second. */
const followedWithinMs = 1_000;

/** The purchases of this many buyers, through the gateway. The platform has not seen their login tokens before. */
export function floodgateShop({ stage, sale, audit, closeSale }: BenchSale, database: Client, buyers: number): Shop {
  const browsers = new Browsers(stage.run.gatewayUrl);
  const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
  const people = Array.from(
    { length: buyers },
    (_, nth) => new VirtualBuyer((call) => call, { saleId: sale.id, items, ...stage.as(`${sale.id}-${nth}`) }),
  );
  const entryTokens: string[] = [];
  const rids: string[] = [];
  const pages: string[] = [];
  return {
    steps: {
      'entry token': async (buyer) => {
        entryTokens[buyer] = String((await browsers.demand(200, people[buyer]!.takeEntryToken()))['token']);
      },
      'reservation and order': async (buyer) => {
        rids[buyer] = String(
          (await browsers.demand(202, people[buyer]!.reserve(entryTokens[buyer]!)))['reservationId'],
        );
      },
      'state of the order': (buyer) => browsers.untilOrdered(people[buyer]!.readReservation(rids[buyer]!)),
      'start of the payment': async (buyer) => {
        pages[buyer] = String((await browsers.demand(201, people[buyer]!.startPayment(rids[buyer]!)))['redirectUrl']);
      },
      'notice of the provider': (buyer) => browsers.pay(pages[buyer]!),
    },
    isOrdered: async () => (await database.query<{ rows: number }>(rowsOfSale, [sale.id])).rows[0]!.rows === buyers,
    async isPaid() {
      const isPaid =
        Number((await database.query<{ left: string }>(unpaidOfSale, [sale.id, buyers])).rows[0]!.left) === 0;
      if (isPaid) await stage.pauses.sleep(followedWithinMs);
      return isPaid;
    },
    async end() {
      await browsers.close();
      const verdict = await audit();
      await closeSale();
      await stage.close();
      return verdict;
    },
  };
}
