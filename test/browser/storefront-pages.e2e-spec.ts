import { randomUUID } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page, Request } from 'playwright-core';
import { shop as realShop } from '../../tools/scenario/src/plan/presentation.js';
import { shoeSale } from '../../tools/scenario/src/plan/shoe-sale.js';
import { Api, expectStatus } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { eventually } from '../support/eventually.js';
import { photo } from '../support/samples/photos.js';
import { takePicture } from '../support/browser/picture.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { serveShopPage, watchGateway } from '../support/shops/shop-page.js';
import { buttonOf, listOnly, logIn } from '../support/browser/storefront.js';

/** These catch a large dependency that slips into the first script, and leave room for ordinary growth. */
const firstViewBytesMax = 100_000;
const withPicturesBytesMax = 250_000;
const phone = { viewport: { width: 390, height: 664 }, deviceScaleFactor: 3 };
/** "Slow 4G" of Lighthouse. */
const slowNetwork = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };
/** The sum of all shifts since the page began to load. */
const layoutShift = `(() => {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: 'layout-shift', buffered: true });
  return observer.takeRecords().reduce((sum, { value }) => sum + value, 0);
})()`;
const toPay = 'You got it!';

interface Loaded {
  paths: string[];
  /** Without pictures. */
  bytes: number;
  pictureBytes: number;
}

