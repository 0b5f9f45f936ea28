import { requestOf } from '@floodgate/contracts/api';
import { mapAtOnce } from '@floodgate/platform/load';
import { join, reserve } from '../buying.js';
import { cli, constant, idle, job, linear, page, read, type Suite } from '../feature.js';
import { crowd, fromNow, goods, hourMs, numbers, unique, type Sale, type Shop } from '../shop.js';

/** The input of an admin operation on the suite's sale. */
export const ofSale = ({ sale }: { sale: Sale }) => ({ path: { id: sale.id } });
/** The input of a buyer's operation on the suite's sale. */
export const inSale = ({ sale }: { sale: Sale }) => ({ path: { saleId: sale.id } });

/** Sales of the same 20 SKUs, each with one entrant. A third is open, and the others open eight hours apart. */
function dailyDeals(shop: Shop): Promise<Sale[]> {
  return mapAtOnce(numbers(shop.size), 16, async (nth) => {
    const opensInMs = nth % 3 === 0 ? -hourMs : nth * 8 * hourMs;
    const times = { opensAt: fromNow(opensInMs), closesAt: fromNow(opensInMs + 5 * hourMs) };
    const sale = await shop.publish({ ...times, items: goods(20, 20, 'deal') });
    await join(shop, sale, nth);
    return sale;
  });
}

export const quiet: Suite = {
  name: 'quiet',
  unit: 'sales in which nothing happens',
  sizes: [0, 300],
  build: async (shop) => ({ sales: await dailyDeals(shop) }),
  features: [
    idle({ growthMax: 1.3 }),
    job('returned-unit-to-next-buyer', { withinMs: 1_000 }, async ({ shop }) => {
      const sale = await shop.publish({ items: goods(1, 1) });
      const entryOf = (nth: number) => shop.buyer(nth).call('getQueueEntry', inSale({ sale }));
      const untilOrdered = (nth: number) =>
        shop.until('an order', async () => (await entryOf(nth)).state === 'ORDERED', 25);
      await join(shop, sale, 0);
      await untilOrdered(0);
      await join(shop, sale, 1);
      const id = (await entryOf(0)).reservationId!;
      return () =>
        shop
          .buyer(0)
          .call('cancelOrder', { path: { id } }, unique('cancel'))
          .then(() => untilOrdered(1));
    }),
  ],
};

const dealSkus = goods(20, 1, 'deal').map(({ skuId }) => skuId);

export const sales: Suite<{ sale: Sale }> = {
  name: 'sales',
  unit: 'sales of one merchant',
  sizes: [30, 300],
  build: async (shop) => ({ sale: (await dailyDeals(shop))[1]! }),
  features: [
    read('anyone', 'listSales', constant, () => ({ query: { limit: 20 } })),
    read('anyone', 'listSales', constant, () => ({ query: { q: 'jacket', limit: 20 } }), 'search'),
    read('anyone', 'getPrices', constant, ({ shop }) => ({ query: { merchantId: shop.merchantId, skuIds: dealSkus } })),
    read('merchant', 'listAdminSales', constant, () => ({ query: { limit: 20 } })),
    read('merchant', 'listEarlierProducts', constant, () => ({ query: { search: 'jacket' } })),
    read('merchant', 'getPreflight', constant, ofSale),
    read('operator', 'listLines', linear, () => ({})),
    read('operator', 'getHealth', linear, () => ({})),
    read('auditor', 'listAuditLog', constant, () => ({ query: { limit: 20 } })),
    read('support', 'tellPerson', constant, ({ shop }) => ({ path: { accountId: shop.accountOf(1) } })),
    job('approve-a-daily-deal', constant, async ({ shop }) => {
      const times = { opensAt: fromNow(2 * hourMs), closesAt: fromNow(3 * hourMs) };
      const draft = await shop.draft({ ...times, items: goods(20, 20, 'deal') });
      return () => shop.approve(draft);
    }),
    cli('merchant', 'sale list', constant),
    page('storefront/home', constant, 'Winter clearance', () => ''),
    page('console/to-do', linear, 'To do', () => 'start'),
    page('console/sales', constant, 'Winter clearance', () => 'sales'),
  ],
};

