import type { Schemas } from '@floodgate/client';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Locator, Page, Route } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { fake } from './fake.js';
import { reservation, scene, type Scene } from './scenes.js';

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

const embed = `<!doctype html><html lang="en"><title>Shop</title><script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
<floodgate-sale sale="S1" token-url="/token"></floodgate-sale>`;
const pounds = (amount: number) => ({ amount, currency: 'GBP' });
const now = new Date().toISOString();
const payment: Schemas['PaymentPage'] = {
  paymentId: 'pay-1',
  provider: 'stripe',
  providers: ['stripe', 'alipay'],
  returnUrl: null,
  way: null,
  amount: pounds(1999),
  expiresAt: new Date(Date.now() + 600_000).toISOString(),
  saleId: 'S1',
  state: 'open',
  order: 'payable',
};
const id = 'S1.aaaaaaaaaaaaaaaaKq7w2M';
const order: Schemas['Order'] = {
  id,
  reservationId: id,
  saleId: 'S1',
  state: 'PAID',
  reason: null,
  payBy: null,
  createdAt: now,
  updatedAt: now,
  items: [
    { itemId: 'S1-2', skuId: 'L-2', title: 'Stoneware mug, forest', quantity: 2, price: pounds(1250) },
    { itemId: 'S1-3', skuId: 'L-3', title: 'Iron lantern, tall', quantity: 1, price: pounds(3400) },
  ],
  amount: pounds(5900),
  terms: { url: 'https://hearth.example/terms-2025' },
};
const [mugs, lantern] = order.items.map(({ itemId, quantity }) => ({ itemId, quantity }));

function withTerms(more: Partial<Scene> = {}): Scene {
  const made = scene({ itemCount: 3 }, more);
  made.sale.shop = { ...made.sale.shop!, termsUrl: 'https://hearth.example/terms' };
  return made;
}

const byMail = { byMail: true, mailAddress: 'ann@mail.example' };

/**
 * @param declared gets the body of each withdrawal
 * @param mail where the buyer's messages go
 */
function open(made: Scene, place: string, declared: unknown[] = [], mail: object = byMail): Promise<Page> {
  const gateway = fake(made);
  const { token } = JSON.parse(Object.values(gateway.stored)[0]!);
  const respond = (route: Route): Promise<void> => {
    const { pathname } = new URL(route.request().url());
    if (pathname === '/embed') return route.fulfill({ contentType: 'text/html', body: embed });
    if (pathname === '/token') return route.fulfill({ json: { token, expiresInSeconds: 600 } });
    if (pathname === '/v1/login') return route.fulfill({ json: { kind: 'name' } });
    if (pathname === '/v1/dev/login') return route.fulfill({ json: { token, expiresAt: '2090-01-01T00:00:00.000Z' } });
    if (pathname === '/v1/me') return route.fulfill({ json: { accountId: 'ann@example.com' } });
    if (pathname === '/v1/me/messages') return route.fulfill({ json: { language: 'en', ...mail } });
    if (pathname === `/v1/orders/${id}`) return route.fulfill({ json: order });
    if (pathname === '/v1/orders/S1.other')
      return route.fulfill({ status: 404, json: { type: 'urn', code: 'NOT_FOUND' } });
    if (pathname.endsWith('/page')) return route.fulfill({ json: payment });
    if (!pathname.endsWith('/buyer-withdrawals')) return gateway.answer(route);
    const body = route.request().postDataJSON();
    declared.push(body);
    const one = { ...body, number: 1, state: 'open', declaredAt: '2026-11-27T12:00:00.000Z', answeredAt: null };
    return route.fulfill({ json: { buyerWithdrawals: [one], withdrawable: [mugs] } });
  };
  return tabs.open({ ...gateway, answer: respond }, place, looks[0]);
}

const expectLinks = (place: Locator, terms = 'terms') =>
  eventually(async () => {
    const links = await place.locator('.legal a').evaluateAll((all) => all.map((one) => one.getAttribute('href')));
    expect(links).toEqual([terms, 'privacy', 'returns'].map((page) => `https://hearth.example/${page}`));
  });

it.each([
  ['sale', '/#/sale/S1', '.reservation'],
  ['embed', '/embed', '.reservation'],
  ['payment', '/?pay=pay-1', 'main'],
])('the links stand beside the button, which says that it costs money: %s', async (name, address, place) => {
  const page = await open(withTerms({ reservations: [reservation('ORDERED')] }), address);
  await expectLinks(page.locator(place));
  expect((await page.locator(`${place} button`).allTextContents()).join()).toContain('Order and pay £19.99');
  if (name !== 'embed') expect(await layoutErrors(page, `terms-${name}`)).toEqual([]);
});

