import type { BodyOf } from '@floodgate/contracts/api';
import { cli, constant, job, linear, page, read, type Suite } from '../feature.js';
import { fromNow, goods, hourMs, numbers, unique, type Shop, type Terms } from '../shop.js';

type SalesFile = BodyOf<'applySales'>;

/** A session of the shop's channel. */
const session = (shop: Shop, opensInMs: number, closesInMs: number, items: Terms['items']) => ({
  reference: unique('session'),
  activity: { reference: 'daily', title: 'Daily deals' },
  terms: shop.terms({ firstCome: true, opensAt: fromNow(opensInMs), closesAt: fromNow(closesInMs), items }),
});

/** Tomorrow's three sessions. */
const tomorrow = (shop: Shop, products: number): SalesFile => ({
  sales: [24, 28, 32].map((hour) => session(shop, hour * hourMs, (hour + 4) * hourMs, goods(products, 20))),
});

/** Applies a file, and cancels its new sessions during the clean-up. */
async function apply(shop: Shop, body: SalesFile) {
  const { sales } = await shop.as('merchant').call('applySales', { body });
  for (const { saleId } of sales.filter(({ outcome }) => outcome === 'created'))
    shop.cleanUps.push(() => shop.as('operator').request('withdrawSale', { path: { id: saleId! } }));
  return sales;
}

const allowSelfPublishing = (shop: Shop) =>
  shop.as('operator').call('allowSelfPublishing', { path: { merchantId: shop.merchantId } });

/** Publishes an open session and tomorrow's, with this many products each. */
async function openChannel(shop: Shop, products: number): Promise<{ id: string; file: SalesFile }> {
  const file = tomorrow(shop, products);
  await apply(shop, file);
  const [open] = await apply(shop, { sales: [session(shop, -1_000, 4 * hourMs, goods(products, 20))] });
  await shop.as('merchant').until('getAdminSale', { path: { id: open!.saleId! } }, ({ state }) => state === 'OPEN');
  return { id: open!.activityId!, file };
}

export const catalogue: Suite<{ id: string; file: SalesFile }> = {
  name: 'catalogue',
  unit: 'products in each session of a channel',
  sizes: [40, 400],
  needs: 'applySales',
  build: (shop) => allowSelfPublishing(shop).then(() => openChannel(shop, shop.size)),
  features: [
    read('anyone', 'getChannel', constant, ({ id }) => ({ path: { id } })),
    read('merchant', 'applySales', linear, ({ file }) => ({ body: file }), 'unchanged'),
    job(
      'applySales-three-new-sessions',
      linear,
      ({ shop }) =>
        () =>
          apply(shop, tomorrow(shop, shop.size)),
    ),
    job('applySales-new-prices', linear, ({ shop, file }) => {
      for (const item of file.sales.flatMap(({ terms }) => terms.items))
        item.price = { ...item.price, amount: item.price.amount - 1 };
      return () => apply(shop, file);
    }),
    cli('merchant', 'sale apply', linear, ({ shop, file }) => [shop.file('sales.json', JSON.stringify(file))]),
    page('storefront/channel', linear, 'Jacket', ({ id }) => `#/activity/${id}`),
  ],
};

/** An activity can have this many sessions that haven't closed. */
const unclosedMax = 100;
/** A session can't be published after it has closed, so the past ones are published shortly before. */
const lastsMs = 2_000;

export const pastSessions: Suite<{ id: string; file: SalesFile }> = {
  name: 'past-sessions',
  unit: 'past sessions of a channel',
  sizes: [100, 1_000],
  needs: 'applySales',
  async build(shop) {
    await allowSelfPublishing(shop);
    for (let count = 0; count < shop.size; count += unclosedMax) {
      const sales = numbers(unclosedMax).map(() => session(shop, -hourMs, lastsMs, goods(1, 20, 'deal')));
      await shop.as('merchant').call('applySales', { body: { sales } });
      await shop.stage.pauses.sleep(Date.parse(sales.at(-1)!.terms.closesAt) - Date.now() + 1);
    }
    return openChannel(shop, 40);
  },
  features: [
    read('anyone', 'getChannel', constant, ({ id }) => ({ path: { id } })),
    read('anyone', 'listSales', constant, ({ id }) => ({ query: { activityId: id } })),
    read('merchant', 'getActivity', constant, ({ id }) => ({ path: { id } })),
    read('merchant', 'applySales', constant, ({ file }) => ({ body: file }), 'unchanged'),
    job(
      'applySales-three-new-sessions',
      constant,
      ({ shop }) =>
        () =>
          apply(shop, tomorrow(shop, 40)),
    ),
    cli('merchant', 'activity show', constant, ({ id }) => [id]),
    page('storefront/channel', constant, 'Jacket', ({ id }) => `#/activity/${id}`),
  ],
};
