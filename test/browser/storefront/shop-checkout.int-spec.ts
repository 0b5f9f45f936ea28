import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { fake } from './fake.js';
import { reservation, scene } from './scenes.js';

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

describe.each([
  ['sale', '/#/sale/S1', looks[0]],
  ['orders', '/#/orders', { ...looks[0], viewport: { width: 1280, height: 800 } }],
])('an unpaid order of a sale whose shop takes the payment, on the %s page', (name, address, look) => {
  const unpaid = reservation('ORDERED');
  function open(shop: { checkoutUrl?: string }): Promise<Page> {
    const made = scene({}, { reservations: [unpaid] });
    Object.assign(made.sale, { payment: 'shop', shop: { name: 'Lantern', ...shop } });
    const { id, saleId, state, amount, payBy, updatedAt: createdAt } = unpaid;
    const items = unpaid.items.map((item) => ({ ...item, title: 'Glass star', price: amount }));
    const orders = { items: [{ id, saleId, state, amount, payBy, createdAt, items }], nextCursor: null };
    const gateway = fake(made);
    const answer: typeof gateway.answer = (route) =>
      route.request().url().includes('/v1/me/orders') ? route.fulfill({ json: orders }) : gateway.answer(route);
    return tabs.open({ ...gateway, answer }, address, look);
  }

  it("leads to the shop's checkout", async () => {
    const page = await open({ checkoutUrl: 'https://lantern.example/{saleId}?order={orderId}' });
    await page.route('https://lantern.example/**', (route) => route.fulfill({ body: 'Checkout' }));
    await page.locator('.due').getByRole('button', { name: 'Check out' }).click();
    await page.waitForURL('https://lantern.example/**');
    expect(page.url()).toBe(`https://lantern.example/S1?order=${unpaid.id}`);
  });

  it('says where to pay if the shop has no checkout link', async () => {
    const page = await open({});
    await page.locator('.due').getByText("You'll pay in the shop's own checkout.").waitFor();
    expect(await page.getByRole('button', { name: /^(Pay|Check out)/ }).count()).toBe(0);
    expect(await layoutErrors(page, `shop-payment-${name}`)).toEqual([]);
  });
});
