import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { isSeen } from '../../support/browser/browser.js';
import { buttonOf, shows } from '../../support/browser/storefront.js';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { fake, shopUrl, tokenOf } from './fake.js';
import { manyProducts, threeProducts } from './product-scenes.js';
import { fakeRaffle, raffleScene } from './raffle-scenes.js';
import { scene, scenes, type Scene } from './scenes.js';

const viewport = { width: 390, height: 664 };
const phone = { ...looks[0], viewport };
const shopPage = `<!doctype html><html lang="en"><title>Shop</title><meta name="viewport" content="width=device-width">
  <script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
  <main><floodgate-sale sale="S1" product="S1-Ocean-43"></floodgate-sale></main>
  <script>opened = []; addEventListener('floodgate-browsed', ({ detail }) => opened.push(detail.product))</script>`;

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

const open = (made: Scene, place = '/#/sale/S1', look: Look = phone): Promise<Page> =>
  tabs.open(fake(made, shopPage), place, look);
const link = (page: Page, name: string): Locator => page.getByRole('link', { name });
const isOn = (page: Page, product: string): Promise<void> =>
  page.locator('.product-page h2', { hasText: product }).waitFor();
const expectSeen = (...parts: Locator[]): Promise<void> =>
  eventually(async () => expect(await Promise.all(parts.map(isSeen))).not.toContain(false));

async function choose(page: Page, product: string, size: string, button: string | RegExp): Promise<void> {
  await link(page, product).click();
  await isOn(page, product);
  await page.getByRole('radio', { name: size, exact: true }).check();
  await buttonOf(page, button).click();
}

