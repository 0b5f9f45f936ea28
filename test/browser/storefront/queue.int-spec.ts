import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { takePicture } from '../../support/browser/picture.js';
import { layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { inState, openState } from './buyer-states.js';
import { dropScenes } from './drop-scenes.js';
import { fake } from './fake.js';
import { scene, scenes } from './scenes.js';

const phone = { ...looks[0], viewport: { width: 390, height: 664 } };

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

const wake = (page: Page) => page.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);
const button = (page: Page, name: string) => page.getByRole('button', { name });
async function shows(page: Page, text: string, picture: string): Promise<void> {
  await page.getByText(text).waitFor();
  await takePicture(page, `queue-${picture}`);
}

it('a sold-out add-on does not cost the rest of the cart, and the page names it', async () => {
  const made = scenes['waiting']!();
  made.sale.items[1]!.extra = true;
  const page = await tabs.open(fake(made), '/#/sale/S1', phone);
  for (const item of ['Glass star', 'Stoneware mug']) await button(page, `Join the queue: ${item}`).click();
  await shows(page, 'never just an extra.', 'cart');
  made.stock.items[1]!.remaining = 0;
  made.queue!.ahead = 0;
  await shows(page, 'Not ordered: Stoneware mug, forest.', 'partial');
  expect(made.reservations.map(({ items }) => items)).toEqual([[{ itemId: 'S1-1', quantity: 1 }]]);
});

it.each([phone, looks[3]])(
  "a waiting buyer sees the merchant's edits, and the total that is honoured",
  async (look) => {
    const { page, made } = await openState(tabs, 'will-reserve', look);
    const changes = [{ kind: 'payment-window', seconds: 7_200 }];
    const json = { ...made.queue!.entry(made), changes, total: { amount: 7_123, currency: 'EUR' } };
    await page.route('**/queue-entry', (route) => route.fulfill({ json }));
    await wake(page);
    await shows(page, 'now have 2 hours to pay', `edited-${look.viewport.width}`);
    expect(await page.locator('.choice .sum').innerText()).toContain('€71.23');
  },
);

it('a buyer can join after everything is sold and paid for, and gets a restocked unit', async () => {
  const made = scene({ isEmpty: true, itemCount: 1 });
  const page = await tabs.open(fake(made), '/#/sale/S1', phone);
  await shows(page, 'Everything has sold out.', 'lost');
  await page.getByText('Join the waitlist in case of a cancellation or a restock.').waitFor();
  await button(page, 'Join the waitlist').click();
  await shows(page, "You're first on the waitlist.", 'waitlist');
  made.stock.items[0]!.remaining = 1;
  await inState(page, 'to-pay');
  expect(made.reservations).toHaveLength(1);
});

it.each([
  ['in time', 477, 'Nothing was ordered.', 0],
  ['too late', 0, 'Your order had already been placed.', 1],
])('a request that is cancelled %s says whether there is an order', async (_, ahead, text, orders) => {
  const { page, made } = await openState(tabs, 'will-reserve', phone);
  await page.route('**/queue-entry', (route) => {
    if (route.request().method() === 'DELETE') made.queue!.ahead = ahead;
    return route.fallback();
  });
  await button(page, 'Leave the queue').click();
  await shows(page, "You'll lose your place", 'leaving');
  await button(page, 'Leave the queue').click();
  await shows(page, text, `cancelled-${orders}`);
  made.queue!.ahead = 0;
  await page.reload();
  await inState(page, orders ? 'to-pay' : 'open');
  expect(made.reservations).toHaveLength(orders);
});

it('a refused change says why, and leaves the request as it was', async () => {
  const { page } = await openState(tabs, 'will-reserve', phone);
  const json = { type: 'urn:floodgate:problem', code: 'BUYER_BLOCKED' };
  await page.route('**/queue-entry', (route) =>
    route.request().method() === 'PUT' ? route.fulfill({ status: 403, json }) : route.fallback(),
  );
  await page.getByRole('radio', { name: '43', exact: true }).check();
  await button(page, 'Change to Ember, 43').click();
  await shows(page, "Your account can't order", 'refused');
  expect(await page.locator('.news').innerText()).toContain('in the queue for Ember, 42');
});

it('a skipped entry says why, and promises nothing', async () => {
  const { page, made } = await openState(tabs, 'will-reserve', phone);
  await shows(page, '477 people are ahead of you.', 'waiting');
  Object.assign(made.queue!, { ahead: 0, skipReason: 'limit-reached' });
  await wake(page);
  await shows(page, 'exceeds a purchase limit', 'skipped');
  expect(await page.getByText(/We'll (try to )?reserve|You're next|close this page/).count()).toBe(0);
});

it.each([
  ['queue', dropScenes.entered, looks[3]],
  ['waitlist', dropScenes['after-close'], phone],
])('My orders lists a %s on any device, and the buyer can leave it there', async (word, sceneOf, look) => {
  const made = sceneOf();
  const page = await tabs.open(fake(made), '/#/orders', look);
  await page.getByText('1 × Trail Runner (42)').waitFor();
  await button(page, `Leave the ${word}`).click();
  expect(await layoutErrors(page, `my-${word}`)).toEqual([]);
  await button(page, `Leave the ${word}`).click();
  await page.getByText('Nothing was ordered.').waitFor();
  expect(made.queue!.request).toBeNull();
});

it('a buyer on the waitlist can still change size after the close', async () => {
  const made = dropScenes['after-close']();
  made.stock.items[0]!.remaining = 1;
  const page = await tabs.open(fake(made), '/#/sale/S1', looks[3]);
  await shows(page, 'The waitlist continues', 'after-close');
  await page.getByRole('radio', { name: '39', exact: true }).check();
  await button(page, 'Change to Size 39').click();
  await shows(page, 'You got it!', 'won-after-close');
  expect(made.reservations.map(({ items }) => items)).toEqual([[{ itemId: 'S1-39', quantity: 1 }]]);
});
