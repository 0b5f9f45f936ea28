import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { oddRecipient, reservation, scene, scenes, withRecipient, type Scene } from './scenes.js';
import { fake } from './fake.js';

describe('the pages of the storefront', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  async function open(made: Scene, look: Look = looks[0], place = '#/sale/S1'): Promise<Page> {
    const page = await tabs.open(fake(made), `/${place}`, look);
    await page.locator('main h1').waitFor();
    return page;
  }
  const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
  /** Makes the page read everything again at once, as if the buyer came back to its tab. */
  const wake = (page: Page) =>
    page.evaluate(() => (globalThis as any).document.dispatchEvent(new Event('visibilitychange')));

  it('the button keeps the focus when the sale opens', async () => {
    const made = scenes['before']!();
    const page = await open(made);
    await button(page, 'Join the queue').first().focus();
    const { sale, stock } = scene();
    Object.assign(made, { sale, stock });
    await wake(page);
    await button(page, 'Buy Stoneware mug').waitFor();
    await page.keyboard.press('Enter');
    await page.getByText('You got it!').waitFor();
    expect(made.reservations.map(({ items }) => items)).toEqual([[{ itemId: 'S1-1', quantity: 1 }]]);
  });

  it('the address of an activity leads to its open session, from which buyers go to the others by keyboard', async () => {
    const page = await open(scenes['session']!(), looks[0], '#/activity/A1');
    expect(page.url()).toBe(`${gatewayUrl}/#/sale/S1`);
    const sessions = page.getByRole('navigation', { name: 'Lights every hour' });
    const states = ['Ended', 'Open now', 'Coming soon', 'Coming soon'];
    await eventually(async () => expect(await sessions.locator('.chip').allTextContents()).toEqual(states));
    const current = sessions.locator('[aria-current]');
    expect(await current.getAttribute('href')).toBe('#/sale/S1');
    await current.focus();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.waitForURL('**/#/sale/S2');
    await eventually(async () => expect(await current.getAttribute('href')).toBe('#/sale/S2'));
  });

  it('a link leads to the top of its page, with the header of the shop, and the page gets the focus', async () => {
    const page = await open(scenes['list']!(), looks[0], '#/');
    await page.locator('.sales a').first().waitFor();
    await page.evaluate('scrollTo(0, 200)');
    await page.locator('.sales a[href="#/sale/S1"]').dispatchEvent('click');
    await page.locator('main:focus floodgate-sale h1').waitFor();
    expect(await page.evaluate('scrollY')).toBe(0);
  });

  it('the list has only the current session of an activity', async () => {
    const made = scenes['session']!();
    for (const [state, shown] of [
      ['OPEN', 'S1'],
      ['ENDED', 'S2'],
    ] as const) {
      made.sales[1]!.state = state;
      const page = await open(made, looks[0], '#/');
      const links = page.locator('.sales a');
      await links.first().waitFor();
      const places = await links.evaluateAll((all) => all.map((link) => link.getAttribute('href')));
      expect(places).toEqual([`#/sale/${shown}`]);
    }
  });

  it('a press without a login continues after the login', async () => {
    const made = scene({}, { account: null });
    const page = await open(made);
    await button(page, 'Buy Stoneware mug').click();
    await page.getByRole('dialog').getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await page.getByText('You got it!').waitFor();
    expect(made.reservations.map(({ items }) => items)).toEqual([[{ itemId: 'S1-2', quantity: 1 }]]);
  });

  it('several items are reserved with one press, and paid together', async () => {
    const made = scene();
    const page = await open(made);
    await page.getByRole('link', { name: 'Stoneware mug' }).click();
    await page.locator('.product-page').getByLabel('Quantity of Stoneware mug').selectOption('2');
    await button(page, 'Select Stoneware mug').click();
    await page.goBack();
    await button(page, 'Select Iron lantern').click();
    await eventually(async () =>
      expect(await page.locator('.chosen span').allTextContents()).toEqual([
        '2 × Stoneware mug, forest',
        '1 × Iron lantern, tall',
      ]),
    );
    await button(page, 'Reserve all').click();
    await page.locator('.reservation').getByRole('button', { name: 'Pay £' }).waitFor();
    expect(made.reservations.map(({ items }) => items)).toEqual([
      [
        { itemId: 'S1-2', quantity: 2 },
        { itemId: 'S1-3', quantity: 1 },
      ],
    ]);
  });

  it('an order with several items says to which each code belongs', async () => {
    const page = await open(scenes['orders']!(), looks[0], '#/orders');
    await button(page, 'Show codes').click();
    const codes = page.locator('.codes');
    await codes.waitFor();
    const texts = ['Your codes', 'Adult', 'KJ3-0012', 'Child', 'PQ7-0044', 'PQ7-0045'];
    expect(await codes.locator('h3, p, code').allTextContents()).toEqual(texts);
  });

  it('what a buyer has reserved comes before the place of a further request', async () => {
    const page = await open(scenes['reserved-in-line']!());
    const topOf = async (text: string): Promise<number> => (await page.getByText(text).first().boundingBox())!.y;
    await page.getByRole('button', { name: 'Join the queue: Wall clock' }).click();
    await page.getByText('Play a sound').waitFor();
    expect(await topOf('You got it!')).toBeLessThan(await topOf('Play a sound'));
  });

  it('a buyer who is not logged in can do so after the end, to pay what is reserved', async () => {
    const page = await open(scenes['ended-logged-out']!());
    await page.getByText('Already ordered? Log in to see your order.').waitFor();
    expect(await page.getByText('still pay').count()).toBe(0);
  });

  it('items are found without accents, with words in any order, and by number; only a higher list price is struck out; a price of 0 is "Free"', async () => {
    const made = scene();
    const [star, mug] = made.sale.items;
    for (let copy = 0; copy < 12; copy++) {
      made.sale.items.push({ ...star!, id: `S1-c${copy}`, listPrice: star!.price });
      made.stock.items.push({ ...made.stock.items[0]!, id: `S1-c${copy}` });
    }
    Object.assign(mug!, {
      title: 'Crème mug, blue'.normalize('NFD'),
      skuId: 'ART-77',
      price: { amount: 0, currency: 'GBP' },
    });
    const page = await open(made);
    expect(await page.locator('li.item s').count()).toBe(4);
    for (const words of ['creme', 'CRÈME', 'blue mug', 'art-77']) {
      await page.getByRole('searchbox').fill(words);
      await eventually(async () => expect(await page.locator('li.item h2').allTextContents()).toEqual([mug!.title]));
    }
    expect(await page.locator('li.item strong').textContent()).toBe('Free');
  });

  it('a refund stays in sight until the money has arrived', async () => {
    const page = await open(scenes['refunded']!());
    await eventually(async () =>
      expect(await page.locator('.reservation .refund').textContent()).toMatch(
        /^£19\.99 refunded on \d+ \w+ \d+\. Expect it by \d+ \w+ \d+\.$/,
      ),
    );
  });

  it('a buyer at the limit sees why nothing more can be bought', async () => {
    const made = scenes['reserved']!();
    made.sale.limits = { perAccount: 1 };
    const page = await open(made);
    const card = page.locator('li.item', { hasText: 'Stoneware mug' });
    await card.getByText("You've reached the limit of 1 per account.").waitFor();
    expect(await card.getByRole('button').getAttribute('aria-disabled')).toBe('true');
  });

  const labels = {
    name: 'Full name',
    lines: 'Street and number',
    postalCode: 'Postal code',
    city: 'City',
    phone: 'Phone number (optional)',
  };
  async function typeAddress(page: Page): Promise<void> {
    await page.getByLabel('Country or region').selectOption('Germany');
    for (const [field, label] of Object.entries(labels)) {
      const text = oddRecipient[field as keyof typeof labels]!;
      await page.getByLabel(label).fill(typeof text === 'string' ? text : text.join('\n'));
    }
  }

  it('the buyer says where an order goes by keyboard, and the first missing field gets the focus', async () => {
    const made = withRecipient('ORDERED');
    const page = await open(made);
    await page.getByLabel('Country or region').selectOption('Germany');
    await page.getByLabel('Full name').fill('Ann');
    await page.keyboard.press('Enter');
    const isInStreet = () => page.getByLabel('Street and number').evaluate((field) => (field as any).matches(':focus'));
    await eventually(async () => expect(await isInStreet()).toBe(true));
    expect(await page.getByText('This field is required.').count()).toBe(3);
    await typeAddress(page);
    await button(page, 'Save').press('Enter');
    await page.getByText('Deliver to').waitFor();
    expect(made.recipient).toEqual(oddRecipient);
    await button(page, 'Change').press('Enter');
    await page.getByLabel('City').fill('Berlin');
    await page.keyboard.press('Enter');
    await page.getByText('01067 Berlin').waitFor();
  });

  it('an address is also stored if the buyer only leaves the form, and remembered for the next order if the buyer wants that', async () => {
    const made = withRecipient('ORDERED');
    const page = await open(made);
    await page.getByLabel('Remember me').check();
    await typeAddress(page);
    await page.getByLabel('City').click();
    await page.getByRole('heading', { level: 1 }).click();
    await eventually(() => expect(made.recipient).toEqual(oddRecipient));
    await button(page, 'Saved').waitFor();

    made.reservations = [reservation('PAID', { id: 'S1.free', payBy: null })];
    made.recipient = undefined;
    await page.reload();
    await page.getByText('Deliver to').waitFor();
    // The page shows a remembered address at once, while it sends it.
    await eventually(() => expect(made.recipient).toEqual(oddRecipient));
  });

  it('the buyer can pay while addresses cannot be stored, and what was typed is sent later', async () => {
    let isAway = true;
    const made = withRecipient('ORDERED', { offline: (pathname) => isAway && pathname.endsWith('/recipient') });
    const page = await open(made);
    await typeAddress(page);
    await page.getByRole('heading', { level: 1 }).click();
    expect(await button(page, 'Pay £19.99').first().getAttribute('aria-disabled')).toBe('false');
    isAway = false;
    made.reservations = [reservation('PAID')];
    await page.reload();
    await page.getByText('Deliver to').waitFor();
    await eventually(() => expect(made.recipient).toEqual(oddRecipient));
  });

  it('a buyer without an invitation can enter a code, and the press continues', async () => {
    const made = scene();
    const { reserve } = made;
    made.sale.acceptsCodes = true;
    made.reserve = () => ({ code: 'NOT_ELIGIBLE' });
    made.enterCode = (code) => {
      if (code !== 'SPRING') return { code: 'NOT_ELIGIBLE' };
      made.reserve = reserve;
      return { saleId: 'S1' };
    };
    const page = await open(made);
    await button(page, 'Buy Stoneware mug').click();
    await page.getByText('You need an invitation code to buy.').waitFor();
    const field = page.getByLabel('Have an invitation code?');
    for (const code of ['WINTER', 'SPRING']) {
      await field.fill(code);
      await page.keyboard.press('Enter');
      if (code === 'WINTER') await page.getByText("That code isn't valid.").waitFor();
    }
    await page.getByText('You got it!').waitFor();
    expect(made.reservations).toHaveLength(1);
  });

  it('a sale for listed accounts says "Members only", and asks for no code', async () => {
    const page = await open(scene({}, { reserve: () => ({ code: 'NOT_ELIGIBLE' }) }));
    await button(page, 'Buy Stoneware mug').click();
    expect(await page.getByRole('alert').textContent()).toMatch(/^Members only\./);
    expect(await page.getByText('invitation').count()).toBe(0);
  });

  it("pictures come from https or the gateway's host; for others the page shows a letter, as for items without one", async () => {
    const made = scene({ itemCount: 4 });
    const urls = ['https://p.example/pictures/mug.svg', '/pictures/mug.svg', 'http://p.example/pictures/mug.svg', null];
    for (const [index, imageUrl] of urls.entries()) made.sale.items[index]!.imageUrl = imageUrl;
    const page = await open(made);
    const cards = await page.locator('li.item').all();
    const shown = await Promise.all(cards.map((card) => card.locator('img').count()));
    expect(shown).toEqual([1, 1, 0, 0]);
  });

  it('each tab has the name of its sale, and the place in line', async () => {
    for (const [name, title] of [
      ['open', 'Winter lights · Hearth & Home'],
      ['list', 'Sales · Hearth & Home'],
      ['in-line', '477 ahead of you'],
    ] as const) {
      const page = await open(scenes[name]!(), looks[0], name === 'list' ? '#/' : undefined);
      await eventually(async () => expect(await page.title()).toBe(title));
    }
  });
});
