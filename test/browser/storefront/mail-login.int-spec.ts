import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { loginLinkHash, type ReservationItem } from '@floodgate/client';
import type { Page } from 'playwright-core';
import { repositoryRoot } from '../../../tools/local-platform/src/config.js';
import { buttonOf, shows } from '../../support/browser/storefront.js';
import { gatewayUrl, german, layoutErrors, looks, SceneTabs, type FakeGateway } from '../scene-tabs.js';
import { dropScenes } from './drop-scenes.js';
import { fake, shopUrl } from './fake.js';
import { realShop } from './real-shop.js';
import { scene, scenes, type Scene } from './scenes.js';

const email = 'ann@shop.example';
const loginId = 'a'.repeat(22);
const secret = 's'.repeat(43);
const inAnHour = (): string => new Date(Date.now() + 3.6e6).toISOString();

/** The storefront as the gateway serves it at the path of a sale. */
const salePage = (): string =>
  readFileSync(path.join(repositoryRoot(), 'dist/storefront/index.html'), 'utf8')
    .replaceAll('="./', '="/')
    .replace('<title>', '<meta name="floodgate-home" content="/"><title>');

const shopPage = `<!doctype html><html lang="en"><title>Shop</title><meta name="viewport" content="width=device-width">
  <script type="module" src="${gatewayUrl}/floodgate-sale.js"></script><main><floodgate-sale sale="S1"></floodgate-sale></main>`;

function fourEach(): Scene {
  const made = realShop(scene());
  made.sale.limits = { perAccount: 4 };
  for (const item of made.sale.items) Object.assign(item, { perAccount: null, productLimit: undefined });
  return made;
}

async function continueAtShop(page: Page): Promise<Page> {
  const [tab] = await Promise.all([page.waitForEvent('popup'), buttonOf(page, 'Continue on shop.localhost').click()]);
  return tab;
}

/** A gateway whose code is `123 456`, and that sends two codes. @param requests gets the bodies of the requests for codes, and of links */
function withMailLogin(made: Scene, kind = 'none', requests: object[] = []): FakeGateway {
  const gateway = fake({ ...made, account: null }, shopPage);
  const token = `e30.${Buffer.from(JSON.stringify({ sub: email })).toString('base64url')}.x`;
  const responses: Record<string, (body: Record<string, string>) => object> = {
    '/v1/login': () => ({ kind, mail: true }),
    '/v1/login/code': (body) => {
      if (body['email'] === 'down@shop.example') return { code: 'UNAVAILABLE' };
      if (body['email'] !== email) return { code: 'INVALID_REQUEST' };
      if (requests.push(body) > 2) return { code: 'RATE_LIMITED', retryAfterMs: 400_000, hasLink: requests.length > 3 };
      return { loginId, email, expiresAt: inAnHour(), codeLength: 6 };
    },
    '/v1/login/link': (body) =>
      requests.push(body) === 1
        ? { token, accountId: email, expiresAt: inAnHour(), returnUrl: body['returnUrl'] }
        : { code: 'UNAUTHENTICATED' },
    '/v1/login/token': ({ code }) =>
      code === '123 456'
        ? { token, accountId: email, expiresAt: inAnHour() }
        : { code: 'UNAUTHENTICATED', triesLeft: code === '000000' ? 0 : 4 },
  };
  return {
    ...gateway,
    answer: (route) => {
      const { pathname } = new URL(route.request().url());
      if (pathname === '/sale/S1') return route.fulfill({ contentType: 'text/html', body: salePage() });
      const json = responses[pathname]?.(route.request().postDataJSON());
      if (!json) return gateway.answer(route);
      const headers = { 'access-control-allow-origin': '*' };
      return route.fulfill(
        'code' in json ? { status: 400, headers, json: { ...json, type: 'urn' } } : { headers, json },
      );
    },
  };
}

async function type(page: Page, text: string): Promise<void> {
  await page.locator('.login input:focus').fill(text);
  await page.keyboard.press('Enter');
}