describe('promise: the pages are small, and fit into any shop', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  async function withBrowser(hosts: Record<string, string>, use: (browser: Browser) => Promise<void>): Promise<void> {
    const browser = await startBrowser(hosts);
    try {
      await use(browser);
    } finally {
      await browser.close();
    }
  }

  /** The size of a compressed answer. The gateway compresses only files; a proxy in front of it compresses answers of the API. */
  async function compressedSize(request: Request): Promise<number> {
    const { responseBodySize, responseHeadersSize } = await request.sizes();
    const isResponse = new URL(request.url()).pathname.startsWith('/v1/');
    const body = isResponse ? await (await request.response())?.body() : undefined;
    return responseHeadersSize + (body ? gzipSync(body).length : responseBodySize);
  }

  /** Opens a page, and counts what it loads until it is complete. */
  async function measure(page: Page, place: string, untilComplete: () => Promise<unknown>): Promise<Loaded> {
    // On a slow machine the page polls before it is complete. Only the first of these responses belongs to the first view.
    const requests = new Map<string, Request>();
    const paths: string[] = [];
    const note = (request: Request): void => {
      if (!request.url().startsWith('http')) return;
      paths.push(request.url().replace(platform.run.gatewayUrl, '').split('?')[0]!);
      if (!requests.has(request.url())) requests.set(request.url(), request);
    };
    // The first view must be complete without the second script.
    await page.route('**/second-script-*', () => undefined);
    page.on('requestfinished', note);
    await page.goto(`${platform.run.gatewayUrl}/${place}`);
    await untilComplete();
    page.off('requestfinished', note);
    const sum = async (isPicture: boolean): Promise<number> => {
      const some = [...requests.values()].filter((one) => (one.resourceType() === 'image') === isPicture);
      return (await Promise.all(some.map(compressedSize))).reduce((bytes, size) => bytes + size, 0);
    };
    expect(paths.filter((path) => !path.startsWith('/'))).toEqual([]);
    return { paths, bytes: await sum(false), pictureBytes: await sum(true) };
  }

  /** The demo's shop and shoe before the opening, with photos of 12 megapixels. @returns the sale's id */
  async function realShopSale(merchantId: string): Promise<string> {
    const token = api.as(merchantId, 'merchant');
    const urls: string[] = [];
    for (const [seed, colour] of ['#d9531e', '#d9531e', '#2263a8'].entries()) {
      const request = {
        method: 'POST',
        headers: { authorization: `Bearer ${token}` },
        body: await photo({ colour, seed }),
      };
      const uploaded = await fetch(new URL('/v1/admin/pictures', platform.run.gatewayUrl), request);
      urls.push(((await uploaded.json()) as { url: string }).url);
    }
    expectStatus(200, await api.call('PUT', '/v1/admin/shop', { token, body: realShop }));
    // Sales are armed ten minutes before the opening, and reminders are offered until five minutes before it.
    const opensAtMs = Date.now() + 9.5 * 60_000;
    const { items, ...terms } = shoeSale({ merchantId, currency: 'GBP' }, opensAtMs, opensAtMs + 60_000);
    const [ember, top, ocean] = urls as [string, string, string];
    const withPhotos = items.map((item) => {
      const isEmber = item.options![0]!.value === 'Ember';
      return { ...item, imageUrl: isEmber ? ember : ocean, moreImageUrls: [top, isEmber ? ocean : ember] };
    });
    return (await api.armedSale([], { ...terms, items: withPhotos })).id;
  }

  it("a real shop's first view loads at most 100 KB, and 250 KB with its photos, and does not move on a slow network", async () => {
    const merchantId = randomUUID();
    const saleId = await realShopSale(merchantId);
    await withBrowser({}, async (browser) => {
      // The largest case: a guest who is offered a reminder, in the language with the longest texts.
      const page = await browser.newPage({ ...phone, locale: 'de-DE' });
      await page.route('**/reminder-offer', async (route) =>
        route.fulfill({ response: await route.fetch(), json: { available: true } }),
      );
      await (await page.context().newCDPSession(page)).send('Network.emulateNetworkConditions', slowNetwork);
      const { bytes, pictureBytes } = await measure(page, `sale/${saleId}`, async () => {
        await buttonOf(page, 'Erinnern').waitFor();
        for (const image of await page.locator('img:visible').all()) await image.evaluate((one) => one.decode());
      });
      await takePicture(page, 'first-real-platform');
      expect(bytes).toBeLessThan(firstViewBytesMax);
      expect(pictureBytes).toBeGreaterThan(10_000);
      expect(bytes + pictureBytes).toBeLessThan(withPicturesBytesMax);
      expect(await page.evaluate(layoutShift)).toBeLessThan(0.05);

      const context = await logIn(browser, api.buyer(), { device: { ...phone, locale: 'zh-CN' } });
      await listOnly(context, merchantId);
      const list = await context.newPage();
      const loaded = await measure(list, '#/', () => list.locator('main li.card').waitFor());
      // Only index.html requests the list. The script of the page uses this response.
      expect(loaded.paths.filter((path) => path === '/v1/sales')).toHaveLength(1);
      expect(loaded.bytes).toBeGreaterThan(10_000);
      expect(loaded.bytes).toBeLessThan(firstViewBytesMax);
    });
  });

  it("a shop's page sells with two lines of code and the shop's login, sends no preflight, and gets an event for each step", async () => {
    const sale = await api.armedSale([{ title: 'Lamp', quota: 5 }], { merchantId: 'corner-shop' });
    process.env['SHOP_LOGIN_SECRET'] = platform.run.shopLoginSecret;
    const requests: string[] = [];
    const [shop, gateway] = await Promise.all([
      serveShopPage(sale.id, `customer-${sale.id}`),
      watchGateway(platform.run.gatewayUrl, (method, url) => requests.push(`${method} ${url}`)),
    ]);
    try {
      await withBrowser({ 'localhost:5173': shop.host, 'localhost:8080': gateway.host }, async (browser) => {
        const page = await browser.newPage({ locale: 'en-GB' });
        const steps: string[] = [];
        await page.exposeFunction('told', (step: string) => steps.push(step));
        await page.addInitScript(() => {
          for (const step of ['reserved', 'ordered', 'paid', 'released', 'refused'])
            (globalThis as any).addEventListener(`floodgate-${step}`, () => void (globalThis as any).told(step));
        });
        await page.goto('http://localhost:5173/');
        await page.getByRole('button', { name: 'Buy Lamp' }).waitFor();
        // The page asks for the permission early, with a request for the buyer's reservations.
        await eventually(() => expect(requests).toContain(`GET /v1/sales/${sale.id}/reservations`));
        await eventually(() => expect(requests).toContain(`POST /v1/sales/${sale.id}/entry-token`));
        const before = requests.length;
        await page.getByRole('button', { name: 'Buy Lamp' }).click();
        await page.getByText(toPay).waitFor();
        const pressed = `POST /v1/sales/${sale.id}/reservations`;
        const sent = requests.slice(before, requests.indexOf(pressed) + 1);
        expect(sent).toContain(pressed);
        expect(sent.filter((request) => request.startsWith('OPTIONS'))).toEqual([]);
        await eventually(async () => expect(steps).toEqual(['reserved', 'ordered']));
      });
    } finally {
      shop.close();
      gateway.close();
    }
    const [order] = expectStatus(200, await api.admin('operator', 'GET', `/sales/${sale.id}/orders`)).items;
    expect(order.state).toBe('ORDERED');
  });
});