const hundredOf = (sale: Sale): string[] => sale.items.slice(0, 100).map(({ id }) => id);

export const items: Suite<{ sale: Sale }> = {
  name: 'items',
  unit: 'items in one sale',
  sizes: [500, 5_000],
  build: async (shop) => ({ sale: await shop.publish({ items: goods(shop.size, 20) }) }),
  features: [
    read('anyone', 'getSale', linear, inSale),
    read(
      'anyone',
      'getSale',
      constant,
      (s) => ({ ...inSale(s), query: { itemIds: [s.sale.items[0]!.id] } }),
      'one-item',
    ),
    read('anyone', 'getSaleStock', linear, inSale),
    read('merchant', 'getAdminSale', linear, ofSale),
    read('merchant', 'getSaleOverview', linear, ofSale),
    read('merchant', 'getSaleDemand', linear, ofSale),
    read('merchant', 'getSaleResult', linear, ofSale),
    read('merchant', 'listAdminSales', constant, () => ({ query: { brief: true } }), 'brief'),
    job(
      'create-and-open',
      linear,
      ({ shop }) =>
        () =>
          shop.publish({ items: goods(shop.size, 20) }),
    ),
    job(
      'updateSale',
      linear,
      ({ shop, sale }) =>
        () =>
          shop.as('merchant').call('updateSale', { ...ofSale({ sale }), body: { title: unique('Winter clearance') } }),
    ),
    job('restock-100-items', linear, restock),
    job(
      'pull-and-restore-100-items',
      linear,
      ({ shop, sale }) =>
        async () => {
          const input = { ...ofSale({ sale }), body: { itemIds: hundredOf(sale), reason: 'Recall' } };
          await shop.as('merchant').call('pullProducts', input);
          await shop.as('merchant').call('restoreProducts', input);
        },
      'pullProducts',
    ),
    job('a-tap-beside-ten-readers', { withinMs: 1_000 }, tapBesideReaders),
    cli('merchant', 'sale show', { ...linear, withinMs: 1_000 }, ({ sale }) => [sale.id]),
    page('storefront/sale', linear, 'Jacket', ({ sale }) => `sale/${sale.id}`),
    page('console/overview', linear, 'Winter clearance', ({ sale }) => `sales/${sale.id}`),
    page('console/products', linear, 'Jacket', ({ sale }) => `sales/${sale.id}/products`),
  ],
};

async function restock({ shop, sale }: { shop: Shop; sale: Sale }): Promise<() => Promise<void>> {
  const units = async (): Promise<number> =>
    (await shop.as('anyone').call('getSaleStock', inSale({ sale }))).items.reduce(
      (sum, item) => sum + item.remaining,
      0,
    );
  const body = { items: hundredOf(sale).map((itemId) => ({ itemId, quantity: 1 })), reason: 'Delivery' };
  const expected = (await units()) + body.items.length;
  return async () => {
    await shop.as('merchant').call('restockSale', { ...ofSale({ sale }), body }, unique('restock'));
    await shop.until('the new units', async () => (await units()) >= expected, 250);
  };
}

/** A buyer reserves in another merchant's sale, while ten visitors keep reading the large one. */
async function tapBesideReaders({ shop, sale }: { shop: Shop; sale: Sale }): Promise<() => Promise<unknown>> {
  const neighbour = shop.neighbour();
  const small = await neighbour.publish({ firstCome: true, items: goods(1, 10) });
  const getSale = () => shop.fetch('anyone', requestOf('getSale', inSale({ sale })));
  return () => {
    let isTapping = true;
    const readers = crowd(10, () => shop.until('the tap', () => getSale().then(() => !isTapping), 0));
    const tap = reserve(neighbour, small, neighbour.accountOf(0), 0).finally(() => (isTapping = false));
    return Promise.all([readers, tap]);
  };
}
