import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { buildShop, type Shop } from '../support/shops/shop.js';

/** The addresses in docs/build/client.md. */
const shopOrigin = 'http://localhost:5173';
const gatewayHost = 'localhost:8080';
const text = {
  open: 'The sale is open.',
  reserved: 'You got it!',
  paid: 'Order confirmed.',
  notFound: "We couldn't find this sale.",
};

/** The default terms, which the test fixture turns off. */
const usualTerms = {
  mode: 'race',
  firstCome: false,
  recipient: 'address',
  challenge: 'proof-of-work',
  limits: { unpaidReservations: 3 },
  winnersWindowSeconds: 12 * 3_600,
  afterDecline: 'retry',
};

describe('promise: a shop needs thirty lines of code for a page that sells', () => {
  let platform: Platform;
  let api: Api;
  let shop: Shop;
  let browser: Browser;
  beforeAll(async () => {
    [platform, shop] = await Promise.all([sharedPlatform(), buildShop()]);
    api = new Api(platform.run);
    browser = await startBrowser({
      [new URL(shopOrigin).host]: shop.host,
      [gatewayHost]: new URL(platform.run.gatewayUrl).host,
    });
  });
  afterAll(async () => {
    await browser?.close();
    shop?.close();
    await platform?.stop();
  });

  /** A browser in which the buyer is logged in. `opened` are the tabs, `streams` the event streams that they opened. */
  async function visit(
    buyer: Buyer,
    saleId: string,
    tabs: number,
    path = '/',
  ): Promise<{ opened: Page[]; streams: string[] }> {
    const context = await browser.newContext();
    await context.addInitScript((token) => sessionStorage.setItem('token', token), buyer.token);
    const streams: string[] = [];
    context.on('request', (request) => {
      if (request.url().endsWith('/events')) streams.push(request.url());
    });
    const opened = await Promise.all(Array.from({ length: tabs }, () => context.newPage()));
    await Promise.all(opened.map((page) => page.goto(`${shopOrigin}${path}?sale=${saleId}`)));
    return { opened, streams };
  }
  const shows = (page: Page, words: string): Promise<void> =>
    page.getByRole('status').filter({ hasText: words }).waitFor({ timeout: 20_000 });
  const reservationsOf = async (buyer: Buyer, saleId: string): Promise<any[]> =>
    expectStatus(200, await api.call('GET', `/v1/me/reservations?saleId=${saleId}`, { token: buyer.token })).items;

  it('sells from another origin: a buyer clicks in two tabs at once, gets and pays one order, and both tabs show it', async () => {
    // This page has no form for an address.
    const sale = await api.armedSale([{ title: 'Lamp', quota: 10 }], { ...usualTerms, recipient: 'none' });
    const buyer = api.buyer();
    const { opened, streams } = await visit(buyer, sale.id, 2);
    const [first, second] = opened as [Page, Page];
    await Promise.all(opened.map((page) => shows(page, text.open)));
    expect(await first.getByRole('heading').textContent()).toBe('Lamp: £2.50');

    // The request waits for both clicks, because a tab that already shows the reservation treats a click as a repeat.
    const clicked = Promise.withResolvers<void>();
    await first.context().route('**/v1/sales/*/reservations', (route) => clicked.promise.then(() => route.continue()));
    await Promise.all(opened.map((page) => page.getByRole('button', { name: 'Buy' }).dispatchEvent('click')));
    clicked.resolve();
    await Promise.all(opened.map((page) => shows(page, text.reserved)));
    await first.context().unrouteAll({ behavior: 'wait' });
    expect(await reservationsOf(buyer, sale.id)).toHaveLength(1);
    expect(streams).toHaveLength(1);

    await first.reload();
    await shows(first, text.reserved);
    await first.getByRole('button', { name: 'Pay' }).click();
    await first.waitForURL(/checkout/);
    await first.getByRole('button', { name: 'Pay' }).click();
    await shows(second, text.paid);
    await first.goto(`${shopOrigin}/?sale=${sale.id}`);
    await shows(first, text.paid);
    expect(await reservationsOf(buyer, sale.id)).toMatchObject([{ state: 'PAID' }]);
  });

  it("the first example takes a guest through the queue and a wrong address to a paid order, with the console's defaults", async () => {
    const page = await browser.newPage();
    const errors: Error[] = [];
    page.on('pageerror', (error) => errors.push(error));
    const click = (name: string): Promise<void> => page.getByRole('button', { name }).click();
    const sale = await api.armedSale([{ title: 'Lamp' }, { title: 'Desk' }], usualTerms);
    // In a paused sale, buyers join the queue as they do before the opening, and the test decides when it moves.
    await api.pause(sale.id);
    await page.goto(`${shopOrigin}/react/?sale=${sale.id}`);
    await page.getByLabel('Desk').click();
    await click('Join the queue');
    await shows(page, "You're in the queue");
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/resume`));

    await shows(page, 'Enter your shipping address.');
    const address = { 'Full name': 'Ada', Street: 'Weg 1', Country: 'Germany' };
    for (const [label, value] of Object.entries(address)) await page.getByLabel(label).fill(value);
    for (const [error, label, value] of [
      ['Enter a two-letter country code', 'Country', 'de'],
      ['City is required.', 'City', 'Berlin'],
    ] as const) {
      await click('Save and continue');
      await page.getByRole('alert').filter({ hasText: error }).waitFor();
      await page.getByLabel(label).fill(value);
    }
    await click('Save and continue');
    await click('Pay £2.50');
    await page.waitForURL(/checkout/);
    await click('Pay');
    await page.getByRole('link', { name: 'Back to the shop' }).click();
    await shows(page, 'Order confirmed');

    const ada = api.buyer('ada');
    const orders = await reservationsOf(ada, sale.id);
    expect(orders).toMatchObject([{ state: 'PAID', items: [{ itemId: sale.items[1]!.id }] }]);
    const saved = expectStatus(200, await api.call('GET', `/v1/orders/${orders[0].id}/recipient`, ada));
    expect(saved.recipient).toEqual({ name: 'Ada', lines: ['Weg 1'], city: 'Berlin', country: 'DE' });
    expect(errors).toEqual([]);
  });

  it.each<[string, () => Promise<string>]>([
    ['unknown', async () => 'nope'],
    ['malformed', async () => 'no such/sale!'],
    ['too long', async () => 'x'.repeat(300)],
    ['empty', async () => ''],
    ["a draft's", async () => expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}]))).id],
  ])('both examples and the element say that there is no such sale if its ID is %s', async (_, idOf) => {
    const saleId = await idOf();
    const query = `?sale=${encodeURIComponent(saleId)}`;
    const page = await browser.newPage();
    await page.goto(`${shopOrigin}/react/${query}`);
    expect(await page.getByRole('heading').textContent()).toBe('Sale not found');
    await page.goto(`${shopOrigin}/${query}`);
    await shows(page, text.notFound);
    // Without an ID, the element waits for the page's script to set one.
    if (saleId) {
      await page.setContent(`<floodgate-sale sale="${saleId}"></floodgate-sale>`);
      await page.addScriptTag({ type: 'module', url: `http://${gatewayHost}/floodgate-sale.js` });
      await page.getByRole('alert').filter({ hasText: text.notFound }).waitFor();
    }
    await page.close();
  });

  it('the storefront says that there is no such sale', async () => {
    const page = await browser.newPage();
    await page.goto(`http://${gatewayHost}/sale/nope`);
    expect(await page.getByRole('alert').textContent()).toContain(text.notFound);
  });

  it('the script that the page loads at first has less than 20 kB', () => {
    const scripts = [...shop.files].filter(([name]) => name.startsWith('/assets/')).map(([, content]) => content);
    // The solver of puzzles is a script of its own, which few sales need.
    const [first = Infinity, solver] = scripts.map((script) => gzipSync(script).length).toSorted((a, b) => b - a);
    expect(first).toBeLessThan(20_000);
    expect(solver).toBeLessThan(1_000);
  });
});
