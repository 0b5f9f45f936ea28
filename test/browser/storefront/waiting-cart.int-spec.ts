import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { FakeQueue } from '../../../libs/client/src/test-kit/fake-queue.js';
import { eventually } from '../../support/eventually.js';
import { inState } from './buyer-states.js';
import { fake } from './fake.js';
import { threeProducts } from './product-scenes.js';
import { scene, scenes, type Scene } from './scenes.js';

const phone = { ...looks[0], viewport: { width: 390, height: 800 } };
const star = [{ itemId: 'S1-1', quantity: 1 }];
const mug = [{ itemId: 'S1-2', quantity: 1 }];

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

const button = (page: Page, name: string) => page.getByRole('button', { name });
const ordered = ({ reservations }: Scene) => reservations.map(({ items }) => items);

const idsOf = (items: readonly { itemId: string }[]) => items.map(({ itemId }) => itemId);
const everything = (page: Page) => page.getByRole('checkbox', { name: 'Only if I can get everything' });

describe('a buyer who joins for a star and a dearer mug', () => {
  async function join(made: Scene): Promise<Page> {
    made.sale.items[1]!.price.amount = made.sale.items[0]!.price.amount + 100;
    const page = await tabs.open(fake(made), '/#/sale/S1', phone);
    for (const item of ['Glass star', 'Stoneware mug']) await button(page, `Join the queue: ${item}`).click();
    await page.getByText('whichever of these are available at your turn').waitFor();
    return page;
  }

  async function takeTurnWithout(at: number, made: Scene, page: Page): Promise<void> {
    made.stock.items[at]!.remaining = made.queue!.ahead = 0;
    made.stock.state = 'OPEN';
    await page.reload();
  }

  it('gets the one that is available, whatever it costs', async () => {
    const made = scenes['waiting']!();
    const page = await join(made);
    expect(await layoutErrors(page, 'cart-two-products')).toEqual([]);
    await takeTurnWithout(1, made, page);
    await page.getByText('Not ordered: Stoneware mug, forest.').waitFor();
    expect(ordered(made)).toEqual([star]);
  });

  it('keeps waiting if only the extra is available, and is not shown its last unit', async () => {
    const made = scenes['waiting']!();
    made.sale.items[1]!.extra = true;
    made.stock.items[1]!.remaining = 1;
    const page = await join(made);
    await takeTurnWithout(0, made, page);
    await inState(page, 'size-gone');
    await page.getByText('never just an extra').waitFor();
    expect([ordered(made), await page.getByText('Only 1 left').count()]).toEqual([[], 0]);
    expect(await layoutErrors(page, 'cart-extra')).toEqual([]);
  });

  it('is asked before an extra takes the place of a product, and can keep the entry or agree', async () => {
    const made = scenes['waiting']!();
    made.sale.limits = { perAccount: 2 };
    made.sale.items[2]!.extra = true;
    const page = await join(made);
    const entered = () => idsOf(made.queue!.request!.items);
    await button(page, 'Join the queue: Iron lantern').click();
    await page.getByText("That's over the purchase limit. Remove Glass star").waitFor();
    expect(await layoutErrors(page, 'cart-over-limit')).toEqual([]);
    await button(page, 'Keep').click();
    expect(entered()).toEqual(['S1-1', 'S1-2']);
    await button(page, 'Join the queue: Iron lantern').click();
    await button(page, 'Replace').click();
    await eventually(() => expect(entered()).toEqual(['S1-2', 'S1-3']));
  });

  it('can insist on everything as a guest, keeps that when adding an item, and can take it back', async () => {
    const made = Object.assign(scenes['waiting']!(), { account: null });
    made.stock.state = 'PAUSED';
    const page = await join(made);
    await everything(page).check();
    await page.reload();
    await page.locator('.cart').getByRole('button', { name: 'Log in' }).click();
    await page.getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await inState(page, 'will-reserve');
    await button(page, 'Join the queue: Iron lantern').click();
    await eventually(() => expect(made.queue!.request).toMatchObject({ allowPartial: false, items: [{}, {}, {}] }));
    await takeTurnWithout(1, made, page);
    await inState(page, 'size-gone');
    expect(await layoutErrors(page, 'cart-everything')).toEqual([]);
    await everything(page).click();
    await inState(page, 'to-pay');
    expect(ordered(made).map(idsOf)).toEqual([['S1-1', 'S1-3']]);
  });
});

