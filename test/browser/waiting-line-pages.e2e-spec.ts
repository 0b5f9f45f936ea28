import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Redis } from 'ioredis';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { shop } from '../../tools/scenario/src/plan/presentation.js';
import { shoeSale } from '../../tools/scenario/src/plan/shoe-sale.js';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { eventually } from '../support/eventually.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { buttonOf, logIn, shows } from '../support/browser/storefront.js';

const texts = {
  joining: 'Many people are joining the line at the moment.',
  paused: 'The line stands still for a moment.',
  chosen: 'We reserve this for you at your turn.',
  toPay: 'Reserved for you. Please pay in time.',
};

// libs/client/src/waiting-line/waiting-line.spec.ts has the other states of a place, and test/integration/waiting-line the waiting times.
describe("promise: a page shows the buyer's real place in the waiting line, and reserves at the buyer's turn", () => {
  let platform: Platform;
  let api: Api;
  let browser: Browser;
  let redis: Redis;
  beforeAll(async () => {
    [platform, browser] = await Promise.all([sharedPlatform(), startBrowser()]);
    api = new Api(platform.run);
    redis = new Redis(platform.run.redis.url);
  });
  afterAll(async () => {
    redis?.disconnect();
    await api?.resetSwitches();
    await browser?.close();
    await platform?.stop();
  });

  const set = async (name: string, value: boolean | number): Promise<unknown> =>
    expectStatus(200, await api.admin('operator', 'PUT', `/switches/line.${name}`, { value }));
  const join = async ({ token }: Buyer, saleId: string) =>
    expectStatus(200, await api.call('POST', `/v1/sales/${saleId}/entry-token`, { token, body: { join: true } })).line;
  const open = async (context: BrowserContext, saleId: string): Promise<Page> => {
    const page = await context.newPage();
    await page.goto(`${platform.run.gatewayUrl}/#/sale/${saleId}`);
    return page;
  };

  /** An open sale whose line has these buyers, and has called none of them. */
  async function stoppedLine(buyers: readonly Buyer[]): Promise<string> {
    await set('draw-seconds', 1);
    await set('calling', false);
    const saleId = await inTime(async (drawAtMs) => {
      const { id } = await api.armedSale([{ title: 'Lamp' }], { opensAt: new Date(drawAtMs + 1_000).toISOString() });
      await Promise.all(buyers.map((buyer) => join(buyer, id)));
      // Seckill learns the switch from the gateway's reports, which begin with the line.
      await eventually(async () =>
        expect(await redis.hget('line-pace:floodgate', 'settings')).toContain('"calling":false'),
      );
      return id;
    });
    await eventually(
      async () =>
        expect(expectStatus(200, await api.call('GET', `/v1/sales/${saleId}/line`))).toMatchObject({
          state: 'paused',
          draw: { joined: buyers.length },
        }),
      { timeoutMs: 90_000 },
    );
    return saleId;
  }

  it('a buyer has the drawn place in two tabs, a late buyer chooses before having a number, and both get their units', async () => {
    const early = api.buyer();
    const saleId = await stoppedLine([early, api.buyer(), api.buyer(), api.buyer(), api.buyer()]);
    const context = await logIn(browser, early);
    const first = await open(context, saleId);
    const second = await open(context, saleId);
    const { number } = await join(early, saleId);
    for (const tab of [first, second]) {
      await shows(tab, texts.paused);
      expect(await tab.locator('.place b').textContent()).toBe(String(number));
    }
    await buttonOf(second, 'Reserve at my turn: Lamp').click();
    await shows(second, texts.chosen);

    const crowded = await logIn(browser, api.buyer());
    // Only thousands of late buyers would make the platform say this.
    await crowded.route('**/stock', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), newcomersWaitMs: 1e9 } });
    });
    const late = await open(crowded, saleId);
    await shows(late, texts.joining);
    await shows(late, '5 people are ahead of you.');
    await buttonOf(late, 'Reserve at my turn: Lamp').click();
    await shows(late, texts.chosen);
    await buttonOf(late, 'Show it here').click();
    await shows(late, texts.paused);
    await crowded.unrouteAll({ behavior: 'wait' });

    await set('calling', true);
    await Promise.all([first, second, late].map((page) => shows(page, texts.toPay)));
    // Later tests need not pay for the steps of this line, and for the polls of its pages.
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${saleId}/close`));
    await Promise.all([context.close(), crowded.close()]);
  });

  /** Opens the sale's link for a new buyer. `own` gets the requests to the gateway whose responses no shared cache may keep. */
  async function visit(saleId: string): Promise<{ page: Page; own: string[] }> {
    const page = await (await logIn(browser, api.buyer())).newPage();
    const own: string[] = [];
    page.on('response', (response) => {
      const isShared = response.headers()['cache-control']?.startsWith('public');
      if (!isShared && response.url().startsWith(platform.run.gatewayUrl))
        own.push(`${response.request().method()} ${response.url().split('/').at(-1)}`);
    });
    await page.goto(`${platform.run.gatewayUrl}/sale/${saleId}`);
    await page.locator('.line').waitFor();
    return { page, own };
  }

  it('in a real shop, a winner makes at most 8 requests that no cache can answer, and a loser at most 2', async () => {
    const merchantId = randomUUID();
    expectStatus(200, await api.call('PUT', '/v1/admin/shop', { token: api.as(merchantId, 'merchant'), body: shop }));
    await set('draw-seconds', 1);
    await set('calling', false);
    const [saleId, visits] = await inTime(async (byMs) => {
      const { items, ...terms } = shoeSale({ merchantId, currency: 'GBP' }, byMs + 1_000, byMs + 600_000);
      const lastPair = items.slice(0, 2).map((item, at) => ({ ...item, quota: at === 0 ? 1 : 0 }));
      const { id } = await api.armedSale([], { ...terms, items: lastPair });
      return [id, await Promise.all([visit(id), visit(id)])] as const;
    });
    const address = { 'Full name': 'Ann Lund', 'Street and number': 'Weg 1', 'Postal code': '10115', City: 'Berlin' };
    for (const { page } of visits) {
      await page.getByRole('radio', { name: '38' }).check({ force: true });
      await page.locator('.main').click();
      await page.getByLabel('Country or region').selectOption('Germany');
      for (const [label, text] of Object.entries(address)) await page.getByLabel(label).fill(text);
      await page.keyboard.press('Enter');
      await shows(page, '10115 Berlin');
    }
    await set('calling', true);
    const winner = await Promise.any(visits.map((one) => shows(one.page, texts.toPay).then(() => one)));
    const loser = visits.find((one) => one !== winner)!;
    await buttonOf(winner.page, /^Order and pay/).click();
    await buttonOf(winner.page, /^Pay$/).click();
    await winner.page.getByRole('link', { name: 'Back to the shop' }).click();
    for (const text of ['Paid. It is yours.', '10115 Berlin', 'View receipt']) await shows(winner.page, text);
    await loser.page.locator('[data-state=size-gone], [data-state=lost]').waitFor();
    expect(winner.own).toContain('PUT recipient');
    expect([winner.own.slice(8), loser.own.slice(2)]).toEqual([[], []]);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${saleId}/close`));
    await Promise.all(visits.map(({ page }) => page.context().close()));
  });
});
