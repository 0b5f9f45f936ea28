import { orderNumber, type Schemas } from '@floodgate/client';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Locator, Page, Route } from 'playwright-core';
import { renderSVG } from 'uqr';
import { mailOf } from '../../../apps/notification/src/templates/mail-content.js';
import { plainText } from '../../../apps/notification/src/compose/mail-layout.js';
import { eventually } from '../../support/eventually.js';
import { withPicturesOnFailure } from '../../support/browser/picture.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { fake } from './fake.js';
import { orderId, orderStates, sceneOf, type OrderState } from './order-states.js';
import type { Scene } from './scenes.js';

const number = orderNumber(orderId);
const embed = `<!doctype html><html lang="en"><title>Shop</title><script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
<floodgate-sale sale="S1" token-url="/token"></floodgate-sale>`;
/** The pages that know the buyer: the address of each, and the order's card in it. */
const pages = {
  "the sale's page": ['/#/sale/S1', '.reservation'],
  'the embed': ['/embed', '.reservation'],
  'My orders': ['/#/orders', '.orders > li'],
} as const;

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

function open(made: Scene, place: string, look: Look = looks[0], payPage: OrderState['payPage'] = {}): Promise<Page> {
  const gateway = fake(made);
  const { token } = JSON.parse(Object.values(gateway.stored)[0] ?? 'null') ?? {};
  const payment: Schemas['PaymentPage'] = {
    paymentId: 'pay-1',
    provider: 'stripe',
    providers: ['stripe'],
    // A paid page goes there after 1.5 s. With this address it stays, however slowly the test reads.
    returnUrl: '#shop',
    way: null,
    amount: { amount: 1999, currency: 'GBP' },
    expiresAt: new Date(Date.now() + 600_000).toISOString(),
    saleId: 'S1',
    orderNumber: number,
    state: 'open',
    order: 'payable',
    ...payPage,
  };
  const respond = (route: Route): Promise<void> => {
    const { pathname } = new URL(route.request().url());
    if (pathname === '/embed') return route.fulfill({ contentType: 'text/html', body: embed });
    if (pathname === '/token') return route.fulfill({ json: { token, expiresInSeconds: 600 } });
    return pathname.endsWith('/page') ? route.fulfill({ json: payment }) : gateway.answer(route);
  };
  return tabs.open({ ...gateway, answer: respond }, place, look);
}

const expectText = (of: Locator, text: string) =>
  eventually(async () => expect(await of.textContent()).toContain(text));
const wake = (page: Page) => page.evaluate("document.dispatchEvent(new Event('visibilitychange'))");

async function expectShop(page: Page): Promise<void> {
  await expectText(page.locator('footer'), 'Hearth & HomeLegal noticeReturnsPrivacy');
  expect(await page.getByRole('link', { name: 'Legal notice' }).getAttribute('href')).toBe(
    'https://hearth.example/imprint',
  );
}

describe.each(Object.entries(orderStates))('an order that is %s', (name, state) => {
  const { title, detail = '', isToPay = false, payPage, mail } = state;

  it.each(Object.entries(pages))('says so in %s', (place, [address, selector]) =>
    withPicturesOnFailure(`order-${name}`, tabs.pages, async () => {
      const page = await open(sceneOf(state), address);
      const card = page.locator(selector);
      for (const text of [title, detail]) await expectText(card.locator('.order-state'), text);
      await expectText(card, `Order ${number}`);
      expect(await card.getByText('Pay £19.99', { exact: true }).count()).toBe(isToPay ? 1 : 0);
      if (state.order?.parcel) expect(await card.textContent()).not.toContain('preparing');
      if (state.order?.refund) await expectText(card, 'refunded on');
      if (place !== 'the embed') await expectShop(page);
    }),
  );

  // The page needs no login, so it says only whether the order is paid or has ended.
  if (payPage)
    it('says so on the payment page', async () => {
      const page = await open(sceneOf(state), '/?pay=pay-1', looks[0], payPage);
      const known = { payable: title, closing: title, paid: 'Order confirmed.', ended: 'Order cancelled.' };
      await expectText(
        page.locator('.pay-page'),
        isToPay ? 'How would you like to pay?' : known[payPage.order ?? 'payable'],
      );
      const text = await page.locator('main').textContent();
      expect(text).toContain(`Order ${number}`);
      expect(/Complete your payment|like to pay/.test(text ?? '')).toBe(isToPay);
      await expectShop(page);
    });

  if (mail)
    it('says so in the mail', () => {
      const { order, sale } = sceneOf(state);
      const [kind, update] = mail;
      const goods = sale.items.map((item) => ({ ...item, itemId: item.id }));
      const facts = { saleId: sale.id, title: sale.title, goods, isPickup: sale.payment === 'at-pickup' };
      const event = {
        rid: orderId,
        accountId: 'Ann',
        version: 2,
        number: 1,
        updatedAtMs: Date.now(),
        ...order.amount,
        state: order.state,
        reason: order.reason,
        cause: order.cause,
        items: order.items,
        payByMs: order.payBy === null ? null : Date.parse(order.payBy),
      };
      const letter = mailOf(kind, { ...event, ...update }, facts, { language: 'en', timeZone: 'UTC' }, gatewayUrl);
      expect(letter.heading).toBe(title.replace(/\.$/, ''));
      for (const text of [detail, `Order: ${number}`]) expect(plainText(letter)).toContain(text);
      expect(letter.button?.label === 'Pay now').toBe(isToPay);
    });
});

