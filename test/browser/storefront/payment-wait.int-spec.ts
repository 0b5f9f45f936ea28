import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Route } from 'playwright-core';
import { takePicture } from '../../support/browser/picture.js';
import { gatewayUrl, german, SceneTabs } from '../scene-tabs.js';
import { fake } from './fake.js';
import { orderStates, sceneOf } from './order-states.js';

const providerUrl = `${gatewayUrl}/provider`;
const wait = {
  type: 'urn:floodgate:problem:UNAVAILABLE',
  code: 'UNAVAILABLE',
  detail: '',
  reason: 'too-many-payments',
  retryAfterMs: 300_000,
};

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

it.each([
  ['sale', '/#/sale/S1'],
  ['orders', '/#/orders'],
])("the %s page counts down to the buyer's turn to pay, and then continues by itself", async (name, address) => {
  const gateway = fake(sceneOf(Object.values(orderStates).find(({ isToPay }) => isToPay)!));
  let requests = 0;
  const answer = (route: Route): Promise<void> => {
    const url = route.request().url();
    if (url === providerUrl) return route.fulfill({ contentType: 'text/html', body: '<h1>Provider</h1>' });
    if (!url.endsWith('/payments')) return gateway.answer(route);
    return route.fulfill(
      ++requests === 1 ? { status: 503, json: wait } : { status: 201, json: { redirectUrl: providerUrl } },
    );
  };
  const page = await tabs.open({ ...gateway, answer }, address, { ...german, viewport: { width: 390, height: 664 } });
  await page.getByRole('button', { name: /^Zahlungspflichtig/ }).click();
  await page.getByRole('button', { name: /^Weiter in \d:\d\d/ }).waitFor();
  await page.getByText('es geht automatisch weiter').waitFor();
  expect(await page.locator('.fault').count()).toBe(0);
  await takePicture(page, `payment-wait-${name}`);
  await page.evaluate(`{ const now = Date.now; Date.now = () => now() + ${wait.retryAfterMs}; }`);
  await page.waitForURL(providerUrl);
  expect(requests).toBe(2);
});
