import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core';
import { startBrowser } from '../../support/browser/browser.js';
import { eventually } from '../../support/eventually.js';
import { takePicture } from '../../support/browser/picture.js';
import { gatewayUrl, layoutErrors } from '../scene-tabs.js';
import { fake, shopUrl } from './fake.js';
import { shoeSale } from './product-scenes.js';
import { inLine, scene, scenes, type Scene } from './scenes.js';

const mug = { title: 'Stoneware mug, forest', items: [{ itemId: 'S1-2', quantity: 1 }] };
const lantern = { title: 'Iron lantern, tall', items: [{ itemId: 'S1-3', quantity: 1 }] };
const promise = "You're in the queue";
const reserved = 'You got it!';
const before = (more: Partial<Scene> = {}): Scene => scene({ state: 'ARMED', opensIn: 134, endsIn: 194 }, more);
const tokenOf = (sub: string): string => `e30.${Buffer.from(JSON.stringify({ sub })).toString('base64url')}.x`;

let browser: Browser;
let context: BrowserContext;
/** Method and path of each request to the API. */
let requests: string[];
beforeAll(async () => {
  browser = await startBrowser();
});
afterEach(() => context?.close());
afterAll(() => browser?.close());

/** Starts a browser whose tabs all see this scene. */
async function start(made: Scene, shopPage = ''): Promise<void> {
  const { stored, answer } = fake(made, shopPage);
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
  context = await browser.newContext({
    locale: 'en-GB',
    viewport: { width: 390, height: 844 },
    reducedMotion: 'reduce',
    storageState: { cookies: [], origins: [{ origin: gatewayUrl, localStorage }] },
  });
  context.setDefaultTimeout(15_000);
  requests = [];
  await context.route('**/*', (route) => {
    const { pathname } = new URL(route.request().url());
    if (pathname.startsWith('/v1/')) requests.push(`${route.request().method()} ${pathname}`);
    return answer(route);
  });
}
async function open(url = `${gatewayUrl}/#/sale/S1`): Promise<Page> {
  const page = await context.newPage();
  await page.goto(url);
  return page;
}
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const appears = (element: Locator) => expect(element.waitFor()).resolves.toBeUndefined();
const shows = (page: Page, text: string) => appears(page.getByText(text).first());
const tick = (page: Page, { title }: typeof mug) =>
  page
    .locator('li.item', { hasText: title })
    .getByRole('button', { name: /^(Select|Join the queue)/ })
    .click();
const wake = (page: Page) => page.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);
const presses = (): number => requests.filter((one) => /^(POST .*reservations|PUT .*queue-entry)$/.test(one)).length;
const itemsIn = (made: Scene) => made.reservations.map(({ items }) => items);
async function opening(made: Scene, ...pages: Page[]): Promise<void> {
  const { sale, stock } = scene();
  Object.assign(made, { sale, stock });
  await Promise.all(pages.map(wake));
}
/** Waits until the open sale was read twice more. By then, a page that wants to reserve has done so. */
async function settled(): Promise<void> {
  const looks = (): number => requests.filter((one) => one.endsWith('/stock')).length;
  const first = looks();
  await eventually(() => expect(looks()).toBeGreaterThan(first + 2), { timeoutMs: 15_000 });
}
async function logIn(page: Page, place = '.login-offer'): Promise<void> {
  await page.locator(place).getByRole('button', { name: 'Log in' }).click();
  await page.getByLabel('Your name').fill('Ann');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Log out' }).waitFor();
}