describe('the pages of an order', () => {
  it.each([
    ['shipped', '/#/sale/S1', looks[0]],
    ['ready to collect', '/#/sale/S1', looks[1]],
    ['codes ready', '/#/sale/S1', looks[3]],
    ['address missing', '/#/orders', looks[0]],
    ['ready to collect', '/#/orders', looks[3]],
    ['codes ready', '/#/orders', looks[2]],
    ['confirming', '/?pay=pay-1', looks[0]],
  ] as const)('fit a phone and a desktop, and axe finds nothing: %s at %s', async (name, address, look) => {
    const state = orderStates[name]!;
    const page = await open(sceneOf(state), address, look, state.payPage);
    if (state.kind) await page.getByRole('button', { name: /Show codes|查看券码/ }).click();
    const last = { shipped: '[data-status=shipped]', 'address missing': 'form', confirming: 'footer a' };
    await page
      .locator(Object.entries(last).find(([one]) => one === name)?.[1] ?? '.qr-code')
      .first()
      .waitFor();
    expect(
      await layoutErrors(page, `order-${name}-${/sale|orders|pay/.exec(address)?.[0]}`.replaceAll(' ', '-')),
    ).toEqual([]);
  });

  it('show a voucher as a QR code, and copy it by keyboard', async () => {
    const made = sceneOf(orderStates['codes ready']!);
    const [code = ''] = made.order.codes ?? [];
    const page = await open(made, '/#/sale/S1');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByRole('button', { name: 'Show codes' }).press('Enter');
    const drawn = await page
      .getByRole('img', { name: `QR code of ${code}` })
      .locator('path')
      .getAttribute('d');
    expect(renderSVG(code, { border: 4 })).toContain(`d="${drawn}"`);
    await page.locator('.codes h3:focus').waitFor();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByText('Copied').waitFor();
    expect(await page.evaluate('navigator.clipboard.readText()')).toBe(code);

    await page.evaluate("navigator.clipboard.writeText = () => Promise.reject(new Error('denied')), null");
    await page.keyboard.press('Enter');
    await page.getByText('The code is selected and ready to copy.').waitFor();
    expect(await page.evaluate('String(getSelection())')).toBe(code);
  });

  it.each(['/#/sale/S1', '/#/orders'])('notice a parcel that leaves while %s is open', async (address) => {
    const made = sceneOf(orderStates['paid']!);
    const page = await open(made, address);
    await page.getByText('The shop is preparing your items.').waitFor();
    made.orders = [sceneOf(orderStates['shipped']!).order];
    await wake(page);
    await expectText(page.locator('.order-state'), 'Your order is on its way.');
    expect(await page.getByText('preparing').count()).toBe(0);
  });

  it('keep the shop in My orders for a buyer who is not logged in', async () => {
    const made = sceneOf(orderStates['paid']!);
    made.account = null;
    made.sales = [{ ...made.sale, state: 'OPEN' }];
    await expectShop(await open(made, '/#/orders'));
  });
});
