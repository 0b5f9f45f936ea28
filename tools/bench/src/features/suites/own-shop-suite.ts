import { Caller } from '@floodgate/scenario/caller.js';
import { addressOf } from '../../subjects/subject.js';
import { constant, job, linear, read, type Suite } from '../feature.js';
import { crowd, goods, unique, type Sale, type Shop } from '../shop.js';

interface OwnShop {
  sale: Sale;
  /** The shop's server, with its API key. */
  server: Caller;
  orderNumber: string;
}

/** Places that many orders from the shop's server. @returns the input that names each of them */
const place = ({ sale, server }: Omit<OwnShop, 'orderNumber'>, count: number) =>
  crowd(count, async (nth) => {
    const path = { orderNumber: `${unique('order')}-${nth}` };
    const items = [{ skuId: sale.items[nth % sale.items.length]!.skuId, quantity: 1 }];
    const customer = { id: path.orderNumber, ip: addressOf(nth) };
    await server.call('placeShopOrder', { path, body: { saleId: sale.id, customer, items } });
    return { path, body: {} };
  });

async function sell(own: Omit<OwnShop, 'orderNumber'>, count: number) {
  const placed = await place(own, count);
  await crowd(count, (nth) => own.server.call('confirmShopOrder', placed[nth]!));
  return placed;
}

/** Reads the shop's event feed from its start, until it has seen that many paid orders. */
export async function readFeed(shop: Shop, paidOrders: number): Promise<void> {
  let [after, paid] = [0, 0];
  await shop.until(
    'the events',
    async () => {
      const events = await shop.as('merchant').call('listEvents', { query: { after, limit: 100 } });
      if (events.items.length === 0) await shop.stage.pauses.sleep(100);
      after = events.after;
      paid += events.items.filter(({ type }) => type === 'order.paid').length;
      return paid >= paidOrders;
    },
    0,
  );
}

export const ownShop: Suite<OwnShop> = {
  name: 'own-shop',
  unit: "orders from a shop's server",
  sizes: [500, 5_000],
  needs: 'placeShopOrder',
  async build(shop) {
    const sale = await shop.publish({ firstCome: true, payment: 'shop', items: goods(10, 100_000) });
    const key = await shop.as('merchant').call('createApiKey', { body: { name: 'Shop', rights: ['place-orders'] } });
    const server = new Caller(shop.stage, { token: key.secret });
    const sold = await sell({ sale, server }, shop.size);
    await readFeed(shop, shop.size);
    return { sale, server, orderNumber: sold[shop.size / 2]!.path.orderNumber };
  },
  features: [
    read('merchant', 'getShopOrder', constant, ({ orderNumber }) => ({ path: { orderNumber } })),
    read('merchant', 'listEvents', constant, ({ shop }) => ({ query: { after: shop.size / 2, limit: 100 } })),
    job(
      'read-the-event-feed',
      linear,
      ({ shop }) =>
        () =>
          readFeed(shop, shop.size),
    ),
    job('place-and-confirm-20', constant, (own) => () => sell(own, 20)),
    job('place-and-release-20', constant, (own) => async () => {
      const placed = await place(own, 20);
      await crowd(20, (nth) => own.server.call('releaseShopOrder', { path: placed[nth]!.path }));
    }),
    job('sell-and-refund-20', constant, (own) => async () => {
      const sold = await sell(own, 20);
      await crowd(20, (nth) => own.server.call('refundShopOrder', sold[nth]!));
    }),
  ],
};
