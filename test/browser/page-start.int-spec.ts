import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../support/eventually.js';
import { fakeGateway } from './console/fake-gateway.js';
import { gatewayUrl, looks, SceneTabs, type FakeGateway } from './scene-tabs.js';
import { fake } from './storefront/fake.js';
import { scene } from './storefront/scenes.js';

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

/** Opens `place`, and goes to the orders as soon as the page has the element `first`. A buyer's "back" can come that early. */
async function openAndGoToOrders(gateway: FakeGateway, place: string, first: string): Promise<Page> {
  const page = await tabs.open(gateway, '/blank', looks[3]);
  const script = await page.addInitScript(`new MutationObserver((_, observer) => {
    if (!document.querySelector('${first}')) return;
    observer.disconnect();
    location.hash = '#/orders';
  }).observe(document, { childList: true, subtree: true })`);
  await page.goto(gatewayUrl + place).finally(() => script.dispose());
  return page;
}

const expectText = (page: Page, selector: string, text: string) =>
  eventually(async () => expect(await page.locator(selector).allTextContents()).toEqual([text]));

it('the storefront follows an address that changes before its first paint', async () => {
  const page = await openAndGoToOrders(fake(scene()), '/#/sale/S1', '.skip');
  await expectText(page, 'main h1', 'My orders');
});

it('the console follows an address that changes before its first paint', async () => {
  const gateway = fakeGateway({ roles: ['merchant'], at: '', shows: '' });
  const page = await openAndGoToOrders(gateway, '/console/#/sales', 'nav');
  await expectText(page, 'main h1', 'Orders');
});
