import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page, Request } from 'playwright-core';
import { takePicture } from '../../support/browser/picture.js';
import { buttonOf, shows } from '../../support/browser/storefront.js';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, german, layoutErrors, looks, SceneTabs, type FakeGateway, type Look } from '../scene-tabs.js';
import { fake, shopUrl, tokenOf } from './fake.js';
import { realShop } from './real-shop.js';
import { scene, type Scene } from './scenes.js';

function firstCome(made: Scene): Scene {
  made.sale.firstCome = true;
  delete made.stock.drawAt;
  return made;
}

const [english] = looks;
const before = { state: 'ARMED', opensIn: 5 } as const;
const shoes = (...args: Parameters<typeof scene>): Scene => firstCome(realShop(scene(...args)));

/** The unpaid orders of this sale expire only after it has closed. */
function dueAfterClose(made: Scene): Scene {
  for (const item of made.stock.items) item.dueAfterClose = true;
  return made;
}

/** A gateway that answers some requests with a 503. */
function failing(gateway: FakeGateway, code: string, fails: (request: Request) => boolean): FakeGateway {
  const json = { type: `urn:floodgate:problem:${code}`, code, retryAfterMs: 500 };
  const refusal = { status: 503, headers: { 'access-control-allow-origin': '*' }, json };
  return { ...gateway, answer: (route) => (fails(route.request()) ? route.fulfill(refusal) : gateway.answer(route)) };
}