describe('a buyer who waits for a sold-out size', () => {
  const stockOf = (made: Scene, itemId: string) => made.stock.items.find(({ id }) => id === itemId)!;

  /** Shows the last pair of another size. The bag is an extra, and each shoe has a limit of one pair. */
  async function pickLastPair(itemIds: string[], terms = {}): Promise<{ made: Scene; page: Page }> {
    const made = Object.assign(threeProducts(), { queue: new FakeQueue() });
    for (const item of made.sale.items) Object.assign(item, item.product ? { productLimit: 1 } : { extra: true });
    stockOf(made, 'S1-Ocean-42').remaining = 1;
    made.queue.request = { items: itemIds.map((itemId) => ({ itemId, quantity: 1 })), allowPartial: true, ...terms };
    const page = await tabs.open(fake(made), '/#/sale/S1?product=S1-Ocean-40', phone);
    await inState(page, 'size-gone');
    await page.getByRole('radio', { name: '42', exact: true }).check();
    await page.getByText('Only 1 left').first().waitFor();
    return { made, page };
  }
  const waitingFor = (made: Scene) => {
    const { state, items, rank } = made.queue!.entry(made)!;
    return [state, idsOf(items), rank];
  };

  it('buys another size separately, and keeps the rank for the other product', async () => {
    const { made, page } = await pickLastPair(['S1-Ember-44', 'S1-Ocean-41']);
    await page.getByText('keep your place for the rest').waitFor();
    expect(await layoutErrors(page, 'cart-other-size')).toEqual([]);
    await button(page, 'Buy Runner Ocean (42)').click();
    await inState(page, 'to-pay');
    await eventually(() => expect(waitingFor(made)).toEqual(['WAITING', ['S1-Ember-44'], 1_284]));
    expect(ordered(made).map(idsOf)).toEqual([['S1-Ocean-42']]);
    expect(await layoutErrors(page, 'cart-other-size-bought')).toEqual([]);
  });

  it('keeps the whole entry, and is told, if someone else gets that size first', async () => {
    const { made, page } = await pickLastPair(['S1-Ember-44', 'S1-Ocean-41']);
    made.reserve = () => {
      stockOf(made, 'S1-Ocean-42').remaining = 0;
      return { code: 'SOLD_OUT', itemId: 'S1-Ocean-42', remaining: 0 };
    };
    await button(page, 'Buy Runner Ocean (42)').click();
    await page.getByRole('alert').getByText('Runner Ocean (42)').waitFor();
    expect(waitingFor(made)).toEqual(['WAITING', ['S1-Ember-44', 'S1-Ocean-41'], 1_284]);
  });

  it('changes the entry if only an extra would be left in it', async () => {
    const { made, page } = await pickLastPair(['S1-Ocean-41', 'S1-bag']);
    await button(page, 'Change to Size 42').click();
    await inState(page, 'to-pay');
    expect(ordered(made).map(idsOf)).toEqual([['S1-bag', 'S1-Ocean-42']]);
  });

  it('adds an extra to an entry from version 1.3, which keeps its essential item', async () => {
    const essentialItemIds = ['S1-Ember-44'];
    const { made, page } = await pickLastPair(['S1-Ember-44', 'S1-Ocean-41'], { essentialItemIds });
    await page.getByRole('link', { name: 'All items' }).click();
    await page.getByText('once we have Runner Ember (44)').waitFor();
    await button(page, 'Select Polka dot shopper').click();
    await eventually(() => expect(made.queue!.request).toMatchObject({ essentialItemIds, items: [{}, {}, {}] }));
    expect(ordered(made)).toEqual([]);
  });
});

describe('a buyer on the waitlist', () => {
  async function waitForStar(perAccount: number): Promise<{ made: Scene; page: Page }> {
    const made = scene();
    made.sale.limits = { perAccount };
    made.stock.items[0]!.remaining = 0;
    const page = await tabs.open(fake(made), '/#/sale/S1', phone);
    await button(page, 'Join the waitlist: Glass star').click();
    await button(page, 'Leave the waitlist').waitFor();
    return { made, page };
  }

  it('buys something else, and still sees the entry', async () => {
    const { made, page } = await waitForStar(2);
    await button(page, 'Buy Stoneware mug').click();
    await inState(page, 'to-pay');
    await button(page, 'Leave the waitlist').waitFor();
    expect([ordered(made), made.queue!.request!.items]).toEqual([[mug], star]);
    expect(await page.locator('.choice .promise').innerText()).toContain('Glass star');
    expect(await button(page, 'Change to Stoneware mug').count()).toBe(0);
    expect(await layoutErrors(page, 'cart-side-purchase')).toEqual([]);
  });

  it('is offered a change instead if the purchase limit rules out both', async () => {
    const { made, page } = await waitForStar(1);
    await button(page, 'Change to Stoneware mug').click();
    await inState(page, 'to-pay');
    expect(made.queue!.request!.items).toEqual(mug);
  });
});

it.each([
  ['sale/S1', 'sale'],
  ['orders?id=', 'order'],
])('a winner declines a free ticket at #/%s without loading its code', async (place, name) => {
  const made = scene({ itemCount: 1 });
  const item = made.sale.items[0]!;
  const amount = { ...item.price, amount: 0 };
  Object.assign(item, { kind: 'voucher', price: amount });
  made.reserve(star);
  const reservation = Object.assign(made.reservations[0]!, { state: 'FULFILLED', terminal: true, amount });
  const { id, saleId, updatedAt: createdAt } = reservation;
  const items = [{ ...star[0], title: item.title, price: amount }];
  const order = { id, saleId, state: 'FULFILLED', amount, items, createdAt, declinable: true };
  const queries = new Set<string>();
  const gateway = fake(made);
  const answer: typeof gateway.answer = (route) => {
    const { pathname, search } = new URL(route.request().url());
    if (!pathname.startsWith('/v1/orders/')) return gateway.answer(route);
    const end = { state: 'RELEASED', reason: 'cancelled-by-buyer', version: 9, declinable: false };
    if (pathname.endsWith('/cancel')) for (const one of [order, reservation]) Object.assign(one, end);
    if (pathname.endsWith(id)) queries.add(search);
    return route.fulfill({ json: order });
  };
  const page = await tabs.open({ ...gateway, answer }, `/#/${place.replace('=', `=${id}`)}`, phone);
  await button(page, 'Cancel').click();
  expect(await layoutErrors(page, `cart-decline-${name}`)).toEqual([]);
  await page.locator('.cancel .danger').click();
  await page.getByRole('heading', { name: 'Order cancelled' }).waitFor();
  expect([...queries]).toEqual(['?codes=false']);
});
