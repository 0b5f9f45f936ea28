import { loginLinkHash, orderNumber } from '@floodgate/client';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { inState, openState, pair } from './buyer-states.js';
import { fake, shopUrl, tokenOf } from './fake.js';
import { realShop } from './real-shop.js';
import { reservation, scene, scenes, withRecipient } from './scenes.js';

const phone = { ...looks[0], viewport: { width: 390, height: 664 } };
const email = 'ann@mail.example';
const providerUrl = `${gatewayUrl}/blank`;

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

const wake = (page: Page) => page.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);
const payButton = (page: Pick<Page, 'getByRole'>) => page.getByRole('button', { name: /^(Order and pay|Pay) / });

/** @returns the return addresses of the payments that the page starts */
async function takePayments(page: Page): Promise<string[]> {
  const returnUrls: string[] = [];
  await page.route('**/payments', (route) => {
    returnUrls.push(route.request().postDataJSON().returnUrl);
    return route.fulfill({ status: 201, json: { redirectUrl: providerUrl } });
  });
  return returnUrls;
}

describe('a request', () => {
  it('goes on while the buyer reads My orders, also after a reload', async () => {
    const { page, made } = await openState(tabs, 'will-reserve', phone);
    await page.getByRole('link', { name: 'My orders' }).click();
    await page.reload();
    await page.getByRole('heading', { name: 'My orders' }).waitFor();
    await inState(page, 'will-reserve');
    expect(await layoutErrors(page, 'request-on-my-orders')).toEqual([]);
    await page.setViewportSize({ width: 390, height: 400 });
    await page.evaluate('scrollTo(0, 200)');
    const notice = page.locator('.state-notice');
    expect((await notice.boundingBox())!.y).toBeLessThan(0);
    made.queue!.ahead = 0;
    await wake(page);
    await inState(page, 'to-pay');
    await eventually(async () => expect((await notice.boundingBox())!.y).toBeGreaterThan(-1));
    await page.getByRole('link', { name: 'View sale' }).click();
    await payButton(page).waitFor();
    expect(made.reservations.map(({ items }) => items)).toEqual([pair]);
  });

  it("goes on in the tab that a login mail's link opens", async () => {
    const { page } = await openState(tabs, 'login-needed', phone);
    await page.locator('.main').click();
    await page.getByRole('dialog').waitFor();
    const other = await page.context().newPage();
    const expiresAt = new Date(Date.now() + 3.6e6).toISOString();
    await other.route('**/login/link', (route) =>
      route.fulfill({ json: { token: tokenOf(email), accountId: email, expiresAt } }),
    );
    await other.goto(`${gatewayUrl}/${loginLinkHash({ secret: 'b'.repeat(43), email })}`);
    await other.locator('button.primary').click();
    await other.getByRole('button', { name: 'Log out' }).first().waitFor();
    await other.goto(`${gatewayUrl}/#/sale/S1`);
    for (const tab of [other, page]) {
      await inState(tab, 'will-reserve');
      expect(await tab.locator('.news').innerText()).toContain('Ember, 42');
    }
    await other.close();
  });
});