describe('the page of a first-come sale', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  const open = (made: Scene, look: Look = looks[0]): Promise<Page> => tabs.open(fake(made), '/#/sale/S1', look);
  const pick = (page: Page, size: string): Promise<void> => page.getByRole('radio', { name: size }).check();
  const wake = (page: Page): Promise<unknown> => page.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);

  async function faultsOf(page: Page, name: string): Promise<string[]> {
    const aboutQueue = (await page.locator('.sale').innerText()).match(
      /queue|waitlist|Warte(schlange|liste)|排队|候补/gi,
    );
    return [...(aboutQueue ?? []), ...(await layoutErrors(page, `first-come-${name}`))];
  }

  it.each<[string, () => Scene, string, Look]>([
    ['before', () => shoes(before), 'Not open yet', english],
    ['guest', () => shoes(before, { account: null }), 'Log in now to be ready', english],
    ['paused', () => shoes({ state: 'PAUSED' }), 'The sale will resume soon', english],
    ['unpaid', () => shoes({ isEmpty: true, unpaid: 2 }), "aren't paid for within 10 minutes go back on sale", english],
    ['unpaid-de', () => shoes({ isEmpty: true, unpaid: 2 }), 'binnen 10 Minuten', german],
    ['unpaid-zh', () => shoes({ isEmpty: true, unpaid: 2 }), '内未付款的商品将重新开售', looks[2]],
    ['gone', () => shoes({ isEmpty: true }), 'only be back after a cancellation or a restock', english],
    ['wave', () => firstCome(scene({ isEmpty: true, moreIn: 25 })), 'Next release:', english],
    ['arriving', () => firstCome(scene({ isEmpty: true, moreIn: -1 })), 'More are on their way', english],
    ['arriving-de', () => firstCome(scene({ isEmpty: true, moreIn: -1 })), 'Nachschub ist unterwegs', german],
    ['arriving-zh', () => firstCome(scene({ isEmpty: true, moreIn: -1 })), '正在补货，马上开抢', looks[2]],
  ])('says where the buyer stands, without a queue: %s', async (name, made, text, look) => {
    const page = await open(made(), look);
    await shows(page, text);
    expect(await faultsOf(page, name)).toEqual([]);
  });

  it('shows a pulled product as unavailable, and promises no more units', async () => {
    const made = firstCome(scene({ isEmpty: true }));
    for (const item of [...made.sale.items, ...made.stock.items]) Object.assign(item, { pulled: true });
    const page = await open(made);
    await shows(page, 'Unavailable');
    expect(await page.locator('.sale').innerText()).not.toMatch(/Not open yet|be back|back on sale/);
  });

  it('promises no unpaid units that can only expire after the close', async () => {
    const page = await open(dueAfterClose(shoes({ isEmpty: true, unpaid: 2 })));
    await shows(page, 'only be back after a cancellation or a restock');
    expect(await page.locator('.sale').innerText()).not.toMatch(/come back|back on sale|for now|Pay within/);
    expect(await faultsOf(page, 'due-after-close')).toEqual([]);
  });

  it('says that the shop is busy, not that the buyer is offline, when a request times out', async () => {
    const gateway = fake(shoes());
    let isSlow = false;
    const answer: FakeGateway['answer'] = async (route) =>
      isSlow && route.request().url().endsWith('/stock') ? undefined : gateway.answer(route);
    const page = await tabs.open({ ...gateway, answer }, '/#/sale/S1', english);
    await pick(page, '42');
    isSlow = true;
    // The client waits ten seconds for a response.
    await page.evaluate('{ const set = setTimeout; setTimeout = (run, ms) => set(run, ms === 10000 ? 300 : ms) }');
    await wake(page);
    await shows(page, 'The shop is busy');
    expect(await faultsOf(page, 'busy')).toEqual([]);
  });

  it('offers other sizes instead of a waitlist', async () => {
    const page = await open(shoes());
    await pick(page, '45');
    await shows(page, /only be back after a cancellation or a restock\. \d other sizes are available/);
    await buttonOf(page, 'Choose another size').waitFor();
    expect(await faultsOf(page, 'size-gone')).toEqual([]);
  });

  it('lets the buyer fill a cart beforehand, and orders it only on a tap after the opening', async () => {
    const made = firstCome(scene(before));
    const page = await open(made);
    for (const item of ['Stoneware mug', 'Iron lantern']) await buttonOf(page, `Select ${item}`).click();
    const button = page.locator('.choice .primary');
    await eventually(async () => expect(await button.innerText()).toBe('Not open yet'));
    await button.click({ force: true });
    expect(await faultsOf(page, 'cart')).toEqual([]);
    const { sale, stock } = firstCome(scene());
    Object.assign(made, { sale, stock });
    await wake(page);
    await buttonOf(page, 'Reserve all').waitFor();
    expect(made.reservations).toEqual([]);
    await button.click();
    await shows(page, 'You got it!');
    expect(made.reservations.map(({ items }) => items.length)).toEqual([2]);
  });

  it('says that the unit is held while its order cannot be read, and then shows the order', async () => {
    const made = shoes();
    let isDown = true;
    const isRead = (request: Request): boolean => /\/v1\/(reservations|orders)\//.test(request.url());
    const gateway = failing(fake(made), 'UNAVAILABLE', (request) => isDown && isRead(request));
    const page = await tabs.open(gateway, '/#/sale/S1', looks[0]);
    await pick(page, '42');
    await page.locator('.main').click();
    await shows(page, 'Your items are held for you');
    expect(await page.getByText('try again').count()).toBe(0);
    expect(await faultsOf(page, 'held')).toEqual([]);
    isDown = false;
    await wake(page);
    await shows(page, 'You got it!');
  });

  it('retries by itself under overload, and says so, also when it is embedded', async () => {
    const made = shoes();
    const shopPage = `<!doctype html><html lang="en"><title>Shop</title><meta name="viewport" content="width=device-width">
      <script type="module" src="${gatewayUrl}/floodgate-sale.js"></script><main><floodgate-sale sale="S1"></floodgate-sale></main>`;
    let isOverloaded = true;
    const isTap = (request: Request): boolean => request.method() === 'POST' && request.url().includes('/reservations');
    const gateway = failing(fake(made, shopPage), 'OVERLOADED', (request) => isOverloaded && isTap(request));
    const page = await tabs.open(gateway, '/blank', looks[0]);
    await page.goto(shopUrl);
    await page
      .locator('floodgate-sale')
      .evaluate((element, token) => void Object.assign(element, { token: () => token }), tokenOf('Ann'));
    await pick(page, '42');
    await page.locator('.main').click();
    await shows(page, 'Trying again…');
    await takePicture(page, 'first-come-retrying');
    isOverloaded = false;
    await shows(page, 'You got it!');
    expect(made.reservations).toHaveLength(1);
  });
});
