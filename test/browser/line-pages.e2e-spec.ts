import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { createClient, entryToken, reserve } from '@floodgate/client';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { startBrowser } from '../support/browser.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { buttonOf, logIn, shows } from '../support/storefront.js';

const texts = {
  joining: 'Many people are joining the line at the moment.',
  draw: 'You take part in the draw for places in the line',
  drawn: 'You keep your place if you close this page.',
  paused: 'The line stands still for a moment.',
  called: 'It is your turn: you can buy now.',
  soldOut: 'Everything is taken, but 1 unit is not paid yet.',
  over: 'Nothing is left, and nothing will come back.',
  toPay: 'Reserved for you. Please pay in time.',
  paid: 'Paid. It is yours.',
};

describe("promise: a page shows the buyer's real place in the waiting line, and reserves at the buyer's turn", () => {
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

  const set = async (values: Record<string, boolean | number>): Promise<void> => {
    for (const [name, value] of Object.entries(values))
      expectStatus(200, await api.admin('operator', 'PUT', `/switches/line.${name}`, { value }));
  };
  const announce = async (quota: number, opensInMs: number) => {
    const opensAtMs = Date.now() + opensInMs;
    const items = [{ title: 'Lamp', quota, perAccount: 1 }];
    const { id, items: made } = await api.armedSale(items, { opensAt: new Date(opensAtMs).toISOString() });
    return { id, opensAtMs, items: [{ itemId: made[0]!.id, quantity: 1 }] };
  };
  const open = async (context: BrowserContext, place: string): Promise<Page> => {
    const page = await context.newPage();
    await page.goto(`${platform.run.gatewayUrl}/#/${place}`);
    return page;
  };
  const visit = async (buyer: Buyer, saleId: string): Promise<Page> =>
    open(await logIn(browser, buyer), `sale/${saleId}`);

  /** Lets buyers without a page join the line. @returns a function that reserves a unit for each of them at their turn */
  async function joinOthers(count: number, { id, items }: Awaited<ReturnType<typeof announce>>) {
    const clients = Array.from({ length: count }, () => {
      const { token } = api.buyer();
      return createClient({ url: platform.run.gatewayUrl, token: () => token });
    });
    await Promise.all(clients.map(async (client) => expect(await entryToken(client, id)).toMatchObject({ ok: true })));
    return () => Promise.all(clients.map((client) => reserve(client, id, items)));
  }

  it('a buyer joins before the opening, keeps the place after a reload and in a second tab, is called, and buys', async () => {
    await set({ 'draw-seconds': 8, calling: false, 'reservations-per-second': 0 });
    const buyer = api.buyer();
    const context = await logIn(browser, buyer);
    const first = await open(context, '');
    // The buyer must join before the draw, and on a busy machine the first sale of a platform can take many seconds to be armed.
    const sale = await announce(50, 45_000);
    await first.goto(`${platform.run.gatewayUrl}/#/sale/${sale.id}`);
    await shows(first, texts.draw);
    await joinOthers(20, sale);
    await eventually(() => expect(Date.now()).toBeGreaterThan(sale.opensAtMs - 8_000), { timeoutMs: 45_000 });
    await shows(first, texts.drawn);
    const second = await open(context, `sale/${sale.id}`);
    await Promise.all([first, second].map((page) => shows(page, texts.paused)));
    await first.reload();
    await shows(first, texts.paused);
    const again = { token: buyer.token, body: { join: true } };
    const { line } = expectStatus(200, await api.call('POST', `/v1/sales/${sale.id}/entry-token`, again));
    const places = [first, second].map((page) => page.locator('.place b').textContent());
    expect(await Promise.all(places)).toEqual([String(line.number), String(line.number)]);

    await buttonOf(second, 'Buy Lamp').click();
    await shows(second, 'At your turn, this page reserves for you: 1 × Lamp.');
    await set({ calling: true });
    await Promise.all([first, second].map((page) => shows(page, texts.toPay)));
    await buttonOf(second, 'Pay £2.50').click();
    await second.waitForURL(/checkout/);
    await buttonOf(second, 'Pay').click();
    await shows(first, texts.paid);
  });

  it('a late buyer can choose an item before having a number, and can get the place from another device', async () => {
    await set({ 'draw-seconds': 1, calling: false, 'reservations-per-second': 0 });
    const sale = await announce(50, 12_000);
    await joinOthers(20, sale);
    await eventually(() => expect(Date.now()).toBeGreaterThan(sale.opensAtMs));
    const context = await logIn(browser, api.buyer());
    // Only thousands of late buyers would make the platform say this.
    const crowded = '**/stock';
    await context.route(crowded, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), newcomersWaitMs: 1e9 } });
    });
    const page = await open(context, `sale/${sale.id}`);
    await shows(page, texts.joining);
    await shows(page, '20 people are ahead of you.');
    await buttonOf(page, 'Buy Lamp').click();
    await shows(page, 'At your turn, this page reserves for you: 1 × Lamp.');
    await buttonOf(page, 'Show it here').click();
    await shows(page, texts.paused);
    await set({ calling: true });
    await shows(page, texts.toPay);
  });

  it('the page shows no waiting time until the line has moved for 15 s, and then a correct one', async () => {
    await set({ 'draw-seconds': 1, calling: false, 'reservations-per-second': 2 });
    const sale = await announce(200, 12_000);
    const buyOthers = await joinOthers(60, sale);
    await eventually(() => expect(Date.now()).toBeGreaterThan(sale.opensAtMs));
    const page = await visit(api.buyer(), sale.id);
    await shows(page, texts.paused);
    const startedAtMs = Date.now();
    await set({ calling: true });
    const others = buyOthers();
    const told: { atMs: number; text: string }[] = [];
    await eventually(
      async () => {
        const text = (await page.locator('.line').textContent()) ?? '';
        if (told.at(-1)?.text !== text) told.push({ atMs: Date.now(), text });
        expect(text).toContain(texts.called);
      },
      { timeoutMs: 90_000 },
    );
    const calledAtMs = told.at(-1)!.atMs;
    const times = told.flatMap(({ atMs, text }) => {
      const [, count] = /Your turn comes in about (\d+) seconds/.exec(text) ?? [];
      return count === undefined ? [] : { atMs, toldMs: Number(count) * 1_000 };
    });
    expect(times.length).toBeGreaterThan(0);
    expect(times[0]!.atMs).toBeGreaterThanOrEqual(startedAtMs + 15_000);
    // The page rounds the time up to tens of seconds.
    for (const { atMs, toldMs } of times) {
      const waitedMs = calledAtMs - atMs;
      expect(toldMs).toBeGreaterThan(waitedMs * 0.75 - 1_000);
      expect(toldMs).toBeLessThan(waitedMs * 1.25 + 11_000);
    }
    await others;
  });

  it('the page says that all units are taken, calls the next buyer if one returns, and says when none can return', async () => {
    await set({ 'draw-seconds': 1, calling: false, 'reservations-per-second': 0 });
    const sale = await announce(1, 12_000);
    const [early, ...buyers] = [api.buyer(), api.buyer(), api.buyer()];
    const client = createClient({ url: platform.run.gatewayUrl, token: () => early.token });
    expect(await entryToken(client, sale.id)).toMatchObject({ ok: true });
    const pages: Page[] = [];
    await eventually(() => expect(Date.now()).toBeGreaterThan(sale.opensAtMs));
    // The buyers join one after the other, so that the first one is called first.
    for (const buyer of buyers) {
      const page = await visit(buyer, sale.id);
      await shows(page, texts.paused);
      pages.push(page);
    }
    const [next, last] = pages as [Page, Page];
    await set({ calling: true });
    const taken = await reserve(client, sale.id, sale.items);
    if (!taken.ok) throw new Error(taken.detail);
    await Promise.all(pages.map((page) => shows(page, texts.soldOut)));

    await early.until(taken.value.reservationId, ['ORDERED']);
    expectStatus(202, await early.cancel(taken.value.reservationId));
    await shows(next, texts.called);
    await buttonOf(next, 'Buy Lamp').click();
    await shows(next, texts.toPay);
    const path = `/v1/sales/${sale.id}/reservations`;
    const { items } = expectStatus(200, await api.call('GET', path, { token: buyers[0].token }));
    await buyers[0].pay(items[0].id);
    await shows(last, texts.over);
  });
});
