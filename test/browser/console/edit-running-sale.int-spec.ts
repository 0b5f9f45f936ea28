import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { looks, SceneTabs } from '../scene-tabs.js';
import { fakeGateway } from './fake-gateway.js';
import { inMinutes, refused } from './scene.js';
import { item, ofSale, sale } from './scenes/sales-scenes.js';

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

const fixedQuota = refused(409, 'INVALID_TRANSITION', {
  state: 'OPEN',
  reason: 'field-fixed',
  params: { field: 'quota', state: 'OPEN', isArming: false, isQuota: true },
});

it('a merchant corrects a title, although units were added while the editor was open', async () => {
  const running = { ...sale, state: 'OPEN', opensAt: inMinutes(-20), items: [item(1)] };
  const saved: object[] = [];
  const gateway = fakeGateway({
    roles: ['merchant'],
    at: '',
    shows: '',
    answers: {
      ...ofSale(),
      'GET /v1/admin/sales/autumn': () => running,
      'PATCH /v1/admin/sales/autumn': ({ query, body }) => {
        if (body.items[0].quota !== running.items[0]!.quota) return fixedQuota;
        if (!query.has('dryRun')) saved.push(...body.items);
        return running;
      },
    },
  });
  const page = await tabs.open(gateway, '/console/#/sales/autumn/edit/products', looks[3]);
  await page.locator('[name="product title"]').fill('Glass kettle 1.5 l');
  // Added units make no new version of the sale.
  running.items = [item(1, { quota: 450, stockVersion: 1 })];
  await page.locator('.next .primary').click();
  await page.getByText('Saved', { exact: true }).waitFor();
  expect(saved).toMatchObject([{ title: 'Glass kettle 1.5 l', quota: 450 }]);
});
