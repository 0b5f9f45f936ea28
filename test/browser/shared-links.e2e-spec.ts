import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { logInStaff, makeShoeSale, openTerms } from '../../tools/scenario/src/make-sale.js';
import { planOf } from '../../tools/scenario/src/plan/plan.js';
import { onStage, Stage } from '../../tools/scenario/src/stage.js';
import { Api, expectStatus } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { eventually } from '../support/eventually.js';
import { takePicture } from '../support/browser/picture.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { buttonOf, listOnly, logIn, shows } from '../support/browser/storefront.js';

let platform: Platform;
let api: Api;
let browser: Browser;
beforeAll(async () => {
  [platform, browser] = await Promise.all([sharedPlatform(), startBrowser()]);
  api = new Api(platform.run);
});
afterAll(async () => {
  await browser?.close();
  await platform?.stop();
});

const previewOf = (page: Page, name: string) => page.locator(`meta[property="og:${name}"]`).getAttribute('content');

describe('promise: a sale has a link that can be shared', () => {
  it('the address bar shows it after an old link, a click, "back" and a payment, and clicks load no new page', async () => {
    const { gatewayUrl } = platform.run;
    const buyer = api.buyer();
    const merchantId = `merchant-${buyer.accountId}`;
    const sale = await api.armedSale([{ title: 'Lamp', quota: 5 }], { title: 'Shared lamps', merchantId });
    const link = `${gatewayUrl}/sale/${sale.id}`;
    const context = await logIn(browser, buyer);
    await listOnly(context, merchantId);
    const page = await context.newPage();
    const isAt = async (url: string, text: string | RegExp): Promise<void> => {
      await shows(page, text);
      expect(page.url()).toBe(url);
    };
    await page.goto(`${gatewayUrl}/#/sale/${sale.id}`);
    await isAt(link, /^Buy/);
    let loads = 0;
    page.on('load', () => loads++);
    await page.getByRole('link', { name: 'My orders' }).click();
    await isAt(`${gatewayUrl}/#/orders`, 'No orders yet');
    await page.goBack();
    await isAt(link, /^Buy/);
    await page.locator('a.brand').click();
    await page.getByRole('link', { name: 'Shared lamps' }).click();
    await isAt(link, /^Buy/);
    expect(loads).toBe(0);

    await page.goto(`${link}?from=chat#_=_`);
    await buttonOf(page, 'Buy Lamp').click();
    await buttonOf(page, 'Pay £2.50').click();
    await page.waitForURL(/checkout/);
    await buttonOf(page, /^Pay$/).click();
    await page.getByRole('link', { name: 'Back to the shop' }).click();
    await page.waitForURL(`${link}?from=chat`);
    await shows(page, 'Lamp');
    await context.close();
  });

  it('each of several products has one too, which survives a reload and "back"', async () => {
    const sale = await api.armedSale([{ title: 'Lamp' }, { title: 'Vase' }]);
    const link = `${platform.run.gatewayUrl}/sale/${sale.id}`;
    const [lamp, vase] = sale.items.map(({ id }) => `?product=${id}`);
    const page = await browser.newPage({ locale: 'en-GB' });
    const isAt = async (url: string, heading: string): Promise<void> => {
      await page.locator('.product-page h2', { hasText: heading }).waitFor();
      expect(page.url()).toBe(url);
    };
    await page.goto(`${platform.run.gatewayUrl}/#/sale/${sale.id}${vase}`);
    await isAt(link + vase, 'Vase');
    await page.reload();
    let loads = 0;
    page.on('load', () => loads++);
    await page.getByRole('link', { name: 'Lamp' }).click();
    await isAt(link + lamp, 'Lamp');
    await page.goBack();
    await isAt(link + vase, 'Vase');
    await page.getByRole('link', { name: 'All items' }).click();
    await buttonOf(page, 'Buy Lamp').waitFor();
    expect([page.url(), loads]).toEqual([link, 0]);
    await page.close();
  });

  it("the demo's shoe has a preview and all its pictures, and an order and its payment name the variant", async () => {
    const stage = new Stage(platform.run, planOf([]));
    const offer = { title: '', sale: { ...openTerms, closesAfterSeconds: 600, paymentWindowSeconds: 60 } };
    const saleId = await onStage(stage, new AbortController().signal, async () =>
      makeShoeSale(stage, offer, await logInStaff(stage)),
    );
    const { items } = await eventually(async () => {
      const sale = expectStatus(200, await api.call('GET', `/v1/sales/${saleId}`));
      expect(sale.state).toBe('OPEN');
      return sale;
    });
    const listed = await api.call('GET', '/v1/sales?merchantId=shop-merchant&limit=100');
    expect(listed.body.items).toContainEqual(expect.objectContaining({ id: saleId, itemCount: 16, productCount: 1 }));
    const pictures = new Set<string>(items.flatMap((item: any) => [item.imageUrl, ...item.moreImageUrls]));
    for (const picture of pictures) expect((await fetch(platform.run.gatewayUrl + picture)).status).toBe(200);

    const page = await browser.newPage({ locale: 'en-GB' });
    const failed: string[] = [];
    page.on('response', (response) => response.status() >= 400 && failed.push(response.url()));
    await page.goto(`${platform.run.gatewayUrl}/sale/${saleId}`);
    await page.getByRole('radio', { name: 'Ocean' }).waitFor({ state: 'attached' });
    expect(await previewOf(page, 'title')).toBe('Trail Runner launch');
    expect(await previewOf(page, 'image')).toBe(`${platform.run.gatewayUrl}/pictures/shoe-ember-side.svg`);
    await takePicture(page, 'demo-shoe');
    expect(failed).toEqual([]);
    await page.close();

    const buyer = api.buyer();
    const title = 'Trail Runner (Ember, 38)';
    const reserved = expectStatus(202, await buyer.reserve(saleId, [{ itemId: items[0].id, quantity: 1 }]));
    await buyer.until(reserved.reservationId, ['ORDERED']);
    const address = {
      token: buyer.token,
      body: { name: 'Ann Lee', lines: ['1 Candle Row'], city: 'London', postalCode: 'N1 9GU', country: 'GB' },
    };
    expectStatus(200, await api.call('PUT', `/v1/orders/${reserved.reservationId}/recipient`, address));
    const { paymentId } = expectStatus(201, await buyer.startPayment(reserved.reservationId));
    const payment = await api.call('POST', `/v1/payments/${paymentId}/page`, { body: {} });
    expect(payment.body).toMatchObject({ goods: [{ title }] });
    const orders = await api.call('GET', '/v1/me/orders', { token: buyer.token });
    expect(orders.body.items).toMatchObject([{ items: [{ title }] }]);
  });
});