describe('the login by mail', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  it('says what is wrong at each step, and then continues the press that needed it', async () => {
    const made = scene();
    const requests: object[] = [];
    const page = await tabs.open(withMailLogin(made, 'none', requests), '/#/sale/S1', looks[0]);
    await buttonOf(page, 'Buy Stoneware mug').click();
    await type(page, 'ann');
    await shows(page, 'Enter an email address');
    await type(page, 'down@shop.example');
    await shows(page, "We can't send emails right now");
    await type(page, email);
    await shows(page, `We sent a code to ${email}`);
    expect(await page.getByLabel('Login code').getAttribute('autocomplete')).toBe('one-time-code');
    await type(page, '111111');
    await shows(page, 'This code is incorrect. 4 tries left.');
    expect(await layoutErrors(page, 'mail-login-sheet')).toEqual([]);
    await type(page, '000000');
    await shows(page, 'This code is no longer valid');
    for (const text of ['We sent another code', 'Try again in 7 minutes', 'Use the link in our latest email']) {
      await buttonOf(page, 'Send a new code').click();
      await shows(page, text);
    }
    const items = [{ itemId: 'S1-2', quantity: 1 }];
    expect(requests.slice(0, 2)).toEqual([
      { email, language: 'en', saleId: 'S1', items },
      { email, language: 'en', saleId: 'S1', items, loginId },
    ]);
    expect(await layoutErrors(page, 'mail-login-limited')).toEqual([]);
    await page.getByLabel('Login code').fill('123 456');
    await shows(page, 'You got it!');
    expect(await layoutErrors(page, 'mail-login-done')).toEqual([]);
  });

  it('shows the wait for the email, also after a reload, and continues when it is sent', async () => {
    const page = await tabs.open(withMailLogin(scenes['before']!()), '/#/sale/S1', looks[0]);
    let waitMs = 1_799_000;
    let state = 'waiting';
    const wait = () => ({ waitMs, expiresAt: inAnHour() });
    await page.route('**/v1/login/code', (route) => route.fulfill({ json: { loginId, email, ...wait() } }));
    await page.route('**/v1/login/code/status', (route) => route.fulfill({ json: { state, ...wait() } }));
    const longWait = page.getByText(/send your code to ann@shop\.example in about (?:30|2\d) minutes/);
    await buttonOf(page, 'Log in').click();
    await type(page, email);
    await longWait.waitFor();
    await page.reload();
    await longWait.waitFor();
    expect(await buttonOf(page, 'Send a new code').count()).toBe(0);
    expect(await layoutErrors(page, 'mail-login-queued')).toEqual([]);

    waitMs = 5_000;
    await buttonOf(page, 'Use another address').click();
    await type(page, email);
    await shows(page, 'within a minute');
    state = 'sent';
    // The form checks after six to seven seconds.
    await page.getByText(`We sent a code to ${email}`).waitFor({ timeout: 30_000 });
  });

  it('is offered before the opening, and still waits for the code in a new tab', async () => {
    const page = await tabs.open(withMailLogin(scenes['before']!(), 'openid-connect'), '/#/sale/S1', looks[2]);
    await shows(page, '登录后即可预约排队');
    await buttonOf(page, '登录').click();
    await page.getByLabel('邮箱地址').fill(email);
    expect(await layoutErrors(page, 'mail-login-before')).toEqual([]);
    await page.keyboard.press('Enter');
    await shows(page, `验证码已发送至 ${email}`);
    await page.evaluate(() => sessionStorage.clear());
    await page.reload();
    await buttonOf(page, '登录').click();
    await shows(page, `验证码已发送至 ${email}`);
    expect(await layoutErrors(page, 'mail-login-code')).toEqual([]);
    await buttonOf(page, '更换邮箱').click();
    await buttonOf(page, '其他登录方式').click();
    expect(await page.locator('.login button').allTextContents()).toEqual(['登录', '邮箱登录']);
  });

  it.each([
    ['ends on all devices by a press', 204],
    ['is forgotten if another device has ended it', 401],
  ])('%s', async (_, status) => {
    const gateway = fake(scene());
    const respond: FakeGateway['answer'] = (route) =>
      route.request().method() === 'DELETE' && route.request().url().endsWith('/v1/me/logins')
        ? route.fulfill({ status })
        : gateway.answer(route);
    const page = await tabs.open({ ...gateway, answer: respond }, '/#/orders', looks[0]);
    await buttonOf(page, 'Log out everywhere').waitFor();
    expect(await layoutErrors(page, 'log-out-everywhere')).toEqual([]);
    await buttonOf(page, 'Log out everywhere').click();
    await page.locator('.login').waitFor();
  });

  it('keeps the size in another browser, but leaves joining to the buyer', async () => {
    const requests: object[] = [];
    const made = dropScenes.guest();
    const page = await tabs.open(withMailLogin(made, 'none', requests), '/sale/S1', looks[0]);
    await page.getByRole('radio', { name: '42', exact: true }).check();
    await buttonOf(page, 'Join the queue').click();
    await type(page, email);
    await page.locator('#login-code').waitFor();
    const items = [{ itemId: 'S1-42', quantity: 1 }];
    expect(requests).toMatchObject([{ saleId: 'S1', items }]);

    const other = await tabs.open(withMailLogin(made), `/sale/S1${loginLinkHash({ email, secret }, items)}`, looks[0]);
    await buttonOf(other, 'Log in').click();
    await buttonOf(other, 'Join the queue: Trail Runner (42)').click({ trial: true });
  });

  it('keeps the quantity of a guest who logs in before pressing Buy', async () => {
    const requests: object[] = [];
    const made = fourEach();
    made.sale.firstCome = true;
    const page = await tabs.open(withMailLogin(made, 'none', requests), '/sale/S1', looks[0]);
    await page.getByRole('radio', { name: '42', exact: true }).check();
    await page.locator('.buy').getByRole('combobox').selectOption('2');
    await page.reload();
    await page.getByRole('button', { name: 'Log in', exact: true }).click();
    await type(page, email);
    await page.locator('#login-code').waitFor();
    expect(requests).toMatchObject([{ items: [{ itemId: expect.stringMatching(/42$/), quantity: 2 }] }]);
  });

  it("continues on the shop's own page, with the size and the quantity that the guest had chosen", async () => {
    const requests: object[] = [];
    const made = fourEach();
    const page = await tabs.open(withMailLogin(made, 'none', requests), '/blank', looks[0]);
    await page.goto(`${shopUrl}/drop?p=7`);
    await page.getByRole('radio', { name: '42', exact: true }).check();
    await page.getByRole('combobox').selectOption('2');
    await page.locator('.main').click();
    await type(page, email);
    await page.locator('#login-code').waitFor();
    const items = [{ itemId: expect.stringMatching(/42$/), quantity: 2 }];
    expect(requests).toMatchObject([{ saleId: 'S1', items, returnUrl: `${shopUrl}/drop?p=7` }]);

    // An email app's browser knows nothing of the first visit.
    await page.evaluate('localStorage.clear(), sessionStorage.clear()');
    const link = { email, secret, returnUrl: `${shopUrl}/drop?p=7` };
    await page.goto(
      `${gatewayUrl}/sale/S1${loginLinkHash(link, (requests.pop() as { items: ReservationItem[] }).items)}`,
    );
    await buttonOf(page, 'Log in').click();
    await shows(page, "You're logged in");
    expect(await layoutErrors(page, 'mail-login-return')).toEqual([]);
    const shop = await continueAtShop(page);
    await shop.getByTitle(email).waitFor();
    expect([requests, shop.url()]).toEqual([[link], link.returnUrl]);
    expect(await shop.getByRole('radio', { name: '42', exact: true }).isChecked()).toBe(true);
    expect([await shop.getByRole('combobox').inputValue(), made.reservations]).toEqual(['2', []]);
    expect(await layoutErrors(shop, 'mail-login-continued')).toEqual([]);
    await shop.evaluate('localStorage.clear()');
    await shop.close();
  });

  it("gives the login to no other site that the shop's page forwards to", async () => {
    const gateway = withMailLogin(scene());
    const otherUrl = 'http://other.localhost:5173/';
    const pages: Record<string, string> = {
      [`${shopUrl}/out`]: `<script>location.replace('${otherUrl}' + location.hash)</script>`,
      [otherUrl]: `<script>got = []; onmessage = ({ data }) => got.push(data); opener.postMessage('floodgate-login-request', '*')</script>`,
    };
    const answer: FakeGateway['answer'] = (route) => {
      const body = pages[route.request().url()];
      return body ? route.fulfill({ contentType: 'text/html', body }) : gateway.answer(route);
    };
    const hash = loginLinkHash({ email, secret, returnUrl: `${shopUrl}/out` });
    const page = await tabs.open({ ...gateway, answer }, `/sale/S1${hash}`, looks[0]);
    await buttonOf(page, 'Log in').click();
    // Messages arrive in order, so this one follows any answer.
    await page.evaluate(`onmessage = ({ source }) => setTimeout(() => source.postMessage('last', '*')), null`);
    const other = await continueAtShop(page);
    await other.waitForFunction(`globalThis.got?.includes('last')`);
    expect([await other.evaluate('got'), other.url()]).toEqual([['last'], `${otherUrl}#login=floodgate&sale=S1`]);
    await other.close();
  });

  it('has a link that only a press uses, and that leads to the sale', async () => {
    const requests: object[] = [];
    const link = `/${loginLinkHash({ email, secret })}`;
    const page = await tabs.open(withMailLogin(scene(), 'none', requests), `/sale/S1${link.slice(1)}`, looks[0]);
    await shows(page, `Log in as ${email}?`);
    await page.getByRole('banner').getByText('Hearth & Home').waitFor();
    expect(await layoutErrors(page, 'mail-login-link')).toEqual([]);
    expect(requests).toEqual([]);
    await buttonOf(page, 'Log in').click();
    await page.getByTitle(email).waitFor();
    await buttonOf(page, 'Buy Stoneware mug').waitFor();
    expect([requests, page.url()]).toEqual([[{ email, secret }], `${gatewayUrl}/sale/S1`]);

    const again = await tabs.open(withMailLogin(scene(), 'none', requests), link, german);
    await buttonOf(again, 'Anmelden').click();
    await shows(again, 'Dieser Link ist abgelaufen');
    expect(await layoutErrors(again, 'mail-login-link-spent')).toEqual([]);
    await buttonOf(again, 'Weiter').click();
    await again.getByLabel('E-Mail-Adresse').waitFor();
  });
});
