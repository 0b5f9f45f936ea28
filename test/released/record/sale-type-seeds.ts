import { eventually } from '../../support/eventually.js';
import { exportOf } from '../exports.js';
import { Counter, patience } from './counter.js';
import { enter, orderOf, pay } from './queue-seeds.js';
import { never, type Scene } from './scene.js';

/** Creates a first-come sale that has sold out and refused a buyer, and keeps its export. */
export async function firstComeSeed(scene: Scene): Promise<void> {
  const shop = await Counter.open(scene, 'first-come', [{ quota: 2 }], { firstCome: true });
  await shop.buy('first-come-paid');
  await shop.order('first-come-unpaid');
  const { status } = await scene.api.buyer('first-come-late').reserve(shop.saleId, shop.items([1]));
  if (status !== 409) throw new Error(`a buyer who came too late got ${status}`);
  scene.exports['first-come'] = await exportOf(scene.api, shop.saleId);
}

/** Creates an entry that is passed over while only its extra is available, and keeps the export. */
export async function extrasSeed(scene: Scene): Promise<void> {
  const extra = { quota: 3, extra: true };
  const shop = await Counter.open(scene, 'extras', [{ quota: 1 }, extra]);
  await enter(scene, shop, 'with-extra', [1, 1], { allowPartial: true });
  await orderOf(scene, shop, 'with-extra');
  await enter(scene, shop, 'waits-with-extra', [1, 1], { allowPartial: true });
  await enter(scene, shop, 'only-extra', [0, 1]);
  await orderOf(scene, shop, 'only-extra');
  scene.exports['extras'] = await exportOf(scene.api, shop.saleId);
}

/** Creates a waitlist that runs after its sale has closed, and a copy that waits for the remaining stock. */
export async function lastingWaitlistSeed(scene: Scene): Promise<void> {
  const shop = await closedWithWaitlist(scene, 'outlasting');
  await copyRemainder(scene, shop, 'waiting-copy');
}

/** Creates a waitlist that its merchant has ended, and the copy that has taken over the remaining stock. */
export async function handedOverSeed(scene: Scene): Promise<void> {
  const shop = await closedWithWaitlist(scene, 'handed-over');
  const copyId = await copyRemainder(scene, shop, 'opened-copy');
  await scene.act('merchant', 'POST', `/sales/${shop.saleId}/close`);
  await scene.untilFound('SELECT FROM orders.sale WHERE sale_id = $1 AND stock_handed_over', [shop.saleId]);
  await scene.untilFound(`SELECT FROM promotion.sale WHERE id = $1 AND state = 'ARMED'`, [copyId]);
}

/** One of the second item's three units is sold. An unpaid order holds the first item, and two buyers wait for it. */
async function closedWithWaitlist(scene: Scene, name: string): Promise<Counter> {
  const inMs = (ms: number): string => new Date(Date.now() + ms).toISOString();
  const terms = { closesAt: inMs(3_600_000), waitlistEndsAt: inMs(86_400_000), winnersWindowSeconds: 43_200 };
  const shop = await Counter.open(scene, name, [{ quota: 1 }, { quota: 3 }], { ...terms, paymentWindowSeconds: 3_600 });
  await enter(scene, shop, `${name}-paid`, [0, 1]);
  await pay(scene, shop, await orderOf(scene, shop, `${name}-paid`));
  await enter(scene, shop, `${name}-unpaid`);
  await orderOf(scene, shop, `${name}-unpaid`);
  for (const buyer of ['first', 'second']) await enter(scene, shop, `${name}-${buyer}`);
  // Closing the sale by hand would end its waitlist too. The API needs five seconds of notice.
  await eventually(() => scene.act('merchant', 'PATCH', `/sales/${shop.saleId}`, { closesAt: inMs(8_000) }), patience);
  await scene.untilFound('SELECT FROM orders.sale WHERE sale_id = $1 AND stock_freed', [shop.saleId]);
  return shop;
}

async function copyRemainder(scene: Scene, { saleId }: Counter, name: string): Promise<string> {
  const body = { opensAt: new Date().toISOString(), closesAt: never, units: 'left' };
  const { id } = await scene.act('merchant', 'POST', `/sales/${saleId}/copy`, body, 201);
  await scene.act('merchant', 'POST', `/sales/${id}/submit`);
  await scene.act('approver', 'POST', `/sales/${id}/approve`);
  scene.names.sales[name] = id;
  return id;
}
