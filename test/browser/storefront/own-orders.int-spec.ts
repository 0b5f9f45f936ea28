import type { Schemas } from '@floodgate/client';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { buttonOf, shows } from '../../support/browser/storefront.js';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs, type FakeGateway } from '../scene-tabs.js';
import { fake } from './fake.js';
import { reservation, scene, type Scene } from './scenes.js';

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

const embed = `<!doctype html><html lang="en"><title>Shop</title><meta name="viewport" content="width=device-width">
  <script type="module" src="${gatewayUrl}/floodgate-sale.js"></script><main><floodgate-sale sale="S1" gateway=""></floodgate-sale></main>`;

/** @param responses by the end of their path */
function open(made: Scene, place: string, responses: Record<string, () => object>): Promise<Page> {
  const gateway = fake(made);
  const answer: FakeGateway['answer'] = (route) => {
    const { pathname } = new URL(route.request().url());
    if (pathname === '/embed') return route.fulfill({ contentType: 'text/html', body: embed });
    const respond = responses[pathname.split('/').at(-1)!];
    return respond ? route.fulfill({ json: respond() }) : gateway.answer(route);
  };
  return tabs.open({ ...gateway, answer }, place, looks[0]);
}

const expectTitles = (page: Page, titles: string[]): Promise<void> =>
  eventually(async () => expect(await page.locator('.order-state h3:visible').allInnerTexts()).toEqual(titles));

function orderOf({ id, updatedAt, amount }: ReturnType<typeof reservation>): Schemas['Order'] {
  const price = amount!;
  return {
    id,
    reservationId: id,
    saleId: 'S1',
    state: 'FULFILLED',
    reason: null,
    payBy: null,
    createdAt: updatedAt,
    updatedAt,
    items: [{ itemId: 'S1-1', skuId: 'L-1', title: 'Gift voucher', quantity: 1, price }],
    amount: price,
  };
}

it('both cards of an embedded order stop asking for the recipient once one of them has saved it', async () => {
  const bought = reservation('FULFILLED');
  const made = scene({ itemCount: 1 }, { reservations: [bought], orders: [orderOf(bought)] });
  made.sale.recipient = 'contact';
  const page = await open(made, '/embed', { me: () => ({ accountId: 'Ann' }), messages: () => ({ language: 'en' }) });
  await buttonOf(page, 'My orders').click();
  const forms = page.locator('.recipient form');
  await eventually(async () => expect(await forms.count()).toBe(2));
  for (const [kind, text] of Object.entries({ name: 'Ann Lee', email: 'ann@shop.example', tel: '+44 7700 900123' }))
    for (const field of await forms.first().locator(`[autocomplete$="${kind}"]`).all()) await field.fill(text);
  await page.keyboard.press('Enter');
  await eventually(async () => expect(await page.locator('.recipient.given').count()).toBe(2));
});

it('both cards of an embedded order show a withdrawal, and neither offers its code, also after a reload', async () => {
  const bought = reservation('FULFILLED');
  const { items, updatedAt } = bought;
  const order: Schemas['Order'] = { ...orderOf(bought), codes: ['GIFT-1234'], withdrawable: items };
  const made = scene({ itemCount: 1 }, { reservations: [bought], orders: [order] });
  made.sale.items[0]!.kind = 'voucher';
  const withdrawal = { number: 1, items, reason: null, state: 'open', declaredAt: updatedAt, answeredAt: null };
  const page = await open(made, '/embed', {
    me: () => ({ accountId: 'Ann' }),
    messages: () => ({ language: 'en' }),
    'buyer-withdrawals': () => Object.assign(order, { buyerWithdrawals: [withdrawal], withdrawable: [] }),
  });
  await buttonOf(page, 'Show codes').click();
  await shows(page, 'GIFT-1234');
  await buttonOf(page, 'My orders').click();
  await buttonOf(page, 'Withdraw from contract here').click();
  await buttonOf(page, 'Confirm withdrawal').click();
  const withdrawn = 'You have withdrawn from this order.';
  await expectTitles(page, [withdrawn, withdrawn]);
  expect(await page.getByText(/GIFT-1234|Show codes/).count()).toBe(0);
  expect(await layoutErrors(page, 'own-order-withdrawn')).toEqual([]);
  await page.reload();
  await expectTitles(page, [withdrawn]);
  expect(await page.getByText('Show codes').count()).toBe(0);
});

it('confirms a cancellation above an earlier order, instead of showing that one in its place', async () => {
  const unpaid = reservation('ORDERED');
  const earlier = reservation('PAID', { id: 'S1.Earlier', orderId: 'S1.Earlier' });
  const cancelled = { state: 'RELEASED', reason: 'cancelled-by-buyer', terminal: true, version: 3 };
  const page = await open(scene({ itemCount: 1 }, { reservations: [unpaid, earlier] }), '/#/sale/S1', {
    cancel: () => Object.assign(unpaid, cancelled),
  });
  await expectTitles(page, ['You got it!', 'Order confirmed.']);
  await buttonOf(page, 'Cancel').click();
  await buttonOf(page, 'Yes, cancel').click();
  await page.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);
  await expectTitles(page, ['Order cancelled.', 'Order confirmed.']);
  await page.locator('h3:focus', { hasText: 'Order cancelled.' }).waitFor();
  expect(await layoutErrors(page, 'own-order-cancelled')).toEqual([]);
});
