import { join, totalsOf } from '../buying.js';
import { cli, constant, job, linear, page, read, type Suite } from '../feature.js';
import { crowd, fromNow, goods, hourMs, unique, type Sale, type Shop } from '../shop.js';
import { inSale, ofSale } from './sale-suites.js';

/** Ten items with 100 units in total, so that most entrants wait. */
const scarce = () => goods(10, 10);
const untilOrders = (shop: Shop, sale: Sale, count: number): Promise<void> =>
  shop.until('the orders', async () => (await totalsOf(shop, sale)).awaitingPayment >= count);

export const queue: Suite<{ sale: Sale }> = {
  name: 'queue',
  unit: 'entrants',
  sizes: [2_000, 20_000],
  async build(shop) {
    const sale = await shop.publish({ items: scarce() });
    await crowd(shop.size, (nth) => join(shop, sale, nth));
    await untilOrders(shop, sale, 100);
    return { sale };
  },
  features: [
    read('buyer', 'getQueueEntry', constant, inSale),
    read('buyer', 'explainPlace', constant, inSale),
    read('buyer', 'listMyQueueEntries', constant, () => ({})),
    read('anyone', 'getSaleLine', constant, inSale),
    read('merchant', 'lookUpEntrant', constant, (s) => ({
      ...ofSale(s),
      body: { accountId: s.shop.accountOf(s.shop.size - 1) },
    })),
    read('merchant', 'getSaleOverview', linear, ofSale),
    read('merchant', 'getSaleDemand', linear, ofSale),
    read('merchant', 'previewExclusion', linear, (s) => ({ ...ofSale(s), body: { domain: 'resellers.example' } })),
    job('200-more-join', constant, ({ shop, sale }) => {
      const newcomers = shop.neighbour();
      return () => crowd(200, (nth) => join(newcomers, sale, nth));
    }),
    job('restock-until-20-orders', linear, async ({ shop, sale }) => {
      const expected = (await totalsOf(shop, sale)).awaitingPayment + 20;
      const body = { items: sale.items.map(({ id }) => ({ itemId: id, quantity: 2 })), reason: 'Delivery' };
      return async () => {
        await shop.as('merchant').call('restockSale', { ...ofSale({ sale }), body }, unique('restock'));
        await untilOrders(shop, sale, expected);
      };
    }),
    cli('operator', 'line show', linear, ({ sale }) => [sale.id]),
    page('console/overview', linear, 'Winter clearance', ({ sale }) => `sales/${sale.id}`),
    page('console/entrants', linear, 'Winter clearance', ({ sale }) => `sales/${sale.id}/entrants`),
  ],
};

const openRaffle = (shop: Shop, entriesCloseInMs: number): Promise<Sale> =>
  shop.publish({ mode: 'lottery', entriesCloseAt: fromNow(entriesCloseInMs), items: scarce() });

const enter = (shop: Shop, sale: Sale, count: number): Promise<unknown> =>
  crowd(count, (nth) =>
    shop.buyer(nth).call('enterRaffle', { ...inSale({ sale }), body: { itemId: sale.items[nth % 10]!.id } }),
  );

export const raffle: Suite<{ sale: Sale }> = {
  name: 'raffle',
  unit: 'entries',
  sizes: [300, 3_000],
  async build(shop) {
    const sale = await openRaffle(shop, 2 * hourMs);
    await enter(shop, sale, shop.size);
    return { sale };
  },
  features: [
    read('buyer', 'getRaffleEntry', constant, inSale),
    read('anyone', 'getRaffle', constant, inSale),
    read('merchant', 'getAdminRaffle', linear, ofSale),
    job(
      '50-more-enter',
      constant,
      ({ shop, sale }) =>
        () =>
          enter(shop.neighbour(), sale, 50),
    ),
    {
      name: 'api/draw-until-100-orders',
      bound: linear,
      // The deadline starts the draw, so there is no time to wait for a quiet platform.
      timing: 'once',
      async prepare({ shop }) {
        // It can't be brought forward, so it allows for three milliseconds per entry.
        const sale = await openRaffle(shop, 3_000 + 3 * shop.size);
        await enter(shop, sale, shop.size);
        await shop.stage.pauses.sleep(Date.parse(sale.entriesCloseAt!) - Date.now());
        return () => untilOrders(shop, sale, 100);
      },
    },
  ],
};
