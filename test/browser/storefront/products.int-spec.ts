import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { accessibilityErrors } from '../../support/browser/browser.js';
import { eventually } from '../../support/eventually.js';
import { withPicturesOnFailure } from '../../support/browser/picture.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { fake, shopUrl } from './fake.js';
import { manyProducts, productScenes, shoeSale } from './product-scenes.js';
import { reservation, scene, scenes, withList, type Scene } from './scenes.js';

const screens = [
  { width: 390, height: 844 },
  { width: 1280, height: 800 },
];

/** A black picture of this size, for an address such as `/sized/300x60.svg`. */
const sized = (width: string, height: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"><rect width="100%" height="100%"/></svg>`;

const embedding = `<!doctype html><html lang="en"><title>Shop</title>
<script type="module" src="${gatewayUrl}/floodgate-sale.js"></script><floodgate-sale sale="S1"></floodgate-sale>`;

describe('products in the storefront', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  async function open(made: Scene, look: Look = looks[0], place = '#/sale/S1'): Promise<Page> {
    const gateway = fake(made, embedding);
    const respond: typeof gateway.answer = (route) => {
      const [, width, height] = /\/sized\/(\d+)x(\d+)/.exec(route.request().url()) ?? [];
      if (!width || !height) return gateway.answer(route);
      return route.fulfill({ contentType: 'image/svg+xml', body: sized(width, height) });
    };
    const page = await tabs.open({ ...gateway, answer: respond }, `/${place}`, look);
    await page.locator('main h2').first().waitFor();
    return page;
  }
  const button = (page: Page, name: string) => page.getByRole('button', { name });
  const radio = (page: Page, name: string) => page.getByRole('radio', { name, exact: true });
  const styleOf = (of: Locator, property: string): Promise<string> =>
    of.evaluate((element, name) => (globalThis as any).getComputedStyle(element).getPropertyValue(name), property);
  const sourcesOf = (images: Locator) => images.evaluateAll((all) => all.map((one) => one.getAttribute('src')));
  const reserved = (made: Scene) => made.reservations.flatMap(({ items }) => items);

  /** Gives the shoe a limit of one pair. */
  function onePair(made: Scene): Scene {
    for (const item of made.sale.items) if (item.product) item.productLimit = 1;
    return made;
  }

  it('state the limit of a product, and offer no other size to a buyer who has a pair', async () => {
    const made = onePair(shoeSale());
    made.sale.onePerHousehold = true;
    made.reservations.push(reservation('PAID', { items: [{ itemId: 'S1-Ocean-44', quantity: 1 }] }));
    const page = await open(made);
    await page.getByText("You've reached the limit of 1 per account.").waitFor();
    expect(await page.locator('.facts').textContent()).toContain('Limit 1 per account · One order per household');
    expect(await button(page, 'Limit reached').getAttribute('aria-disabled')).toBe('true');
  });

  it('replace a selected size on request if the limit of the product allows only one', async () => {
    const made = onePair(manyProducts(scene(), 60));
    const page = await open(made);
    const shoe = page.locator('.item', { hasText: 'Runner One' });
    await shoe.getByText('Limit 1 per account').waitFor();
    await page.locator('.item .choose').first().click();
    for (const size of ['40', '41']) {
      await radio(page, size).check();
      await shoe.locator('.choose').click();
    }
    await shoe.getByRole('button', { name: 'Replace' }).click();
    await page.locator('.choice .primary').click();
    await eventually(() => expect(reserved(made).map(({ itemId }) => itemId)).toEqual(['S1-1', 'S1-Ember-41']));
  });

  it.each(Object.keys(productScenes).map((name, index) => [name, looks[(index + (index >> 2)) % 4]!] as const))(
    'fit a phone and a desktop with the first button above the fold, and axe finds nothing: %s',
    (name, look) =>
      withPicturesOnFailure(name, tabs.pages, async () => {
        const page = await open(productScenes[name]!(), look);
        for (const screen of name.endsWith('ended') ? [] : screens) {
          await page.setViewportSize(screen);
          const { y, height } = (await page.locator('.main').first().boundingBox())!;
          expect(y + height).toBeLessThanOrEqual(screen.height);
        }
        expect(await layoutErrors(page, name)).toEqual([]);
      }),
  );

  it('a buyer picks colour and size by keyboard, and the pictures follow the colour', async () => {
    const made = shoeSale();
    const page = await open(made);
    expect(await page.locator('.buy button').count()).toBe(1);
    expect(await sourcesOf(page.locator('.swatches img'))).toEqual(
      ['ember', 'ocean'].map((colour) => `${gatewayUrl}/pictures/shoe-${colour}-side.svg`),
    );
    await radio(page, 'Ember').focus();
    for (const key of ['ArrowRight', 'Tab', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'Tab', 'ArrowDown', 'Tab'])
      await page.keyboard.press(key);
    // The third picture loads when the buyer moves the row.
    expect(await sourcesOf(page.locator('.stage img'))).toEqual(
      ['side', 'top'].map((side) => `${gatewayUrl}/pictures/shoe-ocean-${side}.svg`),
    );
    await page.keyboard.press('Enter');
    await eventually(() => expect(reserved(made)).toEqual([{ itemId: 'S1-Ocean-42', quantity: 2 }]));
  });

  it('sold-out sizes and combinations that do not exist stay visible, say so, and cannot be bought; their colour is not marked', async () => {
    const page = await open(shoeSale());
    const main = page.locator('.main');
    const says = async () => [await main.textContent(), await main.getAttribute('aria-disabled')];
    await radio(page, '44, Sold out').check();
    await page.getByText('Ember, 44 is sold out.').waitFor();
    expect(await says()).toEqual(['Join the waitlist', 'false']);
    expect(await page.locator('.swatches .out').count()).toBe(0);
    await radio(page, '46').check();
    await radio(page, 'Ocean').check();
    expect(await radio(page, '46, Unavailable').isChecked()).toBe(true);
    expect(await says()).toEqual(['Unavailable', 'true']);
    expect((await sourcesOf(page.locator('.stage img')))[0]).toContain('ocean');
    await radio(page, '44').check();
    expect(await says()).toEqual(['Buy', 'false']);
  });

  it('a sold-out size can be picked for the waitlist', async () => {
    const made = shoeSale(withList());
    const page = await open(made);
    await radio(page, '44, Sold out').check();
    await button(page, 'Join the waitlist').click();
    await eventually(() => expect(made.queue?.request?.items).toEqual([{ itemId: 'S1-Ember-44', quantity: 1 }]));
  });

  it('the shown size does not change when it sells out, and a picked one survives a reload', async () => {
    const made = shoeSale();
    const page = await open(made);
    await radio(page, '40').check();
    made.stock.items.find(({ id }) => id === 'S1-Ember-40')!.remaining = 0;
    await page.evaluate(() => (globalThis as any).document.dispatchEvent(new Event('visibilitychange')));
    expect(await radio(page, '40, Sold out').isChecked()).toBe(true);
    await radio(page, '45').check();
    await page.reload();
    await button(page, 'Buy Runner One (Ember, 45)').waitFor();
  });

  it('the gallery moves by a swipe and by keyboard, and enlarges the current picture', async () => {
    const page = await open(shoeSale());
    const current = (name: string) =>
      eventually(async () =>
        expect(await page.locator('.thumbnails [aria-current=true]').getAttribute('aria-label')).toBe(name),
      );
    await page.locator('.stage').hover();
    await page.locator('.stage .pictures').evaluate((row) => {
      row.addEventListener('scrollend', () => row.setAttribute('data-has-snapped', ''));
    });
    await page.mouse.wheel(280, 0);
    // The dot changes halfway. Until the row has snapped, the browser continues the swipe.
    await page.locator('[data-has-snapped]').waitFor();
    await current('Picture 2');
    await button(page, 'Picture 3').press('Enter');
    await current('Picture 3');
    const enlarge = button(page, 'Enlarge picture');
    await enlarge.press('Enter');
    const shown = (at: number) =>
      eventually(async () =>
        expect(await page.locator('dialog img').nth(at).boundingBox()).toMatchObject({ x: 0, width: 390 }),
      );
    await shown(2);
    await button(page, 'Previous picture').press('Enter');
    await shown(1);
    expect(await accessibilityErrors(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await page.locator('dialog').waitFor({ state: 'detached' });
    expect(await enlarge.evaluate((element) => element.matches(':focus'))).toBe(true);
  });

  it.each([
    ['a product page', () => scene({ itemCount: 1 }), '#/sale/S1'],
    ['cards and a reservation', scenes['reserved']!, '#/sale/S1'],
    ['the list of sales', scenes['list']!, '#/'],
  ])('wide and tall pictures are shown whole: %s', async (_, make, place) => {
    const made = make();
    for (const [at, one] of [...made.sale.items, ...made.sales].entries())
      one.imageUrl = at % 2 ? '/sized/900x400.svg' : '/sized/400x900.svg';
    const page = await open(made, looks[0], place);
    for (const screen of screens) {
      await page.setViewportSize(screen);
      const images = await page.locator('main img[src*=sized]').all();
      expect(images.length).toBeGreaterThan(0);
      for (const image of images) {
        // One call measures both, because the page may still be adapting to the new screen.
        const [own, frame] = await image.evaluate((element: any) =>
          [element, element.parentElement].map((one) => ({ width: one.offsetWidth, height: one.offsetHeight })),
        );
        expect(await styleOf(image, 'object-fit')).toBe('contain');
        expect([own!.width <= frame!.width, own!.height <= frame!.height]).toEqual([true, true]);
      }
    }
  });

  it('a product has one card among thousands of items, and the search finds it by a variant', async () => {
    const page = await open(manyProducts(scene(), 3_000));
    expect(await page.locator('li.item').count()).toBe(48);
    await page.getByText('3000 items').waitFor();
    await page.getByRole('searchbox').fill('ocean 43');
    await eventually(async () => expect(await page.locator('li.item h2').allTextContents()).toEqual(['Runner One']));
    expect(await page.getByRole('radio').count()).toBe(10);
  });

  it('a tile has the discount, a bar whose colour follows the stock, and words on its controls', async () => {
    const page = await open(scene());
    const cards = page.locator('li.item');
    expect(await cards.locator('.discount').allTextContents()).toEqual(['−52%', '−24%', '−20%', '−25%']);
    const colours = await Promise.all([0, 1, 2].map((at) => styleOf(cards.nth(at).locator('.bar'), 'color')));
    expect(new Set(colours).size).toBe(3);
    const controls = cards.first().locator('.buy button');
    expect(await controls.allTextContents()).toEqual(['Select', 'Buy']);
    expect(Number.parseFloat(await styleOf(page.locator('.tile').first(), 'font-size'))).toBeGreaterThanOrEqual(16);
  });

  it('the last unit has a short bar, the clock has no wrong plural, and addresses in a description are links', async () => {
    const made = scene({ itemCount: 1, endsIn: 25.5 * 60 });
    made.sale.description =
      'See https://hearth.example/care?a=1. Or (http://hearth.example/b), not javascript:alert(1) <b>';
    made.sale.items[0]!.quota = 2;
    made.stock.items[0]!.remaining = 1;
    const page = await open(made);
    expect(await page.locator('.stock .bar span').getAttribute('style')).toBe('width: 5%;');
    await eventually(async () =>
      expect(await page.locator('.countdown-tiles').textContent()).toMatch(/^1 day 01:\d\d:\d\d$/),
    );
    expect(await page.locator('.linked').textContent()).toBe(made.sale.description);
    const links = await page.locator('.linked a').evaluateAll((all) => all.map((one) => one.getAttribute('href')));
    expect(links).toEqual(['https://hearth.example/care?a=1', 'http://hearth.example/b']);
  });

  it.each([
    ['a name replaces the name', { logoUrl: '/sized/300x60.svg' }, false, 'rgb(255, 255, 255)'],
    ['a sign stands beside the name', { logoUrl: '/sized/60x60.svg' }, true, 'rgb(255, 255, 255)'],
    [
      "on the shop's own background",
      { logoUrl: '/sized/300x60.svg', backgroundColor: '#111111' },
      false,
      'rgba(0, 0, 0, 0)',
    ],
  ])('a logo is visible in dark mode: %s', async (_, shop, isNameShown, background) => {
    const made = scene();
    made.sale.shop = { name: 'Nordlauf', ...shop };
    const page = await open(made, looks[3]);
    const brand = page.getByRole('link', { name: 'Nordlauf' });
    await eventually(async () => {
      expect(await brand.locator('img').evaluate((image: any) => image.naturalWidth)).toBeGreaterThan(0);
      expect((await brand.locator('span').boundingBox())!.width > 1).toBe(isNameShown);
    });
    expect(await styleOf(brand.locator('img'), 'background-color')).toBe(background);
  });

  it("a shop's own page gets the same product page", async () => {
    const page = await open(shoeSale());
    await page.goto(shopUrl);
    await radio(page, 'Ocean').check();
    await radio(page, '40').check();
    await button(page, 'Buy Runner One (Ocean, 40)').waitFor();
    await button(page, 'Enlarge picture').click();
    await eventually(async () => expect((await page.locator('dialog img').first().boundingBox())?.width).toBe(390));
    await page.goto(gatewayUrl);
  });
});