it('for pickup, the button that reserves places the order, and only a shop with terms says so', async () => {
  const made = withTerms();
  made.sale.collectBy = new Date(Date.now() + 86_400_000).toISOString();
  const page = await open(made, '/#/sale/S1');
  const card = page.locator('li.item', { hasText: 'Stoneware mug' });
  await expectLinks(card);
  expect(await card.locator('.main').textContent()).toBe('Order with obligation to pay');
  await card.getByRole('button', { name: 'Select' }).click();
  await expectLinks(page.locator('.dock'));
  expect(await page.locator('.dock .primary').textContent()).toBe('Order with obligation to pay');
  expect(await layoutErrors(page, 'terms-pickup')).toEqual([]);

  delete made.sale.shop!.termsUrl;
  await page.reload();
  expect(await card.locator('.main').textContent()).toBe('Buy');
  expect(await page.locator('.legal').count()).toBe(0);
});

it('a buyer withdraws from chosen items in two steps, by keyboard', async () => {
  const declared: unknown[] = [];
  const page = await open(
    withTerms({ orders: [{ ...order, withdrawable: [mugs!, lantern!] }] }),
    '/#/orders',
    declared,
  );
  await expectLinks(page.locator('.orders'), 'terms-2025');
  await page.getByRole('button', { name: 'Withdraw from contract here' }).press('Enter');
  await page.getByText('ann@example.com').waitFor();
  await page.getByText("We'll email the confirmation to ann@mail.example.").waitFor();
  expect(await layoutErrors(page, 'withdrawal-form')).toEqual([]);
  const confirm = page.getByRole('button', { name: 'Confirm withdrawal' });
  for (const item of ['Stoneware mug', 'Iron lantern']) await page.getByLabel(item).selectOption('0');
  await confirm.press('Enter');
  await page.getByText('Choose at least one item.').waitFor();
  expect(declared).toEqual([]);
  await page.getByLabel('Iron lantern').selectOption('1');
  await page.getByLabel('Reason').fill(' <b>Too tall</b> ');
  await confirm.press('Enter');
  const received = page.locator('.buyer-withdrawal .notice:focus');
  expect(await received.textContent()).toMatch(
    /^Withdrawal received.*2026.*1 × Iron lantern, tallReason: <b>Too tall<\/b>/,
  );
  expect(declared).toEqual([{ items: [lantern], reason: '<b>Too tall</b>' }]);
  expect(await layoutErrors(page, 'withdrawal-received')).toEqual([]);
});

it('the form of a withdrawal promises no mail to a buyer who gets none', async () => {
  const page = await open(withTerms({ orders: [{ ...order, withdrawable: [mugs!] }] }), '/#/orders', [], {});
  await page.getByRole('button', { name: 'Withdraw from contract here' }).click();
  expect(await page.locator('.receipt-to').textContent()).toContain("We can't email you a confirmation");
});

it('the link in a mail shows its order, after a guest has logged in, and also if the first page of the list lacks it', async () => {
  const newer = { ...order, id: 'S1.newer', items: [{ ...order.items[0]!, title: 'Newer mug' }] };
  const page = await open(withTerms({ orders: [newer] }), `/#/orders?id=${id}&utm_source=mail`);
  await page.getByRole('button', { name: 'Log out' }).click();
  await page.reload();
  await page.getByText('Log in with the account that placed this order.').waitFor();
  await page.locator('#login-name').fill('ann');
  await page.keyboard.press('Enter');
  await page.getByText('1 × Iron lantern, tall').waitFor();
  expect(await page.locator('.orders > li').count()).toBe(1);
  expect(await layoutErrors(page, 'linked-order')).toEqual([]);
  await page.getByRole('link', { name: 'All my orders' }).click();
  await page.getByText('Newer mug').waitFor();
  await page.goto(`${gatewayUrl}/#/orders?id=S1.other`);
  await page.getByText("We couldn't find this order in your account.").waitFor();
});

it('an order from which its buyer has withdrawn offers no pickup', async () => {
  const withdrawal = { number: 1, items: [mugs!, lantern!], reason: null, declaredAt: now, answeredAt: null };
  const withdrawn: Schemas['Order'] = {
    ...order,
    atPickup: true,
    buyerWithdrawals: [{ ...withdrawal, state: 'open' }],
  };
  const page = await open(withTerms({ orders: [withdrawn] }), '/#/orders');
  await page.getByText('Withdrawal received').waitFor();
  expect(await layoutErrors(page, 'withdrawal-of-everything')).toEqual([]);
  expect(await page.locator('.order-state').textContent()).toBe('You have withdrawn from this order.');
  expect(await page.locator('.to-show').count()).toBe(0);
});