describe('a choice from before the opening', () => {
  it('is sent once, and becomes an order, after a reload and with two tabs', async () => {
    const made = before();
    await start(made);
    const first = await open();
    await tick(first, mug);
    await shows(first, promise);
    expect(await layoutErrors(first, 'choice-before')).toEqual([]);
    await first.reload();
    const second = await open();
    await shows(second, promise);
    made.queue!.ahead = 3;
    await opening(made, first, second);
    await appears(first.getByRole('button', { name: 'Join the queue' }).first());
    await shows(first, '1 × Stoneware mug');
    expect(await layoutErrors(first, 'choice-in-line')).toEqual([]);
    made.queue!.ahead = 0;
    await Promise.all([first, second].map((page) => shows(page, reserved)));
    await first.reload();
    await settled();
    expect([presses(), itemsIn(made), await first.locator('.choice').count()]).toEqual([1, [mug.items], 0]);
  });

  it('can be taken back in another tab', async () => {
    const made = before();
    await start(made);
    const first = await open();
    const second = await open();
    await tick(first, mug);
    await button(second, 'Leave the queue').click();
    await button(second, 'Leave the queue').click();
    await first.getByText(promise).waitFor({ state: 'detached' });
    await second.close();
    await opening(made, first);
    await settled();
    expect(itemsIn(made)).toEqual([]);
  });

  it('is reserved for the account that logs in on this page', async () => {
    const made = before({ account: null });
    await start(made);
    const page = await open();
    await tick(page, mug);
    await shows(page, 'Log in to confirm your selection.');
    expect(await layoutErrors(page, 'choice-guest')).toEqual([]);
    await logIn(page, '.choice');
    await opening(made, page);
    await shows(page, reserved);
    expect([presses(), itemsIn(made)]).toEqual([1, [mug.items]]);
  });

  it('is not reserved for an account that logs in in another tab', async () => {
    const made = before({ account: null });
    await start(made);
    const page = await open();
    const other = await open();
    await tick(page, mug);
    await logIn(other);
    await other.close();
    await appears(page.locator('.choice').getByRole('button', { name: 'Join the queue' }));
    await opening(made, page);
    await settled();
    expect(presses()).toBe(0);
  });

  it('is neither shown to the next account nor sent for it', async () => {
    await start(before({ account: 'Bob' }));
    const page = await open();
    await tick(page, mug);
    await shows(page, promise);
    await page.getByRole('button', { name: 'Log out' }).click();
    await Promise.all([page.waitForResponse('**/queue-entry'), logIn(page)]);
    expect([presses(), await page.locator('.choice').count()]).toEqual([1, 0]);
  });

  it('replaces the first item on request if the sale allows only one', async () => {
    const made = before();
    made.sale.limits = { perAccount: 1 };
    await start(made);
    const page = await open();
    for (const item of [mug, lantern]) await tick(page, item);
    await button(page, 'Replace').click();
    await shows(page, '1 × Iron lantern');
    await opening(made, page);
    await shows(page, reserved);
    expect(itemsIn(made)).toEqual([lantern.items]);
  });
});

describe('a choice in an open sale', () => {
  it('waits for a press, names the item that has sold out, and goes on without it', async () => {
    const made = scene();
    await start(made);
    const page = await open();
    for (const item of [mug, lantern]) await tick(page, item);
    made.stock.items[2]!.remaining = 0;
    await shows(page, 'Iron lantern, tall is sold out.');
    expect(await layoutErrors(page, 'choice-sold-out')).toEqual([]);
    await button(page, 'Remove').press('Enter');
    await appears(button(page, 'Reserve'));
    expect(presses()).toBe(0);
    await page.keyboard.press('Enter');
    await shows(page, reserved);
    expect(itemsIn(made)).toEqual([mug.items]);
  });

  it('that meets a line joins the queue, and survives its page', async () => {
    const made = scene();
    const { reserve } = made;
    made.reserve = () => {
      Object.assign(made, inLine(), { reserve });
      return { code: 'RATE_LIMITED', scope: 'sale', counter: 806 };
    };
    await start(made);
    const page = await open();
    await page.getByRole('button', { name: 'Buy Stoneware mug' }).click();
    await shows(page, promise);
    await page.close();
    made.queue!.ahead = 0;
    await shows(await open(), reserved);
    expect(itemsIn(made)).toEqual([mug.items]);
  });
});

describe('a size of a shoe', () => {
  it('that sells out during the wait is named, and another size is reserved at the turn', async () => {
    const made = shoeSale(scenes['waiting']!());
    await start(made);
    const page = await open();
    const request = page.getByRole('button', { name: 'Join the queue: ' });
    await page.getByRole('radio', { name: '40', exact: true }).check();
    await request.click();
    await shows(page, promise);
    const title = await page.locator('.chosen bdi').textContent();
    const { id } = made.sale.items.find((item) => item.title === title)!;
    made.stock.items.find((item) => item.id === id)!.remaining = 0;
    await shows(page, 'Ember, 40 is sold out.');
    await takePicture(page, 'choice-size-sold-out');
    await page.getByRole('button', { name: 'Choose another' }).press('Enter');
    await page.locator('[data-items] :focus').waitFor();
    await page.getByRole('radio', { name: '46', exact: true }).check();
    await page.getByRole('button', { name: 'Change to Ember, 46' }).click();
    await shows(page, `${promise} for Ember, 46`);
    made.queue!.ahead = 0;
    await shows(page, reserved);
    const titles = itemsIn(made)
      .flat()
      .map(({ itemId }) => made.sale.items.find((item) => item.id === itemId)!.title);
    expect(titles).toEqual([expect.stringContaining('46')]);
  });
});

