import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page, Request } from 'playwright-core';
import { shop } from '../../tools/scenario/src/plan/presentation.js';
import { shoeSale } from '../../tools/scenario/src/plan/shoe-sale.js';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { eventually } from '../support/eventually.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { buttonOf, logIn, shows } from '../support/browser/storefront.js';

const texts = {
  toPay: 'You got it!',
};

/** Every API request except the cached list of payment methods, which loads only if the buyer scrolls to it. */
const counted = /\/v1\/(?!.*payment-providers)/;
const phone = { viewport: { width: 390, height: 664 } };
/** Holds back a page's longer timers until `releaseTimers()`, so that no check finds the platform halfway through the opening. */
const heldTimers = `if (!sessionStorage.isReleased) {
  const [set, clear, due] = [setTimeout, clearTimeout, new Map()];
  window.setTimeout = (run, ms, ...args) => {
    const id = set(() => (ms >= 300 && !sessionStorage.isReleased ? due.set(id, () => run(...args)) : run(...args)), ms);
    return id;
  };
  window.clearTimeout = (id) => due.delete(id) || clear(id);
  window.releaseTimers = () => { sessionStorage.isReleased = 'yes'; due.forEach((run) => run()); };
}`;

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

  it('My orders shows a queue on another device, promises email only if there is any, and lets the buyer leave', async () => {
    const { id } = await api.armedSale([{ title: 'Lamp', quota: 1 }]);
    await api.pause(id);
    const buyer = api.buyer(`${randomUUID()}@shop.example`);
    const get = async (path: string): Promise<any> =>
      expectStatus(200, await api.call('GET', path, { token: buyer.token }));
    const page = await open(buyer, id);
    await buttonOf(page, 'Join the queue: Lamp').click();
    await shows(page, (await get('/v1/me/messages')).byMail ? "We'll email you" : 'Keep this page open to see');
    await page.context().close();

    const other = await (await logIn(browser, buyer)).newPage();
    await other.goto(`${platform.run.gatewayUrl}/#/orders`);
    await buttonOf(other, 'Leave the queue').click();
    await buttonOf(other, 'Leave the queue').click();
    await shows(other, 'Nothing was ordered.');
    expect(await get('/v1/me/queue-entries')).toEqual({ items: [] });
    await other.context().close();
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/close`));
  });

  it('the first buyer wins with her page closed, the second cancels, and the third gets the restock', async () => {
    const { id, items } = await api.armedSale([{ title: 'Lamp', quota: 1 }]);
    await api.pause(id);
    const join = async (buyer: Buyer, position: string): Promise<Page> => {
      const page = await open(buyer, id);
      await buttonOf(page, 'Join the queue: Lamp').click();
      await shows(page, position);
      return page;
    };
    const ann = api.buyer();
    await (await join(ann, "You're next.")).context().close();
    const second = await join(api.buyer(), '1 person is ahead of you.');
    const third = await join(api.buyer(), '2 people are ahead of you.');
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/resume`));
    await shows(third, 'Lamp is sold out.');
    const otherDevice = await open(ann, id);
    await shows(otherDevice, texts.toPay);

    await buttonOf(second, 'Leave the waitlist').click();
    await buttonOf(second, 'Leave the waitlist').click();
    await shows(second, 'Nothing was ordered.');
    const restock = { token: api.as('o-test', 'operator'), key: randomUUID(), body: { delta: 1, reason: 'Restock' } };
    expect((await api.call('POST', `/v1/admin/sales/${id}/items/${items[0]!.id}/stock`, restock)).status).toBe(200);
    await shows(third, texts.toPay);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/close`));
    await Promise.all([second, third, otherDevice].map((page) => page.context().close()));
  });

  /** Joins for a new buyer. `sent` gets all API requests, and `own` those whose responses no shared cache may keep. */
  async function visit(saleId: string, late: AbortSignal) {
    const buyer = api.buyer();
    const page = await (await logIn(browser, buyer, { device: phone })).newPage();
    const [sent, own]: [string[], string[]] = [[], []];
    const nameOf = (request: Request): string => `${request.method()} ${request.url().split('/').at(-1)}`;
    const close = (): void => void page.context().close();
    if (late.aborted) close();
    else late.addEventListener('abort', close);
    await page.addInitScript(heldTimers);
    page.on('request', (request) => counted.test(request.url()) && sent.push(nameOf(request)));
    page.on('response', (response) => {
      const isShared = response.headers()['cache-control']?.startsWith('public');
      if (!isShared && response.url().startsWith(platform.run.gatewayUrl)) own.push(nameOf(response.request()));
    });
    await page.goto(`${platform.run.gatewayUrl}/sale/${saleId}`);
    await page.getByRole('radio', { name: '38' }).check({ force: true });
    await page.locator('.main').click();
    await page.locator('.line').waitFor();
    return { buyer, page, sent, own };
  }

  /** Two pages join an existing queue before its draw, both for the last pair of a size. */
  async function joinedDrop(merchantId: string, byMs: number) {
    const opensAtMs = byMs + 1_000;
    const { items, ...terms } = shoeSale({ merchantId, currency: 'GBP' }, opensAtMs, byMs + 600_000);
    const sale = await api.armedSale([], { ...terms, items: items.slice(0, 2).map((item) => ({ ...item, quota: 1 })) });
    const first = { token: api.buyer().token, body: { items: [{ itemId: sale.items[1]!.id, quantity: 1 }] } };
    expectStatus(200, await api.call('PUT', `/v1/sales/${sale.id}/queue-entry`, first));
    await eventually(async () => expect(await stockOf(sale.id)).toHaveProperty('queue'));
    // Pages that miss the opening would wait in vain for the queue, and slow down the next try.
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), Math.max(0, byMs - Date.now()) + 100);
    const visits = await Promise.all([visit(sale.id, late.signal), visit(sale.id, late.signal)]);
    if (Date.now() < byMs) clearTimeout(timer);
    return { saleId: sale.id, opensAtMs, visits };
  }

  const stockOf = async (saleId: string) => expectStatus(200, await api.call('GET', `/v1/sales/${saleId}/stock`));

  // The client's queue.spec.ts shows on a fake clock that a page is silent between these requests.
  it('in a real shop, a loser sees the result after 3 uncacheable requests, and a winner pays with 11', async () => {
    const merchantId = randomUUID();
    expectStatus(200, await api.call('PUT', '/v1/admin/shop', { token: api.as(merchantId, 'merchant'), body: shop }));
    await set('draw-seconds', 1);
    const { saleId, opensAtMs, visits } = await inTime((byMs) => joinedDrop(merchantId, byMs), 6_000);
    // In the first seconds of a sale, a page that is next in line would confirm its loss with one more request.
    await sleep(Math.max(0, opensAtMs + 6_000 - Date.now()));
    const winner = await eventually(async () => {
      const read = ({ token }: Buyer) => api.call('GET', `/v1/sales/${saleId}/queue-entry`, { token });
      const states = await Promise.all(visits.map(async ({ buyer }) => expectStatus(200, await read(buyer)).state));
      expect(states).toContain('ORDERED');
      expect((await stockOf(saleId)).items[0].remaining).toBe(0);
      return visits[states.indexOf('ORDERED')]!;
    });
    const loser = visits.find((one) => one !== winner)!;
    // A further read of the entry gets no response, so the result cannot depend on it.
    let left = 3 - loser.sent.filter((name) => name.endsWith('queue-entry')).length;
    await loser.page.route('**/queue-entry', (route) => (left-- > 0 ? route.fallback() : undefined));
    await loser.page.evaluate('releaseTimers()');
    const expected = ['GET queue-entry', 'PUT queue-entry', 'GET queue-entry'];
    await eventually(() => expect(loser.sent.filter((name) => name !== 'GET stock').slice(0, 3)).toEqual(expected));
    await loser.page.locator('[data-state=size-gone]').waitFor();

    const address = { 'Full name': 'Ann Lund', 'Street and number': 'Weg 1', 'Postal code': '10115', City: 'Berlin' };
    await winner.page.getByLabel('Country or region').selectOption('Germany');
    for (const [label, text] of Object.entries(address)) await winner.page.getByLabel(label).fill(text);
    await winner.page.keyboard.press('Enter');
    await shows(winner.page, '10115 Berlin');
    await winner.page.evaluate('releaseTimers()');
    await shows(winner.page, texts.toPay);
    await buttonOf(winner.page, /^Order and pay/).click();
    await buttonOf(winner.page, /^Pay$/).click();
    await winner.page.getByRole('link', { name: 'Back to the shop' }).click();
    for (const text of ['Order confirmed.', '10115 Berlin', 'View receipt']) await shows(winner.page, text);
    expect(winner.own).toContain('PUT recipient');
    expect(winner.own.slice(11)).toEqual([]);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${saleId}/close`));
    await Promise.all(visits.map(({ page }) => page.context().close()));
  });
});
