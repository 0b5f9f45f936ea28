import type { Schemas } from '@floodgate/client';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page, Route } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, german, inBerlin, layoutErrors, SceneTabs, type FakeGateway, type Look } from '../scene-tabs.js';
import { fake, shopUrl, tokenOf } from './fake.js';
import { fakeRaffle, raffleScene } from './raffle-scenes.js';
import { reservation, scene, scenes, withRecipient, type Scene } from './scenes.js';

const providerUrl = `${gatewayUrl}/provider`;
const address = { name: 'Ann Lee', lines: 'Ring 1', postalCode: 'D-01067', city: 'Dresden' };
const recipient = { country: 'DE', name: 'Ann Lee', lines: ['Ring 1'], postalCode: '01067', city: 'Dresden' };

let tabs: SceneTabs;
/** The bodies of the requests that have started a payment, each with the recipient that the order had by then. */
let payments: object[];
/** Whether the gateway refuses the buyer's token. */
let isLoginOver: boolean;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

/** Opens a shop in Germany whose payments lead to a provider's page. */
function open(made: Scene, place = '/#/sale/S1', look: Look = inBerlin, gateway = fake(made)): Promise<Page> {
  made.sale.shop = { ...made.sale.shop!, countries: ['DE'], termsUrl: 'https://hearth.example/terms' };
  payments = [];
  isLoginOver = false;
  const respond: FakeGateway['answer'] = (route: Route) => {
    const request = route.request();
    if (request.url() === providerUrl) return route.fulfill({ contentType: 'text/html', body: '<h1>Provider</h1>' });
    if (request.url().endsWith('/v1/dev/login')) isLoginOver = false;
    if (isLoginOver && /\/v1\/orders\/|\/reservations$/.test(request.url()))
      return route.fulfill({ status: 401, json: { type: 'urn', code: 'UNAUTHENTICATED' } });
    if (!request.url().endsWith('/payments')) return gateway.answer(route);
    payments.push({ ...request.postDataJSON(), recipient: made.recipient });
    return route.fulfill({ status: 201, json: { redirectUrl: providerUrl } });
  };
  return tabs.open({ ...gateway, answer: respond }, place, look);
}

