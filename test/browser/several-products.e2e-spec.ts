import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { takePicture, withPicturesOnFailure } from '../support/browser/picture.js';
import { buttonOf, shows } from '../support/browser/storefront.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

const words = {
  'en-GB': {
    join: 'Join the queue',
    gets: 'You get one order',
    won: 'You got it!',
    paid: 'Order confirmed.',
    buy: 'Buy',
  },
  'zh-CN': { join: '排队抢购', gets: '只下一单', won: '抢到了！', paid: '付款成功', buy: '立即抢购' },
};
type Locale = keyof typeof words;

const pairs = (colour: string, amount: number) =>
  ['41', '42'].map((value) => ({
    title: `Runner ${colour} (${value})`,
    product: `Runner ${colour}`,
    options: [{ name: 'Size', value }],
    imageUrl: `/pictures/shoe-${colour.toLowerCase()}-side.svg`,
    price: { amount, currency: 'GBP' },
    quota: 1,
    productLimit: 1,
  }));
const bag = { title: 'Shoe bag', imageUrl: '/pictures/bag.svg', price: { amount: 900, currency: 'GBP' }, extra: true };

/** The languages of the winner and the loser. Pictures are taken of each role in each language. */
const casts: [Locale, Locale][] = [['en-GB', 'zh-CN']];
if (process.env['PICTURES']) casts.push(['zh-CN', 'en-GB']);

describe('promise: a drop of three products is as fair as a drop of one', () => {
  let platform: Platform;
  let api: Api;
  let browser: Browser;
  beforeAll(async () => {
    [platform, browser] = await Promise.all([sharedPlatform(), startBrowser()]);
    api = new Api(platform.run);
  });
  afterAll(async () => {
    await browser?.close();
    await platform?.stop();
  });

  const pages = (): Page[] => browser.contexts().flatMap((context) => context.pages());
  const entryOf = async ({ token }: Buyer, saleId: string): Promise<any> =>
    expectStatus(200, await api.call('GET', `/v1/sales/${saleId}/queue-entry`, { token }));

  /** A guest on a phone joins for both shoes in size 42, and logs in. */
  async function join(saleId: string, role: 'winner' | 'loser', locale: Locale) {
    const t = words[locale];
    const context = await browser.newContext({ locale, viewport: { width: 390, height: 664 } });
    const page = await context.newPage();
    let step = 0;
    const picture = (): Promise<void> => takePicture(page, `three-${role}-${locale}-${step++}`);
    await page.goto(`${platform.run.gatewayUrl}/sale/${saleId}`);
    for (const product of ['Runner Ocean', 'Runner Ember']) {
      await page.getByRole('link', { name: product }).click();
      await page.locator('.product-page h2', { hasText: product }).waitFor();
      await page.getByRole('radio', { name: '42' }).check();
      await buttonOf(page, `${t.join}: ${product}`).click();
      await shows(page, `1 × ${product} (42)`);
    }
    await page.locator('.to-overview').click();
    if (role === 'loser') await buttonOf(page, `${t.join}: Shoe bag`).click();
    await shows(page, t.gets);
    await picture();
    const name = `${role}-${randomUUID()}`;
    await page.locator('.cart .primary').click();
    await page.getByRole('dialog').locator('[name=name]').fill(name);
    await picture();
    await page.keyboard.press('Enter');
    await page.locator('[data-state=will-reserve] .cart .outlook').waitFor();
    await picture();
    return { page, t, picture, buyer: api.buyer(name) };
  }

  it.each(casts)('a guest in %s wins one of two shoes, and one in %s loses and keeps his rank', (first, second) =>
    withPicturesOnFailure('three-products', pages, async () => {
      const { id, items } = await api.armedSale([...pairs('Ember', 11_900), ...pairs('Ocean', 14_900), bag]);
      const [, ember42, , ocean42, shoeBag] = items.map((item) => item.id);
      await api.pause(id);
      const rival = { token: api.buyer().token, body: { items: [{ itemId: ocean42, quantity: 1 }] } };
      expectStatus(200, await api.call('PUT', `/v1/sales/${id}/queue-entry`, rival));
      const ann = await join(id, 'winner', first);
      const ben = await join(id, 'loser', second);
      const { rank } = await entryOf(ben.buyer, id);
      expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/resume`));

      // The dearer pair has gone to the rival, which doesn't cost her the other one.
      await shows(ann.page, ann.t.won);
      await buttonOf(ann.page, '£119.00').first().waitFor();
      await ann.picture();
      expect((await entryOf(ann.buyer, id)).orderedItems).toMatchObject([{ itemId: ember42 }]);
      await buttonOf(ann.page, '£119.00').first().click();
      await ann.page.locator('button[value=capture].pay').click();
      await ann.page.getByRole('link', { name: /Back to the shop|返回/ }).click();
      await shows(ann.page, ann.t.paid);
      await ann.picture();

      // The bag is in stock, but doesn't use up his rank, and neither does buying another size.
      await ben.page.locator('[data-state=size-gone]').waitFor();
      await ben.picture();
      await ben.page.getByRole('link', { name: 'Runner Ember' }).click();
      await ben.page.getByRole('radio', { name: '41' }).check();
      await ben.picture();
      await buttonOf(ben.page, `${ben.t.buy} Runner Ember (41)`).click();
      await shows(ben.page, ben.t.won);
      const rest = { state: 'WAITING', rank, items: [{ itemId: ocean42 }, { itemId: shoeBag }] };
      await eventually(async () => expect(await entryOf(ben.buyer, id)).toMatchObject(rest));
      // The cart covers his Pay button, so the dock leads to it.
      await ben.page.locator('.pay-row .primary').waitFor();
      await ben.page.locator('.chosen').getByText('Runner Ember').waitFor({ state: 'detached' });
      await ben.picture();
      await Promise.all([ann, ben].map(({ page }) => page.context().close()));
      expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/close`));
    }),
  );
});
