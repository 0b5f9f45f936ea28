import { randomUUID } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page, Request } from 'playwright-core';
import { Api, expectStatus } from '../support/api.js';
import { startBrowser } from '../support/browser.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { serveShopPage, watchGateway } from '../support/shop-page.js';
import { listOnly, logIn } from '../support/storefront.js';

const firstViewBytesMax = 50_000;
const toPay = 'Reserved for you. Please pay in time.';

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
    const isAnswer = new URL(request.url()).pathname.startsWith('/v1/');
    const body = isAnswer ? await (await request.response())?.body() : undefined;
    return responseHeadersSize + (body ? gzipSync(body).length : responseBodySize);
  }

  /** Opens a page, and counts the bytes that it loads without images, and the requests for lists of sales. */
  async function measure(page: Page, place: string): Promise<{ hosts: string[]; bytes: number; lists: number }> {
    const sizes: Promise<number>[] = [];
    const hosts = new Set<string>();
    const counted = new Set<string>();
    let lists = 0;
    const note = (request: Request): void => {
      const { origin, pathname } = new URL(request.url());
      hosts.add(origin);
      if (pathname === '/v1/sales') lists++;
      // On a slow machine the page polls before it is complete. Only the first of these answers belongs to the first view.
      if (request.resourceType() !== 'image' && !counted.has(request.url())) sizes.push(compressedSize(request));
      counted.add(request.url());
    };
    page.on('requestfinished', note);
    await page.goto(`${platform.run.gatewayUrl}/${place}`);
    await page.locator('main h1').waitFor();
    await page.locator('main :is(li.card, .login, .empty.card)').first().waitFor();
    // The page continues to poll, and these answers must not count.
    page.off('requestfinished', note);
    return { hosts: [...hosts], bytes: (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0), lists };
  }

  it('the first view of every page loads at most 50 KB, only from the gateway', async () => {
    const merchantId = randomUUID();
    const sale = await api.armedSale(
      [
        { title: 'Lamp', quota: 5 },
        { title: 'Star', quota: 1 },
      ],
      { merchantId },
    );
    const buyer = api.buyer();
    await buyer.reserve(sale.id, [{ itemId: sale.items[1]!.id, quantity: 1 }]);
    await withBrowser({}, async (browser) => {
      for (const place of ['#/', `sale/${sale.id}`, '#/orders']) {
        // The largest case: a login, and the texts of a second language.
        const context = await logIn(browser, buyer, {
          device: { locale: 'zh-CN', viewport: { width: 390, height: 844 } },
        });
        await listOnly(context, merchantId);
        const { hosts, bytes, lists } = await measure(await context.newPage(), place);
        // Only index.html requests the list. The script of the page uses this answer.
        expect(lists).toBe(place === '#/' ? 1 : 0);
        expect(hosts).toEqual([platform.run.gatewayUrl]);
        expect(bytes).toBeGreaterThan(10_000);
        expect(bytes).toBeLessThan(firstViewBytesMax);
        await context.close();
      }
    });
  });

  it("a shop's page sells with two lines of code and the shop's login, sends no preflight, and gets an event for each step", async () => {
    const sale = await api.armedSale([{ title: 'Lamp', quota: 5 }]);
    process.env['JWT_SECRET'] = platform.run.jwtSecret;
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
    const [order] = expectStatus(200, await api.admin('merchant', 'GET', `/sales/${sale.id}/orders`)).items;
    expect(order.state).toBe('ORDERED');
  });
});
