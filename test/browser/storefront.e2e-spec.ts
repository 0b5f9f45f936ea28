import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { startBrowser } from '../support/browser.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { buttonOf, logIn, shows } from '../support/storefront.js';

const words = {
  toPay: 'Reserved for you. Please pay in time.',
  paid: 'Paid. It is yours.',
  tooLateToPay: 'The time to pay is over',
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

  const visit = (buyer: Buyer, options?: { clockAheadMs: number }) => logIn(browser, buyer, options);
  const open = async (context: BrowserContext, place = '#/'): Promise<Page> => {
    const page = await context.newPage();
    await page.goto(`${platform.run.gatewayUrl}/${place}`);
    return page;
  };
  const reservationsOf = async (buyer: Buyer, saleId: string): Promise<any[]> =>
    expectStatus(200, await api.call('GET', `/v1/sales/${saleId}/reservations`, { token: buyer.token })).items;

  it('buyers can buy with the keyboard alone, from the list of sales to the paid order', async () => {
    // The title is unique, because the list may contain the sale of an earlier run.
    const title = `Lamps for keyboards ${randomUUID()}`;
    const sale = await api.armedSale([{ title: 'Lamp', quota: 10, perAccount: 1 }], { title });
    const page = await open(await browser.newContext({ locale: 'en-GB' }));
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
    await tabTo('Your name');
    const name = `keyboard-${sale.id}`;
    await page.keyboard.type(name);
    await page.keyboard.press('Enter');
    await tabTo('Buy Lamp');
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
  });

  it('20 presses in two tabs, a reload and the back button make one order', async () => {
    const sale = await api.armedSale([{ title: 'Lamp', quota: 10 }]);
    const buyer = api.buyer();
    const context = await visit(buyer);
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
    await buttonOf(first, 'Pay £2.50').click();
    await first.waitForURL(/checkout/);
    await first.goBack();
    await shows(first, words.toPay);
    expect(await reservationsOf(buyer, sale.id)).toMatchObject([{ state: 'ORDERED' }]);
    const payment = await buyer.startPayment((await reservationsOf(buyer, sale.id))[0].id);
    expect([payment.status, await buyer.settle(payment.body.redirectUrl, { outcome: 'capture' })]).toEqual([200, 202]);
    await Promise.all([first, second].map((tab) => shows(tab, words.paid)));
  });

  it('buyers can buy after ten seconds without network, with a wrong clock, and again after the time to pay', async () => {
    const offline = async (): Promise<void> => {
      const sale = await api.armedSale([{ title: 'Lamp', quota: 10 }]);
      const buyer = api.buyer();
      const context = await visit(buyer);
      const page = await open(context, `#/sale/${sale.id}`);
      await buttonOf(page, 'Buy Lamp').waitFor();
      await context.setOffline(true);
      await buttonOf(page, 'Buy Lamp').click();
      await page.waitForTimeout(10_000);
      await context.setOffline(false);
      await shows(page, words.toPay);
      expect(await reservationsOf(buyer, sale.id)).toHaveLength(1);
    };
    const wrongClock = async (): Promise<void> => {
      const opensAtMs = Date.now() + 25_000;
      const sale = await api.armedSale([{ title: 'Lamp', quota: 10 }], { opensAt: new Date(opensAtMs).toISOString() });
      const buyer = api.buyer();
      const page = await open(await visit(buyer, { clockAheadMs: 600_000 }), `#/sale/${sale.id}`);
      // The button keeps the focus when the sale opens.
      await buttonOf(page, 'Not open yet').focus();
      await buttonOf(page, 'Buy Lamp').waitFor();
      expect(Date.now()).toBeGreaterThanOrEqual(opensAtMs);
      await page.keyboard.press('Enter');
      await shows(page, words.toPay);
      const [reservation] = await reservationsOf(buyer, sale.id);
      const leftMs = Date.parse(reservation.payBy) - Date.now();
      const minutes = Number(
        await page
          .locator('.pay-by b')
          .textContent()
          .then((text) => text?.split(':')[0]),
      );
      expect(Math.abs(minutes - leftMs / 60_000)).toBeLessThan(1.5);
    };
    const late = async (): Promise<void> => {
      const sale = await api.armedSale([{ title: 'Lamp', quota: 10 }], { paymentWindowSeconds: 5 });
      const buyer = api.buyer();
      const context = await visit(buyer);
      const page = await open(context, `#/sale/${sale.id}`);
      await buttonOf(page, 'Buy Lamp').click();
      await page.getByRole('heading', { name: 'Your reservations' }).waitFor();
      await page.close();
      await eventually(async () =>
        expect(await reservationsOf(buyer, sale.id)).toMatchObject([{ state: 'RELEASED', reason: 'payment-timeout' }]),
      );
      const again = await open(context, `#/sale/${sale.id}`);
      await shows(again, words.tooLateToPay);
      await buttonOf(again, 'Buy Lamp').click(); // A new order is possible.
      await eventually(async () => expect(await reservationsOf(buyer, sale.id)).toHaveLength(2));
    };
    await Promise.all([offline(), wrongClock(), late()]);
  });

  it('late buyers see that one unit is not paid yet, and can buy it without a reload when it returns', async () => {
    const sale = await api.armedSale([{ title: 'Lamp', quota: 1 }]);
    const early = api.buyer();
    const item = { itemId: sale.items[0]!.id, quantity: 1 };
    const { reservationId } = expectStatus(202, await early.reserve(sale.id, [item]));
    await early.until(reservationId, ['ORDERED']);
    const buyer = api.buyer();
    const page = await open(await visit(buyer), `#/sale/${sale.id}`);
    await shows(page, 'Everything is taken for now.');
    await shows(page, '1 unit is not paid yet.');
    expectStatus(202, await early.cancel(reservationId));
    await buttonOf(page, 'Buy Lamp').click({ timeout: 15_000 });
    await shows(page, words.toPay);
  });
});
