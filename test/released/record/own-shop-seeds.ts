import { expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { Counter, gbp, patience } from './counter.js';
import { never, type Scene } from './scene.js';

/** Creates orders under a shop's own numbers in every state, including calls that have overtaken others. */
export async function shopOrderSeed(scene: Scene): Promise<void> {
  const { saleId } = await Counter.open(scene, 'own-orders', [{ quota: 20 }], { firstCome: true, payment: 'shop' });
  const items = [{ skuId: 'own-orders-1', quantity: 2 }];
  const call = (number: string, step: string, body?: object): Promise<unknown> =>
    scene.act('merchant', 'POST', `/shop-orders/${number}/${step}`, body);
  for (const number of ['own-unpaid', 'own-paid', 'own-released', 'own-part-refunded', 'own-refund-first']) {
    const order = { saleId, customer: { id: number, ip: '203.0.113.7' }, items };
    // The gateway learns of the sale a moment after Postgres.
    await eventually(() => scene.act('merchant', 'PUT', `/shop-orders/${number}`, order), patience);
  }
  await call('own-paid', 'confirm', {});
  await call('own-released', 'release');
  await call('own-never-placed', 'release');
  await call('own-part-refunded', 'confirm', {});
  const oneUnit = { refundId: 'R-1', items: [{ ...items[0], quantity: 1 }], units: 'sell' };
  await call('own-part-refunded', 'refund', oneUnit);
  await call('own-refund-first', 'refund', { refundId: 'R-2', paid: gbp(100) });
}

/** The merchant of the daily channel. Its ID is an email address, so it also gets a public ID. */
const channelMerchant = 'deals@shop.example';

/** Creates a channel from a file: an open session with a pulled product, and a later one that takes its leftovers. */
export async function channelSeed(scene: Scene): Promise<void> {
  const token = scene.api.as(channelMerchant, 'merchant');
  const call = async (method: string, path: string, body: object): Promise<any> =>
    expectStatus(200, await scene.api.call(method, `/v1/admin${path}`, { token, body }));
  await scene.act('operator', 'PUT', `/self-publishers/${encodeURIComponent(channelMerchant)}`);
  await call('PUT', '/shop/defaults', { paymentWindowSeconds: 900 });

  const items = ['pan', 'lid'].map((skuId) => ({ skuId, title: skuId, kind: 'goods', price: gbp(250), quota: 5 }));
  const session = (reference: string, opensAt: string, closesAt: string): object => ({
    reference,
    activity: { reference: 'daily', title: 'Daily deals' },
    terms: { title: reference, opensAt, closesAt, firstCome: true, challenge: 'none', items },
  });
  const later = '2098-01-01T00:00:00.000Z';
  const { sales } = await call('POST', '/sales/apply', {
    sales: [
      session('channel-open', new Date().toISOString(), later),
      { ...session('channel-later', later, never), leftoversFrom: 'channel-open' },
    ],
  });
  const saleId: string = sales[0].saleId;
  scene.names.sales['channel-open'] = saleId;
  scene.names.sales['channel-later'] = sales[1].saleId;
  await scene.untilFound(`SELECT FROM promotion.sale WHERE id = $1 AND state = 'ARMED'`, [saleId]);
  await call('POST', `/sales/${saleId}/pull`, { itemIds: [`${saleId}-2`], reason: 'Recalled' });
}
