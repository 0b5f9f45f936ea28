import { afterAll, afterEach, beforeAll, expect, it } from '@jest/globals';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { Api } from '../../support/api.js';
import { accessibilityErrors, startBrowser } from '../../support/browser/browser.js';
import { takePicture } from '../../support/browser/picture.js';
import type { Platform } from '../../support/platform.js';
import { buttonOf, logIn, shows } from '../../support/browser/storefront.js';

const price = { amount: 12_900, currency: 'CNY' };
const phone: BrowserContextOptions = {
  locale: 'zh-CN',
  viewport: { width: 390, height: 844 },
  userAgent: 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 Safari/604.1',
};
const inWechat: BrowserContextOptions = { ...phone, userAgent: `${phone.userAgent} MicroMessenger/8.0.61` };
const computer: BrowserContextOptions = { locale: 'en-GB', viewport: { width: 1_280, height: 800 } };

export function walletTests(platformOf: () => Platform): void {
  let platform: Platform;
  let api: Api;
  let browser: Browser;
  let saleId: string;
  beforeAll(async () => {
    platform = platformOf();
    browser = await startBrowser();
    api = new Api(platform.run);
    saleId = (await api.armedSale([{ title: 'Lamp', quota: 20, price }])).id;
  });
  afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
  afterAll(() => browser?.close());

  /** A buyer who has reserved the lamp, and pressed "Pay" in the storefront. */
  async function onPaymentPage(device: BrowserContextOptions): Promise<{ page: Page; isPaid: () => Promise<unknown> }> {
    const buyer = api.buyer();
    const context = await logIn(browser, buyer, { device });
    const page = await context.newPage();
    await page.goto(`${platform.run.gatewayUrl}/#/sale/${saleId}`);
    const isChinese = device.locale === 'zh-CN';
    await buttonOf(page, isChinese ? /立即抢购/ : 'Buy Lamp')
      .first()
      .click();
    await buttonOf(page, isChinese ? /付款/ : 'Pay CN¥129.00').click();
    await page.waitForURL(/\?pay=/);
    const isPaid = async (): Promise<unknown> => {
      await shows(page, isChinese ? '感谢您的购买，正在返回商家页面。' : 'Thank you! Taking you back to the shop…');
      await page.waitForURL(/\/sale\//);
      const { body } = await api.call('GET', `/v1/sales/${saleId}/reservations`, { token: buyer.token });
      return body.items.map(({ state }: { state: string }) => state);
    };
    return { page, isPaid };
  }

  it.each([
    ['en-GB', /^WeChat Pay/, 'Scan with WeChat'],
    ['zh-CN', /^微信支付/, '微信扫码支付'],
  ])(
    'on a computer WeChat Pay shows a QR code, and the page notices the payment by itself (%s)',
    async (locale, name, scan) => {
      const { page, isPaid } = await onPaymentPage({ ...computer, locale });
      await buttonOf(page, name).waitFor();
      await takePicture(page, `pay-choice-1280-${locale}`);
      expect(await accessibilityErrors(page)).toEqual([]);
      const responded = page.waitForResponse(async (one) => (await one.json().catch(() => null))?.way?.kind === 'code');
      await buttonOf(page, name).click();
      await shows(page, scan);
      await takePicture(page, `pay-code-1280-${locale}`);
      expect(await accessibilityErrors(page)).toEqual([]);
      const { way } = await (await responded).json();
      expect(await api.buyer().settle(way.text, { outcome: 'capture' })).toBe(202);
      expect(await isPaid()).toEqual(['PAID']);
    },
  );

  it('on a computer Alipay opens its own page, also after another provider was chosen', async () => {
    const { page, isPaid } = await onPaymentPage(computer);
    await buttonOf(page, /^WeChat Pay/).click();
    await shows(page, 'Scan with WeChat');
    await buttonOf(page, /^Alipay/).click();
    await page.waitForURL(/checkout/);
    await buttonOf(page, 'Pay').click();
    await page.getByText('Back to the shop').click();
    expect(await isPaid()).toEqual(['PAID']);
  });

  it.each([
    ['支付宝', 'zh-CN'],
    ['微信支付', 'zh-CN'],
    ['Alipay', 'en-GB'],
  ])("in a phone's browser %s opens, and the buyer returns to the shop", async (name, locale) => {
    const { page, isPaid } = await onPaymentPage({ ...phone, locale });
    await buttonOf(page, new RegExp(`^${name}`)).waitFor();
    await takePicture(page, `pay-choice-390-${locale}`);
    expect(await accessibilityErrors(page)).toEqual([]);
    await buttonOf(page, new RegExp(`^${name}`)).click();
    await page.waitForURL(/checkout/);
    await buttonOf(page, 'Pay').click();
    await page.getByText('Back to the shop').click();
    expect(await isPaid()).toEqual(['PAID']);
  });

  it('inside WeChat its own window opens over the page, and Alipay asks for another browser', async () => {
    const { page, isPaid } = await onPaymentPage(inWechat);
    await page.exposeFunction('payInWechat', (prepayId: string) =>
      api.buyer().settle(`${platform.run.sandboxPayment.url}/checkout/${prepayId}`, { outcome: 'capture' }),
    );
    await page.addInitScript(() => {
      const invoke = async (_name: string, { package: content }: any, done: (response: object) => void) => {
        await (globalThis as any).payInWechat(content.replace('prepay_id=', ''));
        done({ err_msg: 'get_brand_wcpay_request:ok' });
      };
      Object.assign(globalThis, { WeixinJSBridge: { invoke } });
    });
    await buttonOf(page, /^支付宝/).click();
    await shows(page, /微信内无法打开支付宝/);
    // WeChat first says who the buyer is, on a page of its own that leads back at once.
    await buttonOf(page, /^微信支付/).click();
    expect(await isPaid()).toEqual(['PAID']);
  });
}
