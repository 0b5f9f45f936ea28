import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { looks, SceneTabs } from '../scene-tabs.js';
import { fakeGateway } from './fake-gateway.js';
import { scenes } from './scenes/support-scenes.js';

const scene = scenes['one-of-several-shops']!;
const name = 'Log out everywhere';

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

it.each([
  { shopMerchantIds: undefined, search: '' },
  { shopMerchantIds: ['books'], search: '?merchantId=books' },
  { shopMerchantIds: ['books', 'shoes'], search: '?merchantId=shoes' },
])('support logs out only one customer, with the shops $shopMerchantIds', async ({ shopMerchantIds, search }) => {
  const answers = {
    ...scene.answers,
    'GET /v1/admin/persons/17/story': { accountId: '17', events: [], shopMerchantIds },
    'POST /v1/admin/persons/17/logins/end': {},
  };
  const page = await tabs.open(fakeGateway({ ...scene, answers }), `/console/${scene.at}`, looks[3]);
  await page.getByRole('button', { name }).click();
  const [request] = await Promise.all([
    page.waitForRequest(/logins\/end/),
    page.getByRole('dialog').getByRole('button', { name }).click(),
  ]);
  expect(new URL(request.url()).search).toBe(search);
});
