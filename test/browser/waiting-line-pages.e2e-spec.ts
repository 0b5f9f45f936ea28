import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { shop } from '../../tools/scenario/src/plan/presentation.js';
import { shoeSale } from '../../tools/scenario/src/plan/shoe-sale.js';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { buttonOf, logIn, shows } from '../support/browser/storefront.js';

const texts = {
  toPay: 'Reserved for you. Please pay in time.',
};

// libs/client/src/queue/queue.spec.ts has the other states of an entry.
describe('promise: a buyer joins the queue, closes the page, and nobody behind gets the item first', () => {
  let platform: Platform;
  let api: Api;
  let browser: Browser;
  beforeAll(async () => {
    [platform, browser] = await Promise.all([sharedPlatform(), startBrowser()]);
    api = new Api(platform.run);
  });
  afterAll(async () => {
    await api?.resetSwitches();
    await browser?.close();
    await platform?.stop();
  });

  const set = async (name: string, value: boolean | number): Promise<unknown> =>
    expectStatus(200, await api.admin('operator', 'PUT', `/switches/line.${name}`, { value }));

  async function open(buyer: Buyer, saleId: string): Promise<Page> {
    const page = await (await logIn(browser, buyer)).newPage();
    await page.goto(`${platform.run.gatewayUrl}/#/sale/${saleId}`);
    return page;
  }

  it('the first buyer wins with her page closed, the second cancels, and the third gets the restock', async () => {
    const { id, items } = await api.armedSale([{ title: 'Lamp', quota: 1 }]);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/pause`));
    const join = async (buyer: Buyer, position: string): Promise<Page> => {
      const page = await open(buyer, id);
      await buttonOf(page, 'Reserve at my turn: Lamp').click();
      await shows(page, position);
      return page;
    };
    const ann = api.buyer();
    await (await join(ann, 'You are next.')).context().close();
    const second = await join(api.buyer(), '1 person is ahead of you.');
    const third = await join(api.buyer(), '2 people are ahead of you.');
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/resume`));
    await shows(third, "Lamp is sold out, but you're still in line.");
    const otherDevice = await open(ann, id);
    await shows(otherDevice, texts.toPay);

    await buttonOf(second, 'Cancel request').click();
    await shows(second, 'Nothing was ordered.');
    const restock = { token: api.as('o-test', 'operator'), key: randomUUID(), body: { delta: 1, reason: 'Restock' } };
    expect((await api.call('POST', `/v1/admin/sales/${id}/items/${items[0]!.id}/stock`, restock)).status).toBe(200);
    await shows(third, texts.toPay);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/close`));
    await Promise.all([second, third, otherDevice].map((page) => page.context().close()));
  });

  /** Opens the sale's link for a new buyer. `own` gets the requests to the gateway whose responses no shared cache may keep. */
  async function visit(saleId: string, late: AbortSignal): Promise<{ page: Page; own: string[] }> {
    const page = await (await logIn(browser, api.buyer())).newPage();
    const own: string[] = [];
    const close = (): void => void page.context().close();
    if (late.aborted) close();
    else late.addEventListener('abort', close);
    page.on('response', (response) => {
      const isShared = response.headers()['cache-control']?.startsWith('public');
      const request = `${response.request().method()} ${response.url().split('/').at(-1)}`;
      // After a slow round trip the clock takes a second sample, which the client's clock.spec.ts covers.
      const isSecondSample = request === 'GET time' && own.includes(request);
      if (!isShared && !isSecondSample && response.url().startsWith(platform.run.gatewayUrl)) own.push(request);
    });
    await page.goto(`${platform.run.gatewayUrl}/sale/${saleId}`);
    await page.getByRole('radio', { name: '38' }).check({ force: true });
    await page.locator('.main').click();
    await page.locator('.line, .reservation').first().waitFor();
    return { page, own };
  }

  it('in a real shop, a winner makes at most 8 uncacheable requests and a loser 2, besides reading the entry', async () => {
    const merchantId = randomUUID();
    expectStatus(200, await api.call('PUT', '/v1/admin/shop', { token: api.as(merchantId, 'merchant'), body: shop }));
    await set('draw-seconds', 1);
    await set('calling', false);
    const [saleId, visits] = await inTime(async (byMs) => {
      const { items, ...terms } = shoeSale({ merchantId, currency: 'GBP' }, byMs + 1_000, byMs + 600_000);
      const lastPair = items.slice(0, 2).map((item, at) => ({ ...item, quota: at === 0 ? 1 : 0 }));
      const { id } = await api.armedSale([], { ...terms, items: lastPair });
      // Pages that miss the opening would wait in vain for the queue, and slow down the next try.
      const late = new AbortController();
      const timer = setTimeout(() => late.abort(), Math.max(0, byMs - Date.now()) + 100);
      const both = await Promise.all([visit(id, late.signal), visit(id, late.signal)]);
      if (Date.now() < byMs) clearTimeout(timer);
      return [id, both] as const;
    });
    const address = { 'Full name': 'Ann Lund', 'Street and number': 'Weg 1', 'Postal code': '10115', City: 'Berlin' };
    for (const { page } of visits) {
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
    // How often the entry is read depends on timing, so the client's queue.spec.ts counts that on a fake clock.
    const beyond = (own: string[], limit: number): string[] =>
      own.filter((request) => request !== 'GET queue-entry').slice(limit);
    expect([beyond(winner.own, 8), beyond(loser.own, 2)]).toEqual([[], []]);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${saleId}/close`));
    await Promise.all(visits.map(({ page }) => page.context().close()));
  });
});