describe('a sale with several products', () => {
  it('opens on large photos, and each leads to a page with its own link', async () => {
    const page = await open(threeProducts(scenes['before']!()));
    const photos = page.locator('.photo img');
    await photos.first().waitFor();
    const widths = await photos.evaluateAll((all) => all.map((one: any) => one.width));
    expect(widths.map((width) => Math.round((2 * width) / viewport.width))).toEqual([2, 1, 1]);
    expect(await layoutErrors(page, 'several-overview')).toEqual([]);
    await page.setViewportSize(viewport);
    await photos.nth(1).click({ force: true });
    await isOn(page, 'Runner Ocean');
    expect(page.url()).toBe(`${gatewayUrl}/#/sale/S1?product=S1-Ocean-40`);
    await expectSeen(link(page, 'All items'), page.locator('.main'));
    await page.reload();
    await buttonOf(page, 'Picture 3').waitFor();
    expect(await layoutErrors(page, 'several-product')).toEqual([]);
    await page.goBack();
    await link(page, 'Runner Ocean').and(page.locator(':focus')).waitFor();
  });

  it('shows the overview for a link to a product that it no longer has', async () => {
    const page = await open(threeProducts(), '/#/sale/S1?product=S1-gone');
    await eventually(async () => expect(await page.locator('.grid > li').count()).toBe(3));
  });

  it('joins the queue for two products, and keeps the status and the items in view on every page', async () => {
    const made = threeProducts(scenes['before']!());
    const page = await open(made);
    const status = [page.getByText("You're in the queue"), page.getByText('You can close this page')];
    await choose(page, 'Runner Ocean', '42', 'Join the queue');
    await expectSeen(...status, page.getByText('1 × Runner Ocean (42)'));
    await choose(page, 'Runner Ember', '41', 'Join the queue');
    const items = ['Ocean (42)', 'Ember (41)'].map((name) => page.getByText(`1 × Runner ${name}`));
    await expectSeen(...status, ...items);
    await link(page, 'All items').click();
    for (const y of [0, 400]) {
      await page.evaluate(`scrollTo(0, ${y})`);
      await expectSeen(...status, ...items);
    }
    expect(await page.locator('.picked').allTextContents()).toEqual(['Size 41', 'Size 42']);
    expect(made.queue!.request!.items.map(({ itemId }) => itemId)).toEqual(['S1-Ocean-42', 'S1-Ember-41']);
    expect(await layoutErrors(page, 'several-joined')).toEqual([]);
  });

  it('orders a size from its page together with an item from the grid in a first-come sale', async () => {
    const made = threeProducts();
    made.sale.firstCome = true;
    const page = await open(made);
    await buttonOf(page, 'Select Polka dot shopper').click();
    await choose(page, 'Runner Ember', '41', 'Select Runner Ember');
    await buttonOf(page, 'Reserve all').click();
    await shows(page, 'You got it!');
    expect(made.reservations.map(({ items }) => items.map(({ itemId }) => itemId))).toEqual([
      ['S1-bag', 'S1-Ember-41'],
    ]);
  });

  it('has one main action once something is selected, and a cart that leaves the screen to the product', async () => {
    const made = scene();
    made.sale.firstCome = true;
    const page = await open(made);
    for (const item of ['Stoneware mug', 'Iron lantern', 'Copper candle'])
      await buttonOf(page, `Select ${item}`).click();
    const actions = (): Promise<string[]> => page.locator('.primary:visible').allInnerTexts();
    expect(await actions()).toEqual(['Reserve all']);
    await link(page, 'Wall clock').click();
    await isOn(page, 'Wall clock');
    expect(await actions()).toEqual(['Reserve all']);
    await expectSeen(...(await page.locator('.chosen li').all()), page.locator('.main'));
    expect((await page.locator('.dock').boundingBox())!.height).toBeLessThan(viewport.height / 4);
    expect(await layoutErrors(page, 'several-one-action')).toEqual([]);
  });

  it("enters a raffle on a product's page, and marks that product in the grid", async () => {
    const made = threeProducts(raffleScene('OPEN', null));
    const page = await tabs.open(fakeRaffle(made), '/#/sale/S1', phone);
    await choose(page, 'Runner Ocean', '42', 'Enter raffle');
    await expectSeen(page.getByText("You're in the raffle"), page.getByText("You don't need to keep this page open"));
    await page.goBack();
    await page.locator('li.item', { hasText: 'Runner Ocean' }).getByText('Size 42').waitFor();
    expect(await layoutErrors(page, 'several-raffle')).toEqual([]);
  });

  it('keeps the search of a compact list during a visit to a product', async () => {
    const page = await open(manyProducts(scene(), 300));
    await page.getByRole('searchbox').fill('runner');
    await link(page, 'Runner One').click();
    await isOn(page, 'Runner One');
    await link(page, 'All items').click();
    await eventually(async () => expect(await page.locator('.items h2').allTextContents()).toEqual(['Runner One']));
  });

  it("leaves the URL and the history of a shop's page alone, and tells the page which product is open", async () => {
    const page = await open(threeProducts(), '/blank');
    await page.goto(shopUrl);
    await page.locator('floodgate-sale').evaluate((element, token) => (element.token = () => token), tokenOf('Ann'));
    const entries = await page.evaluate('history.length');
    await isOn(page, 'Runner Ocean');
    await buttonOf(page, 'All items').click();
    await page.locator('.photo').first().click({ force: true });
    await isOn(page, 'Runner Ember');
    expect(await page.evaluate('[location.href, history.length, opened]')).toEqual([
      `${shopUrl}/`,
      entries,
      [null, 'S1-Ember-40'],
    ]);
    expect(await layoutErrors(page, 'several-embedded')).toEqual([]);
  });
});

it('a Chinese page has the discount, the stock and the countdown of a Chinese flash sale', async () => {
  const made = scene();
  const [star] = made.sale.items;
  Object.assign(star!, { price: { amount: 19_900, currency: 'GBP' }, listPrice: { amount: 69_900, currency: 'GBP' } });
  made.stock.items[0]!.remaining = 28;
  const page = await open(made, '/#/sale/S1', looks[2]);
  const tile = page.locator('li.item').first();
  expect(await tile.locator('.item-text').innerText()).toMatch(/2\.9折\s+原价 £699\.00\s+已抢 65%$/);
  expect(await tile.locator('.bar span').getAttribute('style')).toBe('width: 65%;');
  await eventually(async () =>
    expect(await page.locator('.countdown-tiles').textContent()).toMatch(/^00小时\d\d分\d\d秒$/),
  );
  expect(await layoutErrors(page, 'several-chinese')).toEqual([]);
  await tile.locator('.main').click();
  await page.locator('.pay-by b', { hasText: /^8分\d\d秒$/ }).waitFor();
});
