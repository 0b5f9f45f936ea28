import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

import { requestOf } from '@floodgate/contracts/api';
import { loadSecrets } from '@floodgate/local-platform/infra/secrets.js';
import { addressOf, checkOut, paidSale, reserve } from '../buying.js';
import { cli, constant, idle, job, linear, page, read, type Suite } from '../feature.js';
import { crowd, fromNow, goods, unique, type Sale, type Shop } from '../shop.js';
import { readFeed } from './own-shop-suite.js';
import { ofSale } from './sale-suites.js';

export const orders: Suite<{ sale: Sale; orderId: string }> = {
  name: 'orders',
  unit: 'paid orders with addresses',
  sizes: [2_000, 20_000],
  async build(shop) {
    const { sale, orderIds } = await paidSale(shop, shop.size, { recipient: 'address' });
    // The list's total stops at 10,000, but its events tell that it has every order.
    await readFeed(shop, shop.size);
    return { sale, orderId: orderIds[shop.size / 2]! };
  },
  features: [
    read('buyer', 'getOrder', constant, ({ orderId }) => ({ path: { id: orderId } })),
    read('buyer', 'listMyOrders', constant, () => ({})),
    read('merchant', 'getStaffOrder', constant, ({ orderId }) => ({ path: { id: orderId } })),
    read('merchant', 'listSaleOrders', constant, ofSale),
    read('merchant', 'listSoldOrders', constant, () => ({})),
    read(
      'merchant',
      'listSoldOrders',
      constant,
      () => ({ query: { state: 'PAID', delivery: 'open', total: true } }),
      'to-ship',
    ),
    read('merchant', 'listSoldOrders', constant, () => ({ query: { refund: 'failed' } }), 'failed-refunds'),
    read('merchant', 'listSoldOrders', constant, () => ({ query: { search: addressOf(7).name } }), 'by-name'),
    read('support', 'tellPerson', constant, ({ shop }) => ({ path: { accountId: shop.accountOf(7) } })),
    read('operator', 'exportPerson', constant, ({ shop }) => ({ path: { accountId: shop.accountOf(7) } })),
    read('merchant', 'getSaleOverview', linear, ofSale),
    read('merchant', 'getSaleResult', linear, ofSale),
    read('auditor', 'getSaleReport', linear, ofSale),
    read('auditor', 'auditSale', linear, ofSale),
    job(
      '20-more-purchases',
      constant,
      ({ shop, sale }) =>
        () =>
          purchase(shop.neighbour(), sale, 20),
    ),
    job(
      'export',
      linear,
      ({ shop, sale }) =>
        () =>
          exportOrders(shop, sale),
    ),
    job('export-after-another-opening', linear, async ({ shop, sale }) => {
      await shop.neighbour().publish({ opensAt: fromNow(0), items: goods(1, 5) });
      return () => exportOrders(shop, sale);
    }),
    cli('merchant', 'orders list', constant),
    cli('auditor', 'sale export', linear, ({ shop, sale }) => [sale.id, '--out', shop.file('audit')]),
    page('console/orders', constant, 'Robin Har', () => 'orders'),
    page('console/overview', linear, 'Winter clearance', ({ sale }) => `sales/${sale.id}`),
  ],
};

function purchase(newcomers: Shop, sale: Sale, count: number): Promise<unknown> {
  return crowd(count, async (nth) => {
    const id = await reserve(newcomers, sale, newcomers.accountOf(nth), nth);
    await newcomers.buyer(nth).until('getReservation', { path: { id } }, ({ state }) => state === 'ORDERED');
    await checkOut(newcomers, sale, nth, id);
  });
}

async function exportOrders(shop: Shop, sale: Sale): Promise<void> {
  const merchant = shop.as('merchant');
  const { id } = await merchant.call('startOrderExport', { body: { format: 'csv', saleId: sale.id } });
  const isOver = async () => (await merchant.call('getOrderExport', { path: { id } })).state !== 'WAITING';
  await shop.until('the export', isOver);
  await shop.fetch('merchant', requestOf('downloadOrderExport', { path: { id } }));
}

/** 500 webhooks per second, for the 2,000 events of the large size. */
const webhookBound = { ...linear, withinMs: 4_000 };

