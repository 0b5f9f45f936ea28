import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Schemas } from '@floodgate/client';
import type { Page, Route } from 'playwright-core';
import { withPicturesOnFailure } from '../../support/browser/picture.js';
import { layoutErrors, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { scene } from './scenes.js';
import { shopUrl, fake } from './fake.js';

type PageResponse = Partial<Schemas['PaymentPage']>;
type PageRequest = Schemas['PaymentPageRequest'];

const open: Schemas['PaymentPage'] = {
  paymentId: 'pay-1',
  provider: 'alipay',
  providers: ['alipay', 'wechat-pay', 'stripe'],
  shop: 'Hearth & Home <b>',
  goods: [
    { title: 'Glass star T-light holder with a chain of brass, in a gift box', quantity: 2 },
    { title: '青瓷茶杯', quantity: 1 },
  ],
  amount: { amount: 4_900, currency: 'CNY' },
  expiresAt: new Date(Date.now() + 900_000).toISOString(),
  state: 'open',
  order: 'payable',
  replacedBy: null,
  returnUrl: `${shopUrl}/basket`,
  way: null,
};
const atWechat: PageResponse = { paymentId: 'pay-2', provider: 'wechat-pay' };
const withCode: PageResponse = { ...atWechat, way: { kind: 'code', text: 'weixin://wxpay/bizpayurl?pr=p4lpSuKzz' } };

describe('the payment page', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  /** @param answer what differs from an open payment */
  function show(
    respond: (requested: PageRequest) => PageResponse | Promise<PageResponse>,
    look: Look = looks[0],
  ): Promise<Page> {
    const files = fake(scene({}, { account: null }), '<title>Shop</title>');
    const serve = async (route: Route): Promise<void> =>
      route.request().url().endsWith('/page')
        ? route.fulfill({ json: { ...open, ...(await respond(route.request().postDataJSON())) } })
        : files.answer(route);
    return tabs.open({ ...files, answer: serve }, '/?pay=pay-1', look);
  }
  /** Makes the page look at once, as if the buyer came back to its tab. */
  const wake = (page: Page) =>
    page.evaluate(() => (globalThis as any).document.dispatchEvent(new Event('visibilitychange')));

  it.each<[string, PageResponse, Look, string]>([
    ['choice', { shipping: { amount: 800, currency: 'CNY' }, inclTax: true }, looks[0], 'How would you like to pay?'],
    ['code', withCode, looks[1], '微信扫码支付'],
    ['closing', { state: 'over', order: 'closing' }, looks[2], '正在确认订单状态'],
    ['declined', { state: 'over' }, looks[3], 'Your order is still reserved.'],
  ])('names shop and goods, has a way back, and fits a phone and a desktop: %s', (name, response, look, text) =>
    withPicturesOnFailure(`pay-${name}`, tabs.pages, async () => {
      const page = await show(() => response, look);
      await page.getByText(text).waitFor();
      expect(await page.locator('main').textContent()).toMatch(/^Hearth & Home <b>.*gift box× 2青瓷茶杯× 1/);
      expect(await page.locator('main').getByRole('link').getAttribute('href')).toBe(open.returnUrl);
      expect(
        await page
          .locator('.sum')
          .getByText(/incl\. VAT|含税/)
          .count(),
      ).toBe(response.inclTax ? 1 : 0);
      expect(await layoutErrors(page, `pay-${name}`)).toEqual([]);
    }),
  );

  it('keeps the QR code when a late response about the replaced payment arrives, and then notices the money', async () => {
    let look = (): PageResponse | Promise<PageResponse> => ({});
    const page = await show(({ provider }) => (provider ? withCode : look()));
    const wechat = page.getByRole('button', { name: /^WeChat Pay/ });
    await wechat.waitFor();

    const late = Promise.withResolvers<PageResponse>();
    const requested = Promise.withResolvers<void>();
    look = () => {
      requested.resolve();
      return late.promise;
    };
    await wake(page);
    await requested.promise;
    look = () => atWechat;
    await wechat.click();
    await page.getByRole('img', { name: 'Scan with WeChat' }).waitFor();
    const arrived = page.waitForResponse('**/pay-1/page');
    late.resolve({ state: 'over' });
    await (await arrived).finished();
    await wake(page);
    expect(await page.locator('h2').allTextContents()).toEqual(['Scan with WeChat', 'Other ways to pay']);

    look = () => ({ ...atWechat, state: 'paid', order: 'paid' });
    await wake(page);
    await page.waitForURL(open.returnUrl!);
  });
});
