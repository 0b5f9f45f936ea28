import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { buttonOf, shows } from '../../support/storefront.js';
import { layoutFaults, looks, SceneTabs, type FakeGateway } from '../scene-tabs.js';
import { fake } from './fake.js';
import { scene, scenes, type Scene } from './scenes.js';

const email = 'ann@shop.example';
const loginId = 'a'.repeat(22);
const inAnHour = (): string => new Date(Date.now() + 3.6e6).toISOString();

/** A gateway whose code is `123 456`, and that sends two codes. @param requests gets the bodies of the requests for codes */
function withMailLogin(made: Scene, kind = 'none', requests: object[] = []): FakeGateway {
  const gateway = fake({ ...made, account: null });
  const token = `e30.${Buffer.from(JSON.stringify({ sub: email })).toString('base64url')}.x`;
  const answers: Record<string, (body: Record<string, string>) => object> = {
    '/v1/login': () => ({ kind, mail: true }),
    '/v1/login/code': (body) => {
      if (body['email'] !== email) return { code: 'INVALID_REQUEST' };
      if (requests.push(body) > 2) return { code: 'RATE_LIMITED', retryAfterMs: 400_000 };
      return { loginId, email, expiresAt: inAnHour() };
    },
    '/v1/login/token': ({ code }) =>
      code === '123 456'
        ? { token, accountId: email, expiresAt: inAnHour() }
        : { code: 'UNAUTHENTICATED', triesLeft: code === '000000' ? 0 : 4 },
  };
  return {
    ...gateway,
    answer: (route) => {
      const json = answers[new URL(route.request().url()).pathname]?.(route.request().postDataJSON());
      if (!json) return gateway.answer(route);
      return route.fulfill('code' in json ? { status: 400, json: { ...json, type: 'urn' } } : { json });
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
    const [made, requests] = [scene(), []];
    const page = await tabs.open(withMailLogin(made, 'none', requests), '/#/sale/S1', looks[0]);
    await buttonOf(page, 'Buy Stoneware mug').click();
    await type(page, 'ann');
    await shows(page, 'Enter an email address');
    await type(page, email);
    await shows(page, `We sent a code to ${email}`);
    expect(await page.getByLabel('Login code').getAttribute('autocomplete')).toBe('one-time-code');
    await type(page, '111111');
    await shows(page, 'This code is incorrect. 4 tries left.');
    expect(await layoutFaults(page, 'mail-login-sheet')).toEqual([]);
    await type(page, '000000');
    await shows(page, 'This code has expired');
    for (const text of ['We sent another code', 'Try again in 7 minutes']) {
      await buttonOf(page, 'Send a new code').click();
      await shows(page, text);
    }
    expect(requests.slice(0, 2)).toEqual([
      { email, language: 'en' },
      { email, language: 'en', loginId },
    ]);
    await type(page, '123 456');
    await shows(page, 'Reserved for you. Please pay in time.');
    expect(await layoutFaults(page, 'mail-login-done')).toEqual([]);
  });

  it('is offered before the opening, and still waits for the code after a reload', async () => {
    const page = await tabs.open(withMailLogin(scenes['before']!(), 'openid-connect'), '/#/sale/S1', looks[2]);
    await shows(page, '请在开始前登录');
    await page.getByLabel('邮箱地址').fill(email);
    expect(await layoutFaults(page, 'mail-login-before')).toEqual([]);
    await page.keyboard.press('Enter');
    await shows(page, `验证码已发送至 ${email}`);
    await page.reload();
    await shows(page, `验证码已发送至 ${email}`);
    expect(await layoutFaults(page, 'mail-login-code')).toEqual([]);
    await buttonOf(page, '更换邮箱').click();
    await buttonOf(page, '其他登录方式').click();
    expect(await page.locator('.login button').allTextContents()).toEqual(['登录', '用邮箱登录']);
  });
});