export const backlog: Suite = {
  name: 'backlog',
  unit: 'orders to report, refund or confirm by email',
  sizes: [200, 2_000],
  async build(shop) {
    await paidSale(shop, shop.size);
    await readFeed(shop, shop.size);
    return {};
  },
  features: [
    job('webhooks-answered-in-100-ms', webhookBound, ({ shop }) => webhooks(shop, 100)),
    job('webhooks-beside-a-slow-shop', webhookBound, async ({ shop }) => {
      const slow = shop.neighbour();
      await paidSale(slow, 200);
      await readFeed(slow, 200);
      await addWebhook(slow, 5_000).then(({ sendAll }) => sendAll());
      return webhooks(shop, 100);
    }),
    job('refund-a-cancelled-sale', linear, async ({ shop }) => {
      const { sale } = await paidSale(shop.neighbour(), shop.size);
      return () => cancel(shop, sale, ({ done }) => done);
    }),
    job('order-and-email', linear, async ({ shop }) => {
      const sale = await shop.neighbour().publish({ firstCome: true, items: goods(10, shop.size) });
      const expected = (await emailsSent(shop)) + shop.size;
      return async () => {
        await crowd(shop.size, (nth) => reserve(shop, sale, `${sale.id}-${nth}@example.com`, nth));
        await shop.until('the emails', async () => (await emailsSent(shop)) >= expected, 250);
      };
    }),
  ],
};

/** Returns a function that has every paid order of the shop sent to a new webhook, and waits until all have arrived. */
async function webhooks(shop: Shop, answerAfterMs: number): Promise<() => Promise<void>> {
  const { sendAll, received } = await addWebhook(shop, answerAfterMs);
  return () => sendAll().then(() => shop.until('the webhooks', () => received.size >= shop.size, 10));
}

async function addWebhook(shop: Shop, answerAfterMs: number) {
  const received = new Set<unknown>();
  const server = createServer((request, response) => {
    received.add(request.resume().headers['webhook-id']);
    setTimeout(() => response.end(), answerAfterMs);
  }).unref();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const merchant = shop.as('merchant');
  const path = { name: unique('hook') };
  shop.cleanUps.push(() => merchant.request('removeWebhook', { path }).finally(() => server.close()));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  await merchant.call('saveWebhook', { path, body: { url, types: ['order.paid'] } });
  return { received, sendAll: () => merchant.call('sendEventsAgain', { path, body: { after: 0 } }) };
}

async function emailsSent({ stage }: Shop): Promise<number> {
  const { internalUrl } = stage.run.services.find(({ name }) => name === 'notification')!;
  const metrics = await (await fetch(`${internalUrl}/metrics`)).text();
  const counts = metrics.matchAll(/^floodgate_mails_total\{.*outcome="sent".* (\d+)$/gm);
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}

async function cancel(
  shop: Shop,
  sale: Sale,
  isReached: (progress: { open: number; done: boolean }) => boolean,
): Promise<void> {
  const operator = shop.as('operator');
  await operator.move('withdrawSale', sale.id, 'WITHDRAWN');
  await shop.until('the refunds', async () => isReached(await operator.call('getWithdrawal', ofSale({ sale }))), 250);
}

export const stuckRefunds: Suite = {
  name: 'stuck-refunds',
  unit: "refunds that the provider doesn't answer",
  sizes: [200, 2_000],
  async build(shop) {
    const { sale } = await paidSale(shop, shop.size);
    await setProvider(shop, { down: 'hangs' });
    shop.cleanUps.push(() => setProvider(shop, {}));
    await cancel(shop, sale, ({ open }) => open === 0);
    return {};
  },
  // The order service refreshes its gauge of stuck sagas once while the platform idles.
  features: [idle(linear), read('operator', 'listSagas', constant, () => ({ query: { limit: 20 } }))],
};

async function setProvider({ site, stage }: Shop, faults: object): Promise<void> {
  const { sandboxApiKey } = loadSecrets(site.platform.stateDir);
  const { ok, status } = await fetch(`${stage.run.sandboxPayment.url}/v1/misbehaviour`, {
    method: 'PUT',
    headers: { authorization: `Bearer ${sandboxApiKey}`, 'content-type': 'application/json' },
    body: JSON.stringify(faults),
  });
  if (!ok) throw new Error(`the sandbox provider answered ${status}`);
}
