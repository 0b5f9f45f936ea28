import type { Schemas } from '@floodgate/client';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page, Request, Route } from 'playwright-core';
import { buttonOf, shows } from '../../support/browser/storefront.js';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, german, inBerlin, layoutErrors, SceneTabs, type Look } from '../scene-tabs.js';
import { pair } from './buyer-states.js';
import { fake } from './fake.js';
import { realShop } from './real-shop.js';
import { inLine, reservation, scene, type Scene } from './scenes.js';

const viewport = { width: 390, height: 664 };
const salePage = '/#/sale/S1';
const recipient = { name: 'Ann Lund', lines: ['Ring 1'], postalCode: '01067', city: 'Dresden', country: 'DE' };
const cart = ['Ember-42', 'Ocean-43', 'Ocean-38', 'Ember-40'].map((name) => ({ itemId: `S1-${name}`, quantity: 2 }));

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

/** A buyer who has won these items in the real shop's queue. */
function winner(wanted = pair, more: Partial<Scene> = {}): Scene {
  const made = realShop(scene({}, { ...inLine(), ...more }));
  const items = wanted.map((line) => {
    const { skuId, title, price, taxRate } = made.sale.items.find(({ id }) => id === line.itemId)!;
    return { ...line, skuId, title, price, taxRate };
  });
  const shipping = made.sale.shipping!.fee;
  const total = items.reduce((sum, { price, quantity }) => sum + quantity * price.amount, shipping.amount);
  const held = reservation('ORDERED', { items: wanted, shipping, amount: { ...shipping, amount: total } });
  const terms = { url: made.sale.shop!.termsUrl };
  made.reservations = [held];
  made.orders = [{ ...held, reservationId: held.id, createdAt: held.updatedAt, items, terms } as Schemas['Order']];
  return made;
}

function change(made: Scene, to: Partial<Schemas['Order']>): Scene {
  for (const one of [...made.reservations, ...made.orders!]) Object.assign(one, to, { version: 9 });
  return made;
}

const open = (made: Scene, place = salePage, look: Look = inBerlin): Promise<Page> =>
  tabs.open(fake(made), place, { ...look, viewport });

/** Waits until all these parts are completely on the screen, with nothing on top of them. */
const expectOnScreen = (page: Page, parts: string[]): Promise<void> =>
  eventually(async () => {
    for (const part of parts) {
      const isSeen = await page
        .locator(part)
        .first()
        .evaluate((one: any) => {
          const { x, width, top, bottom } = one.getBoundingClientRect();
          return [top + 2, bottom - 2].every((y) => one.contains(one.getRootNode().elementFromPoint(x + width / 2, y)));
        });
      expect({ part, isSeen }).toEqual({ part, isSeen: true });
    }
  });

const outcome = ['.order-state h3', '.order-photo img', '.order-items span:has-text("Size 42")'];

