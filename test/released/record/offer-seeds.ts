import { Counter } from './counter.js';
import type { Scene } from './scene.js';

/** Creates an activity whose first session has ended, and has passed goods and vouchers on to the second. */
export async function sessionSeed(scene: Scene): Promise<void> {
  const items = [
    { skuId: 'session-goods', quota: 3 },
    { skuId: 'session-voucher', kind: 'voucher', quota: 3 },
  ];
  const opensAt = new Date(Date.now() - 5_000).toISOString();
  const first = await Counter.draft(scene, 'first-session', items, { opensAt, codeFile: 'with-pins' });
  const second = await Counter.draft(scene, 'second-session', items);
  const body = { title: 'Two sessions', saleIds: [first.saleId, second.saleId] };
  const { id } = await scene.act('merchant', 'POST', '/activities', body, 201);
  await scene.act('merchant', 'PATCH', `/sales/${second.saleId}`, { leftoversFrom: first.saleId });
  await scene.act('merchant', 'POST', `/activities/${id}/submit`);
  await scene.act('approver', 'POST', `/activities/${id}/approve`);
  await first.untilArmed();
  await second.untilArmed();
  await first.codesOf(await first.buy('in-first-session', [1, 1]));
  await first.close();
  const passedOn = 'SELECT FROM orders.sale_item WHERE sale_id = $1 HAVING sum(passed_on) = 4';
  await scene.untilFound(passedOn, [first.saleId]);
  await second.codesOf(await second.buy('with-passed-on-units', [4, 4]));
}

/** Creates an item with three waves: two have come, and one is due in 2098. */
export async function waveSeed(scene: Scene): Promise<void> {
  const opensAt = new Date(Date.now() - 1_000).toISOString();
  const times = [opensAt, new Date(Date.now() + 15_000).toISOString(), '2098-01-01T00:00:00.000Z'];
  const waves = times.map((at) => ({ at, units: 2 }));
  const shop = await Counter.open(scene, 'waves', [{ quota: 6, waves }], { opensAt });
  await shop.buy('of-first-wave', [2]);
  await shop.buy('of-second-wave');
}

/** Creates the profile of a shop, and a copy of a sale. */
export async function shopProfileSeed(scene: Scene): Promise<void> {
  await scene.act('merchant', 'PUT', '/shop', { name: 'The test shop', accentColor: '#0a5c36' });
  const opensAt = '2098-01-01T00:00:00.000Z';
  const { saleId } = await Counter.open(scene, 'copied', [{}], { description: 'It comes again in 2098.' });
  const copy = { opensAt, closesAt: '2098-01-02T00:00:00.000Z', units: 'planned' };
  scene.names.sales['copy'] = (await scene.act('merchant', 'POST', `/sales/${saleId}/copy`, copy, 201)).id;
}
