import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { buttonOf, listOnly, logIn, shows } from '../support/browser/storefront.js';

const words = {
  toPay: 'You got it!',
  paid: 'Order confirmed.',
};

describe('promise: buyers see the real state, and never buy twice by mistake', () => {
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

  const open = async (context: BrowserContext, place = '#/'): Promise<Page> => {
    const page = await context.newPage();
    await page.goto(`${platform.run.gatewayUrl}/${place}`);
    return page;
  };
  const reservationsOf = async (buyer: Buyer, saleId: string): Promise<any[]> =>
    expectStatus(200, await api.call('GET', `/v1/sales/${saleId}/reservations`, { token: buyer.token })).items;

  it('buyers can buy with the keyboard alone, from the list of sales to the paid order', async () => {
    const title = 'Lamps for keyboards';
    const merchantId = randomUUID();
    const sale = await api.armedSale([{ title: 'Lamp', quota: 10, perAccount: 1 }], { title, merchantId });
    const context = await browser.newContext({ locale: 'en-GB' });
    await listOnly(context, merchantId);
    const page = await open(context);
    /** Presses Tab until the element with this name has the focus. */
    const tabTo = async (name: string | RegExp): Promise<void> => {
      const wanted = page.getByRole('link', { name }).or(buttonOf(page, name)).or(page.getByRole('textbox', { name }));
      await wanted.first().waitFor();
      for (let presses = 0; presses < 60; presses++) {
        await page.keyboard.press('Tab');
        if (await wanted.first().evaluate((element) => element.matches(':focus'))) return;
      }
      throw new Error(`the keyboard does not reach ${name}`);
    };
    await tabTo(title);
    await page.keyboard.press('Enter');
    await tabTo('Buy Lamp');
    await page.keyboard.press('Enter');
    await page.getByLabel('Your name').and(page.locator(':focus')).waitFor();
    const name = `keyboard-${sale.id}`;
    await page.keyboard.type(name);
    await page.keyboard.press('Enter');
    await shows(page, words.toPay);
    // The focus has moved to the reservation, so that its button is next.
    await buttonOf(page, 'Pay £2.50').waitFor();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.waitForURL(/checkout/);
    await tabTo('Pay');
    await page.keyboard.press('Enter');
    await tabTo('Back to the shop');
    await page.keyboard.press('Enter');
    await shows(page, words.paid);
    expect(await reservationsOf(api.buyer(name), sale.id)).toMatchObject([{ state: 'PAID' }]);
    await context.close();
  });

  // In a phone's browser, WeChat Pay refuses buyers without a referrer. The rest of the address has the secret id of the payment.
  it('the payment page tells the provider its origin, and nothing more', async () => {
    const sale = await api.armedSale([{ title: 'Lamp', quota: 1 }]);
    const buyer = api.buyer();
    const { reservationId: id } = expectStatus(
      202,
      await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
    );
    await buyer.until(id, ['ORDERED']);
    const { paymentId } = expectStatus(201, await buyer.startPayment(id));
    const context = await browser.newContext({ locale: 'en-GB' });
    const page = await open(context, `?pay=${paymentId}`);
    await shows(page, 'Lamp');
    const [request] = await Promise.all([page.waitForRequest(/checkout/), buttonOf(page, /^Test payment/).click()]);
    // Chromium with windows may never answer if a page is closed while it changes to another site.
    await page.waitForURL(/checkout/);
    expect(await request.headerValue('referer')).toBe(`${platform.run.gatewayUrl}/`);
    await context.close();
  });

  it('20 presses in two tabs, a reload and the back button make one order, on a device whose clock is wrong', async () => {
    const sale = await api.armedSale([{ title: 'Lamp', quota: 10 }]);
    const buyer = api.buyer();
    const context = await logIn(browser, buyer, { clockAheadMs: 600_000 });
    const tabs = await Promise.all([open(context, `#/sale/${sale.id}`), open(context, `#/sale/${sale.id}`)]);
    await Promise.all(tabs.map((tab) => buttonOf(tab, 'Buy Lamp').waitFor()));
    await Promise.all(
      tabs.map((tab) =>
        buttonOf(tab, 'Buy Lamp').evaluate((button) => {
          for (let presses = 0; presses < 10; presses++) button.click();
        }),
      ),
    );
    const [first, second] = tabs;
    await first.reload();
    await Promise.all(tabs.map((tab) => shows(tab, words.toPay)));
    // By the device's clock, the ten minutes to pay are over.
    await first.locator('.pay-by b', { hasText: /^0?[6-9]:\d\d$/ }).waitFor();
    await buttonOf(first, 'Pay £2.50').click();
    await first.waitForURL(/checkout/);
    await first.goBack();
    await shows(first, words.toPay);
    expect(await reservationsOf(buyer, sale.id)).toMatchObject([{ state: 'ORDERED' }]);
    const payment = await buyer.startPayment((await reservationsOf(buyer, sale.id))[0].id);
    expect([payment.status, await buyer.settle(payment.body.redirectUrl, { outcome: 'capture' })]).toEqual([200, 202]);
    await Promise.all([first, second].map((tab) => shows(tab, words.paid)));
  });
});