describe('a winner', () => {
  it('who came before the opening keeps the reservation when the tab returns without a network', async () => {
    const made = scene({ state: 'ARMED', opensIn: 60, endsIn: 90, itemCount: 1 });
    const page = await tabs.open(fake(made), '/#/sale/S1', phone);
    await page.locator('.main').click();
    await inState(page, 'will-reserve');
    // The sale opens by the clock, so the page has never listed the reservations.
    made.sale.opensAt = new Date(Date.now() + 2_000).toISOString();
    await wake(page);
    await page.getByText('Getting your result').waitFor();
    made.stock.state = 'OPEN';
    await payButton(page).waitFor();
    made.offline = () => true;
    await Promise.all([page.waitForEvent('requestfailed', (one) => one.url().endsWith('/reservations')), wake(page)]);
    expect(await payButton(page).isVisible()).toBe(true);
  });

  it('who reloads before the order exists finds it', async () => {
    const made = scene({ itemCount: 1 });
    const page = await tabs.open(fake(made), '/#/sale/S1', phone);
    await page.route('**/reservations', (route) =>
      route.request().method() === 'POST' ? undefined : route.fallback(),
    );
    const sent = page.waitForRequest((one) => one.method() === 'POST' && one.url().endsWith('/reservations'));
    await Promise.all([sent, page.locator('.main').click()]);
    await page.getByText('Reserving…').waitFor();
    await Promise.all([page.waitForResponse('**/reservations'), page.reload()]);
    made.reservations.push(reservation('ORDERED'));
    await expect(payButton(page).waitFor()).resolves.toBeUndefined();
  });

  it('who opens My orders before the order exists can pay there', async () => {
    const made = scene({ itemCount: 1 });
    const page = await tabs.open(fake(made), '/#/sale/S1', phone);
    const decision = Promise.withResolvers<void>();
    await page.route('**/reservations', async (route) => {
      if (route.request().method() === 'POST') await decision.promise;
      await route.fallback();
    });
    await page.locator('.main').click();
    await page.getByText('Reserving…').waitFor();
    await page.getByRole('link', { name: 'My orders' }).click();
    await page.getByText('No orders yet').waitFor();
    made.orders = [{ ...scenes['orders']!().orders![1]!, state: 'ORDERED' }];
    decision.resolve();
    await payButton(page).waitFor();
    expect(await layoutErrors(page, 'new-order-on-my-orders')).toEqual([]);
  });

  it('whose login has ended is asked to log in and pay, but not the next user after a logout', async () => {
    const { page } = await openState(tabs, 'to-pay', phone);
    const login = await page.evaluate(() => localStorage.getItem('floodgate login ')!);
    await page.evaluate(() => localStorage.removeItem('floodgate login '));
    await page.reload();
    await inState(page, 'login-expired');
    await page.evaluate((text) => localStorage.setItem('floodgate login ', text), login);
    await page.reload();
    await inState(page, 'to-pay');
    await page.getByRole('button', { name: 'Log out' }).click();
    await expect(inState(page, 'open')).resolves.toBeUndefined();
  });

  it('whose time to pay is over reserves the same size again with one press', async () => {
    const { page, made } = await openState(tabs, 'released', phone);
    await page.getByRole('button', { name: 'Reserve again' }).click();
    await eventually(() => expect(made.reservations.map(({ items }) => items)).toEqual([pair, pair]));
  });

  it('never types under the pay bar', async () => {
    const page = await tabs.open(fake(realShop(withRecipient('ORDERED'))), '/#/sale/S1', phone);
    await page.getByLabel('Country or region').selectOption('Germany');
    for (const label of ['Full name', 'Street and number', 'Postal code', 'City']) {
      await page.getByLabel(label).focus();
      await eventually(async () => {
        const [field, bar] = await Promise.all([
          page.getByLabel(label).boundingBox(),
          page.locator('.dock').boundingBox(),
        ]);
        expect(field!.y + field!.height).toBeLessThanOrEqual(bar?.y ?? phone.viewport.height);
      });
    }
  });
});

describe('a payment', () => {
  it('leads back to a page that names the order and nothing personal, also in a browser without the login', async () => {
    const { page, made } = await openState(tabs, 'to-pay', phone);
    const returnUrls = await takePayments(page);
    await payButton(page).click();
    await page.waitForURL(providerUrl);
    const back = await tabs.open(fake({ ...made, account: null }), returnUrls[0]!.replace(gatewayUrl, ''), phone);
    await inState(back, 'returned');
    expect(back.url()).toBe(`${gatewayUrl}/#/sale/S1`);
    await back.reload();
    expect(await back.locator('.state-card').innerText()).toContain(orderNumber(made.reservations[0]!.id));
    expect(await back.getByText(/Ann Lund|Log in to buy/).count()).toBe(0);
    expect(returnUrls[0]).not.toContain(made.reservations[0]!.id);
  });

  async function payInFrame(attributes: string) {
    const element = `<script type='module' src='${gatewayUrl}/floodgate-sale.js'></script><floodgate-sale sale='S1' token-url='/token'></floodgate-sale>`;
    const shopPage = `<!doctype html><iframe width="380" height="600" ${attributes} srcdoc="${element}"></iframe>`;
    const page = await tabs.open(fake(scenes['reserved']!(), shopPage), '/blank', phone);
    await page.route('**/token', (route) => route.fulfill({ json: { token: tokenOf('Ann') } }));
    const returnUrls = await takePayments(page);
    await page.goto(`${shopUrl}/drop`);
    await payButton(page.frameLocator('iframe')).click();
    return { page, returnUrls };
  }

  it("opens in the whole window from a site builder's frame, and leads back to the shop's page", async () => {
    const { page, returnUrls } = await payInFrame('');
    await page.waitForURL(providerUrl);
    expect(returnUrls).toEqual([expect.stringContaining(`${shopUrl}/drop?floodgate-order=S1.`)]);
  });

  it('is a link if the frame may open nothing', async () => {
    const { page } = await payInFrame('sandbox="allow-scripts allow-same-origin"');
    const link = page.frameLocator('iframe').getByRole('link', { name: 'Open payment in a new tab' });
    expect(await link.getAttribute('href')).toBe(providerUrl);
  });
});