describe.each([
  ['sale', salePage],
  ['email', `/#/orders?id=${reservation('ORDERED').id}`],
])('a winner who comes from the %s', (from, place) => {
  it.each([
    ['pair', pair],
    ['cart', cart],
  ])('sees the outcome first, and a slim bar that leads through the checkout: %s', async (name, items) => {
    const page = await open(winner(items), place);
    await expectOnScreen(page, [...outcome, '.pay-by', '.recipient .heading', '.dock .primary']);
    expect((await page.locator('.dock').boundingBox())!.height).toBeLessThan(0.11 * viewport.height);
    await page.locator('.dock .primary').click();
    await expectOnScreen(page, ['[name=name]:focus']);
    for (const field of ['name', 'lines', 'postalCode', 'city'] as const)
      await page.locator(`[name=${field}]`).fill(String(recipient[field]));
    await page.evaluate('scrollTo(0, 0)');
    await page.locator('.dock .primary').click();
    await expectOnScreen(page, ['.due li', '.total', '.pay']);
    await page.locator('.dock').waitFor({ state: 'hidden' });
    expect(await layoutErrors(page, `winner-${from}-${name}`)).toEqual([]);
  });

  it('can pay from the first screen with a saved address', async () => {
    const page = await open(winner(pair, { recipient }), place, german);
    await expectOnScreen(page, ['.given .address', ...outcome, '.pay-by', '.total', '.pay']);
  });

  it.each([
    ['confirmed', { state: 'PAID' }],
    ['cancelled', { state: 'RELEASED', reason: 'cancelled-by-buyer' }],
    ['expired', { state: 'RELEASED', reason: 'payment-timeout' }],
  ] as const)('sees at once that the order is %s', async (word, to) => {
    const page = await open(change(winner(pair, { recipient }), to), place);
    await expectOnScreen(page, outcome);
    expect(await page.locator('.order-state').textContent()).toContain(word);
    expect(await page.locator('.pay-by').count()).toBe(0);
  });

  it('can read the countdown with a screen reader, and is warned before it ends', async () => {
    const payByMs = Date.now() + 600_000;
    const page = await open(change(winner(), { payBy: new Date(payByMs).toISOString() }), place);
    await eventually(async () =>
      expect(await page.locator('.pay-by').ariaSnapshot()).toMatch(/timer ".+": \d+ minutes/),
    );
    expect(await page.getByRole('alert').count()).toBe(0);
    for (const [leftMs, warning] of [
      [100_000, 'Less than 2 minutes'],
      [20_000, 'Less than 30 seconds'],
      [-10_000, 'has run out'],
    ] as const) {
      // Both clocks jump and then stand still, so a slow machine cannot miss a warning.
      await page.evaluate((nowMs) => {
        Date.now = () => nowMs;
        performance.now = () => nowMs - performance.timeOrigin;
      }, payByMs - leftMs);
      await page.getByRole('alert').getByText(warning).waitFor();
    }
  });
});

it("the sale's own countdown is readable too", async () => {
  const page = await open(scene({ endsIn: 150 }));
  await eventually(async () => expect(await page.locator('.countdown').ariaSnapshot()).toMatch(/2 hours \d+ minutes/));
});

it('cancelling warns that it gives up the place in the queue, and the focus is on keeping the order', async () => {
  const made = winner(pair, { recipient });
  const page = await open(made);
  await page.route('**/cancel', (route) =>
    route.fulfill({ status: 202, json: change(made, { state: 'RELEASED', reason: 'cancelled-by-buyer' }).orders![0] }),
  );
  await buttonOf(page, /^Cancel/).focus();
  for (const key of ['Enter', 'Escape']) {
    await page.keyboard.press('Enter');
    await page
      .getByRole('group', { name: 'lose your place in the queue' })
      .locator(':focus', { hasText: 'Keep' })
      .waitFor();
    await page.keyboard.press(key);
    await page.locator('.cancel > .link:focus').waitFor();
  }
  expect(made.reservations[0]!.state).toBe('ORDERED');
  await page.keyboard.press('Enter');
  await page.locator('.danger').click();
  await expectOnScreen(page, ['[data-status=ended] h3:focus']);
});

it.each([
  [['AT', 'DE'], 'DE'],
  [['AT', 'GB'], ''],
  [['AT'], 'AT'],
])('a sale that ships to %j preselects "%s" for an English browser in Berlin', async (countries, expected) => {
  const made = winner();
  made.sale.shipping = { ...made.sale.shipping!, countries };
  const page = await open(made);
  expect(await page.locator('[name=country]').inputValue()).toBe(expected);
});