describe('a page stays true', () => {
  it('an invitation code can be entered before the opening, and stays accepted', async () => {
    const made = before({ enterCode: () => ({ saleId: 'S1' }) });
    made.sale.acceptsCodes = true;
    await start(made);
    const page = await open();
    await page.getByLabel('Have an invitation code?').fill('SPRING');
    expect(await layoutErrors(page, 'choice-code')).toEqual([]);
    await page.keyboard.press('Enter');
    await shows(page, 'Invitation code applied.');
    await page.reload();
    await shows(page, 'Invitation code applied.');
  });

  it('the list follows the clock, without a request', async () => {
    const made = scenes['list']!();
    const soon = new Date(Date.now() + 3_000).toISOString();
    made.sales.find(({ id }) => id === 'S3')!.opensAt = soon;
    made.sales.find(({ id }) => id === 'S1')!.closesAt = soon;
    await start(made);
    const page = await open(`${gatewayUrl}/#/`);
    await page.locator('.sales > li.open', { hasText: 'Winter lights' }).waitFor();
    await page.locator('.sales > li.ended', { hasText: 'Kitchen favourites' }).waitFor();
    expect(requests.filter((one) => one !== 'GET /v1/time')).toEqual(['GET /v1/sales']);
  });

  it.each(['#/sale/S1', '#/'])('the event "offline" is in view at the end of %s', async (place) => {
    await start({ ...before(), sales: scenes['list']!().sales });
    const page = await open(`${gatewayUrl}/${place}`);
    await page.locator('li.card, li.item').last().scrollIntoViewIfNeeded();
    await context.setOffline(true);
    const { y, height } = (await page.getByText("You're offline.").boundingBox())!;
    await takePicture(page, 'choice-offline');
    expect([y >= 0, y + height < 844, await page.evaluate('scrollY > 200')]).toEqual([true, true, true]);
  });
});

describe("the element in a shop's page", () => {
  const shopPage = (attributes: string, script = ''): string =>
    `<!doctype html><html lang="en"><title>Shop</title><script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
    <floodgate-sale sale="S1" ${attributes}></floodgate-sale><script>${script}</script>`;
  async function startShop(made: Scene, page: string): Promise<{ token: string | null }> {
    const login: { token: string | null } = { token: null };
    await start(made, page);
    await context.route(`${shopUrl}/token`, (route) => route.fulfill({ status: login.token ? 200 : 401, json: login }));
    return login;
  }

  it("leads to the shop's login, and the press continues after it", async () => {
    const made = scene();
    const login = await startShop(made, shopPage('token-url="/token" login-url="/login?next={return}"'));
    await context.route(`${shopUrl}/login?*`, (route) => route.fulfill({ contentType: 'text/html', body: 'Login' }));
    const page = await open(shopUrl);
    await button(page, 'Log in').waitFor();
    await takePicture(page, 'choice-shop-login');
    await page.getByRole('button', { name: 'Buy Stoneware mug' }).click();
    await page.waitForURL(`${shopUrl}/login?next=${encodeURIComponent(`${shopUrl}/`)}`);
    login.token = tokenOf('Ann');
    await page.goto(shopUrl);
    await shows(page, reserved);
    expect(itemsIn(made)).toEqual([mug.items]);
  });

  it("uses a token that the page set before the element's script ran", async () => {
    const script = `document.querySelector('floodgate-sale').token = () => '${tokenOf('Ann')}'`;
    const made = scene();
    await startShop(made, shopPage('', script));
    const page = await open(shopUrl);
    await page.getByRole('button', { name: 'Buy Stoneware mug' }).click();
    await shows(page, reserved);
    expect(itemsIn(made)).toEqual([mug.items]);
  });

  it('sends the events of an order from the queue once, also after a reload', async () => {
    const made = before();
    const script = `steps = []; for (const step of ['reserved', 'ordered']) addEventListener('floodgate-' + step, () => steps.push(step))`;
    (await startShop(made, shopPage('token-url="/token"', script))).token = tokenOf('Ann');
    const page = await open(shopUrl);
    await tick(page, mug);
    await button(page, 'Leave the queue').click({ trial: true });
    await page.goto('about:blank');
    await opening(made);
    await page.goto(shopUrl);
    await settled();
    expect(await page.evaluate('steps')).toEqual(['reserved', 'ordered']);
  });

  it("lets the page open its own login, or else asks the buyer to use the shop's", async () => {
    const script = `addEventListener('floodgate-login', (event) => { event.preventDefault(); document.title = 'Login'; }, { once: true })`;
    await startShop(scene(), shopPage('token-url="/token"', script));
    const page = await open(shopUrl);
    await button(page, 'Log in').click();
    expect(await page.title()).toBe('Login');
    await button(page, 'Log in').click();
    await shows(page, 'Log in to this shop, then come back to this page.');
  });

  it('tells developers which origin CORS_ORIGINS lacks', async () => {
    await start(scene(), shopPage(''));
    // Every origin may read the sale itself.
    await context.route(/\/v1\/(?!sales\/\w+\/(?:description|stock))/, (route) =>
      route.fulfill({ headers: { 'access-control-allow-origin': 'https://other.example' }, json: {} }),
    );
    const page = await open(shopUrl);
    const advice = `Add ${shopUrl} to the gateway's CORS_ORIGINS.`;
    await page.waitForEvent('console', (message) => message.text().endsWith(advice));
    expect(await page.getByRole('alert').textContent()).toContain(advice);
    await takePicture(page, 'choice-cors');
  });
});