const field = (page: Page, name: string) => page.locator(`.recipient [name=${name}]`);
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const storedText = (page: Page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
const payButton = (page: Page) => page.locator('.reservation .pay');

async function fill(page: Page, texts: Record<string, string>): Promise<void> {
  for (const [name, text] of Object.entries(texts)) await field(page, name).fill(text);
}

async function logIn(page: Page): Promise<void> {
  await page.getByRole('dialog').getByLabel('Your name').fill('Ann');
  await page.keyboard.press('Enter');
}

function orderOf(state: Schemas['Order']['state'], more: Partial<Schemas['Order']> = {}): Schemas['Order'] {
  const { id, saleId, payBy, updatedAt } = reservation(state);
  const price = { amount: 1999, currency: 'GBP' };
  const items = [{ itemId: 'S1-1', skuId: 'L-1', title: 'Glass star', quantity: 1, price }];
  const times = { payBy, createdAt: updatedAt, updatedAt };
  return { id, reservationId: id, saleId, state, reason: null, items, amount: price, ...times, ...more };
}

describe('an address from the waiting time', () => {
  it("stays on the device until a raffle's winner has an order, no other account sees it, and a logout removes it", async () => {
    const made = raffleScene('OPEN', {});
    made.sale.recipient = 'address';
    const page = await open(made, '/#/sale/S1', inBerlin, fakeRaffle(made));
    await fill(page, address);
    expect(await layoutErrors(page, 'ready-form')).toEqual([]);
    await page.keyboard.press('Enter');
    await page.getByText('01067 Dresden').waitFor();
    expect(made.asked.filter((path) => path.endsWith('/recipient'))).toEqual([]);

    const logInAs = async (name: string): Promise<void> => {
      const login = JSON.stringify({ token: tokenOf(name), name, expiresAtMs: Date.now() + 3.6e6 });
      await page.evaluate((text) => localStorage.setItem('floodgate login ', text), login);
      await page.reload();
    };
    await logInAs('Ben');
    await page.locator('.recipient.early :is(input, .row)').first().waitFor();
    expect(await page.locator('.recipient.early').innerText()).not.toContain('Dresden');
    expect(await field(page, 'lines').inputValue()).toBe('');
    made.reservations = [reservation('ORDERED', { items: [{ itemId: made.entry!.itemId, quantity: 1 }] })];
    await logInAs('Ann');
    await eventually(() => expect(made.recipient).toEqual(recipient));

    expect(await storedText(page)).toContain('Ring 1');
    await button(page, /^Log out/).click();
    expect(await storedText(page)).not.toContain('Ring 1');
  });

  it('is not given to an order while it is unfinished, and can be removed', async () => {
    const made = scenes['before']!();
    made.sale.recipient = 'address';
    const page = await open(made);
    await button(page, 'Add a shipping address').click();
    await fill(page, { ...address, city: 'Dres' });
    const { sale, stock } = made;
    Object.assign(made, withRecipient('ORDERED'));
    await page.reload();
    const city = page.locator('.reservation [name=city]');
    // The page shows either the form, or the address that it is sending.
    await page.locator('.reservation .recipient .heading').waitFor();
    const cities = await city.evaluateAll((inputs) => inputs.map((input) => (input as any).value));
    expect([cities, made.recipient]).toEqual([['Dres'], undefined]);
    await city.fill('Dresden');
    await city.press('Enter');
    // The page keeps its draft until the response has arrived.
    await page.locator('.recipient.given').waitFor();
    expect(made.recipient).toEqual(recipient);

    Object.assign(made, { sale, stock, reservations: [] });
    await page.reload();
    await button(page, 'Remove from this device').click();
    expect(await storedText(page)).not.toContain('Ring 1');
  });

  it('is only a name and a contact for a pickup or a voucher, and the order gets it without a press', async () => {
    const made = scenes['before']!();
    made.sale.recipient = 'contact';
    const page = await open(made);
    await page.locator('.recipient.early button').click();
    await fill(page, { name: 'Ann Lee', mail: 'ann@mail.example' });
    expect(await field(page, 'city').count()).toBe(0);
    await page.keyboard.press('Enter');
    await button(page, 'Remove from this device').waitFor();
    Object.assign(made, withRecipient('ORDERED'));
    made.sale.recipient = 'contact';
    await page.reload();
    await eventually(() => expect(made.recipient).toEqual({ name: 'Ann Lee', mail: 'ann@mail.example' }));
  });

  it("may name a province that the country's list lacks", async () => {
    const made = withRecipient('ORDERED');
    const page = await open(made);
    await field(page, 'country').selectOption('ID');
    await field(page, 'region').selectOption({ label: 'Not listed…' });
    await page.locator('input[name=region]:focus').fill('Papua Tengah');
    await fill(page, { name: 'Ann', lines: 'Jalan 1', city: 'Nabire' });
    await page.keyboard.press('Enter');
    await eventually(() => expect(made.recipient).toMatchObject({ country: 'ID', region: 'Papua Tengah' }));
  });
});

describe('the button that orders', () => {
  it("has the goods and the total directly before it, and tells the provider the page's language", async () => {
    const page = await open(withRecipient('ORDERED', { recipient }), '/#/sale/S1', german);
    const before = await page.locator('.due > :has(+ .pay)').innerText();
    expect(before).toMatch(/^1 × Glass star T-light holder\s+19,99\s£\s+Gesamt\s+19,99\s£$/);
    await page.getByText('01067 Dresden').waitFor();
    expect(await layoutErrors(page, 'ready-bill')).toEqual([]);
    await button(page, /^Zahlungspflichtig/).click();
    await page.waitForURL(providerUrl);
    expect(payments).toMatchObject([{ language: 'de' }]);
  });

  it('asks for a login that has expired, and then continues to the provider', async () => {
    const page = await open(withRecipient('ORDERED', { recipient }));
    await page.getByText('01067 Dresden').waitFor();
    isLoginOver = true;
    await payButton(page).click();
    await page.getByRole('dialog').getByText('Your login has expired.').waitFor();
    await logIn(page);
    await page.waitForURL(providerUrl);
    expect(payments).toHaveLength(1);
  });

  it('comes back after a login that has expired without a press, and then waits for one', async () => {
    const page = await open(withRecipient('ORDERED', { recipient }));
    await page.getByText('01067 Dresden').waitFor();
    isLoginOver = true;
    await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
    await page.getByRole('heading', { name: 'Your login has expired.' }).waitFor();
    await page.getByRole('button', { name: 'Log in' }).click();
    await logIn(page);
    await page.getByText('01067 Dresden').waitFor();
    expect([await payButton(page).count(), payments]).toEqual([1, []]);
  });

  it("stands on the page that a mail links to, under the shop's name", async () => {
    const order = orderOf('ORDERED', { terms: { url: 'https://hearth.example/terms' } });
    const page = await open(withRecipient('ORDERED', { orders: [order], recipient }), `/#/orders?id=${order.id}`);
    await page.getByText('01067 Dresden').waitFor();
    await eventually(async () => expect(await page.title()).toContain('Hearth & Home'));
    expect(await layoutErrors(page, 'ready-order')).toEqual([]);
    await button(page, 'Order and pay £19.99').click();
    await page.waitForURL(providerUrl);
  });
});

it("a shop's own page has the buyer's orders, with tracking and withdrawal, and the logout", async () => {
  const times = { packedAt: null, shippedAt: null, deliveredAt: null };
  const parcels = [{ number: 1, state: 'shipped' as const, carrier: 'UPS', trackingNumber: '1Z9', ...times }];
  const order = orderOf('PAID', { parcels, withdrawable: [{ itemId: 'S1-1', quantity: 1 }] });
  const made = scene({ itemCount: 1 }, { orders: [order], account: null });
  const shopPage = `<!doctype html><html lang="en"><title>Shop</title><meta name="viewport" content="width=device-width">
    <script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
    <main><h1>Shop</h1><floodgate-sale sale="S1"></floodgate-sale></main>`;
  const page = await open(made, '/blank', inBerlin, fake(made, shopPage));
  await page.goto(shopUrl);
  await button(page, 'My orders').click();
  await page.locator('input:focus').fill('Ann');
  await page.keyboard.press('Enter');
  const tracking = page.getByRole('link', { name: 'Tracking: UPS 1Z9' });
  expect(await tracking.getAttribute('href')).toBe('https://www.ups.com/track?tracknum=1Z9');
  await button(page, 'Withdraw from contract here').waitFor();
  expect(await layoutErrors(page, 'ready-embedded-orders')).toEqual([]);
  await button(page, 'Log out').click();
  await tracking.waitFor({ state: 'detached' });
});

it('an address that names no page says so, and leads to the sales', async () => {
  const page = await open(scenes['list']!(), '/#/shoes/red');
  await page.getByRole('heading', { name: 'Page not found' }).waitFor();
  expect(await layoutErrors(page, 'missing-page')).toEqual([]);
  await page.locator('main').getByRole('link').click();
  await page.getByText('Kitchen favourites').waitFor();
});