describe("the link in a winner's email", () => {
  const { id } = reservation('ORDERED');
  const token = `fgo_${id}.1.signature`;
  const orderPage = `/#/orders?id=${id}`;

  const hidden = { orderId: id, asked: 'address', mayChange: false, recipient: null, isHidden: true };
  const savedThroughLinkAt = '2026-03-05T09:41:00.000Z';
  const warning = /Saved through the link in your email \(.*10:41.*\)/;

  /** Opens the link to Ann's order, whose address only a link has saved. `sent` collects the requests that carry its token. */
  async function openLink(
    made: Scene,
    { isExpired = false, look = inBerlin }: { isExpired?: boolean; look?: Look } = {},
  ): Promise<{ page: Page; sent: Request[] }> {
    const gateway = fake(made);
    const sent: Request[] = [];
    const answer = (route: Route): Promise<void> => {
      const request = route.request();
      const refuse = (status: number, code: string) =>
        route.fulfill({ status, json: { code, type: 'urn:floodgate:problem' } });
      if (request.headers()['authorization'] !== `Bearer ${token}`)
        return request.url().includes('/v1/orders/') && made.account !== 'Ann'
          ? refuse(404, 'NOT_FOUND')
          : gateway.answer(route);
      sent.push(request);
      if (isExpired) return refuse(401, 'UNAUTHENTICATED');
      const part = request.url().split('/').at(-1);
      if (part === 'cancel') change(made, { state: 'RELEASED', reason: 'cancelled-by-buyer' });
      if (part === 'payment' && made.payment === 'confirming') change(made, { state: 'PAID' });
      if (part === 'payments') return route.fulfill({ json: { redirectUrl: `${gatewayUrl}/blank` } });
      if (part === 'recipient' && made.recipient)
        return request.method() === 'PUT'
          ? refuse(403, 'FORBIDDEN')
          : route.fulfill({ json: { ...hidden, savedThroughLinkAt } });
      return gateway.answer(route);
    };
    const page = await tabs.open({ ...gateway, answer }, `${orderPage}&key=${token}&utm_source=mail`, {
      ...look,
      viewport,
    });
    return { page, sent };
  }

  it('leads a guest to the provider and back, without giving away the token or keeping the address', async () => {
    const made = winner(pair, { account: null });
    const { page, sent } = await openLink(made);
    await expectOnScreen(page, [...outcome, '.pay-by']);
    for (const field of ['name', 'lines', 'postalCode', 'city'] as const)
      await page.locator(`[name=${field}]`).fill(String(recipient[field]));
    await page.locator('.total').click();
    expect(await layoutErrors(page, 'link-checkout')).toEqual([]);
    expect(sent.filter((one) => one.method() !== 'GET')).toHaveLength(0);
    await page.locator('.pay').click();
    await page.waitForURL('**/blank');
    const { returnUrl } = sent.find((one) => one.method() === 'POST')!.postDataJSON();
    expect(returnUrl).not.toContain('fgo_');
    expect(made.recipient).toMatchObject(recipient);
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain(recipient.name);

    // She returns in a new tab, ahead of the provider's webhook.
    made.payment = 'confirming';
    await page.evaluate(() => sessionStorage.clear());
    await page.goto(returnUrl);
    for (const text of ['Order confirmed', 'hidden here']) await shows(page, text);
    expect(await page.getByText(warning).count()).toBe(0);
    expect(await layoutErrors(page, 'link-paid')).toEqual([]);
    await buttonOf(page, 'Log in to change').click();
    await buttonOf(page, 'Back to your order').click();
    await shows(page, 'Order confirmed');
  });

  it('warns of an address that another browser saved, on the first screen', async () => {
    const { page } = await openLink(winner(pair, { account: null, recipient }));
    await page.getByRole('alert').getByText(warning).waitFor();
    await expectOnScreen(page, ['.recipient [role=alert]']);
    expect(await layoutErrors(page, 'link-saved-elsewhere')).toEqual([]);
  });

  it('warns her after she has logged in too, next to the address', async () => {
    const gateway = fake(winner(pair, { recipient }));
    const json = { orderId: id, asked: 'address', mayChange: true, recipient, savedThroughLinkAt };
    const answer = (route: Route): Promise<void> =>
      route.request().url().endsWith('/recipient') ? route.fulfill({ json }) : gateway.answer(route);
    const page = await tabs.open({ ...gateway, answer }, orderPage, { ...inBerlin, viewport });
    await page.getByRole('alert').getByText(warning).waitFor();
    await shows(page, 'Ring 1');
    expect(await layoutErrors(page, 'link-saved-logged-in')).toEqual([]);
  });

  it("doesn't pay if someone else saved an address while she was typing hers", async () => {
    const made = winner(pair, { account: null });
    const { page, sent } = await openLink(made);
    for (const field of ['name', 'lines', 'postalCode', 'city'] as const)
      await page.locator(`[name=${field}]`).fill(String(recipient[field]));
    made.recipient = { ...recipient, name: 'Someone Else' };
    await page.locator('.pay').click();
    await page.getByText(warning).waitFor();
    expect(sent.filter((one) => one.method() === 'POST')).toHaveLength(0);
    await page.locator('.pay').click();
    await page.waitForURL('**/blank');
  });

  it("doesn't pay on a tap that came before the warning", async () => {
    const { page, sent } = await openLink(winner(pair, { account: null, recipient }));
    const held = Promise.withResolvers<void>();
    await page.route('**/recipient', (route) => held.promise.then(() => route.fallback()));
    await page.reload();
    await page.locator('.pay:not([aria-disabled=true])').click();
    held.resolve();
    await page.getByText(warning).waitFor();
    await buttonOf(page, /^Cancel$/).click();
    expect(sent.filter((one) => one.method() === 'POST')).toHaveLength(0);
  });

  it.each([
    ['en', inBerlin, 'Log in at the shop to see your codes'],
    ['de', german, 'Melden Sie sich im Shop an, um Ihre Codes zu sehen'],
  ])("sends a shop's customer to the shop, and offers no other login: %s", async (name, look, text) => {
    const made = change(winner(pair, { account: null, recipient }), { state: 'FULFILLED', needsShopLogin: true });
    const { page } = await openLink(made, { look });
    await shows(page, text);
    await page.locator('.recipient.given').waitFor();
    expect(
      await page
        .locator('.orders')
        .getByRole('button', { name: /log in|anmelden/i })
        .count(),
    ).toBe(0);
    expect(await layoutErrors(page, `link-shop-customer-${name}`)).toEqual([]);
  });

  it('asks for a login to decline a ticket whose code was read', async () => {
    const free = { amount: 0, currency: 'EUR' };
    const made = winner(pair, { account: null, recipient });
    const { page } = await openLink(change(made, { state: 'FULFILLED', amount: free, declineNeedsLogin: true }));
    await buttonOf(page, 'Log in to cancel').waitFor();
    expect(await layoutErrors(page, 'link-code-read')).toEqual([]);
  });

  it('declines the order in a browser where someone else stays logged in', async () => {
    const { page } = await openLink(winner(pair, { account: 'Ben', recipient }));
    await buttonOf(page, /^Cancel$/).click();
    await buttonOf(page, 'Yes, cancel').click();
    await shows(page, 'Order cancelled');
    expect(await page.getByTitle('Ben').isVisible()).toBe(true);
  });

  it('yields to her own login, and is forgotten when she logs out', async () => {
    const { page, sent } = await openLink(winner(pair, { account: 'Ann', recipient }));
    await shows(page, 'Ring 1');
    expect(page.url()).not.toContain('fgo_');
    await buttonOf(page, /^Log out( Ann)?$/).click();
    await shows(page, 'Log in with the account');
    expect(sent).toHaveLength(0);
  });

  it('offers the login once it has expired', async () => {
    const { page } = await openLink(winner(pair, { account: null }), { isExpired: true });
    for (const text of ['This link has expired', 'Log in at the shop']) await shows(page, text);
    expect(await layoutErrors(page, 'link-expired')).toEqual([]);
  });
});
