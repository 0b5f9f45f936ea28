import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from '@jest/globals';
import { createClient, logInWithCode, requestLoginCode, type Client } from '@floodgate/client';
import type { ReceivedMail } from '../../../tools/local-platform/src/mailbox/mailbox-page.js';
import { Api, expectStatus } from '../../support/api.js';
import { startBrowser } from '../../support/browser/browser.js';
import { eventually } from '../../support/eventually.js';
import { takePicture } from '../../support/browser/picture.js';
import { startLockOut } from '../../support/traffic/lock-out.js';
import type { Platform } from '../../support/platform.js';
import { buttonOf, shows } from '../../support/browser/storefront.js';

/** More than each limit of an address. The environment variable DRILL_BUYERS changes this value. */
const crowd = Number(process.env['DRILL_BUYERS'] ?? 400);
const floodRequestsMin = 2_000;

export function loginTests(platformOf: () => Platform): void {
  let platform: Platform;
  let api: Api;
  beforeAll(() => {
    platform = platformOf();
    api = new Api(platform.run);
  });

  const mailsTo = async (email = ''): Promise<ReceivedMail[]> =>
    (await (await fetch(`${platform.run.mailbox!.url}/mails?to=${email}`)).json()) as ReceivedMail[];
  const logOf = (file: string): string => readFileSync(path.join(platform.logDir, file), 'utf8');

  /** @param count the number of the mail to this address */
  async function codeFor(email: string, count = 1): Promise<string> {
    await eventually(async () => expect(await mailsTo(email)).toHaveLength(count));
    return /^\d{6,}$/m.exec((await mailsTo(email))[0]!.text)![0];
  }

  const clientAt = (address: string): Client =>
    createClient({
      url: platform.run.gatewayUrl,
      fetch: (url, init) => {
        const headers = new Headers(init.headers);
        headers.set('x-forwarded-for', address);
        return fetch(url, { ...init, headers });
      },
    });

  it("a buyer with a merchant's address logs in, buys, and gets the mail about the order, but no right of the merchant", async () => {
    const email = 'ann@shop.example';
    const sale = await api.armedSale([{ title: 'Lamp', quota: 5 }]);
    expectStatus(200, await api.call('GET', '/v1/admin/sales', { token: api.as(email, 'merchant') }));
    const browser = await startBrowser();
    try {
      const page = await browser.newPage({ locale: 'en-GB', viewport: { width: 390, height: 844 } });
      await page.goto(`${platform.run.gatewayUrl}/sale/${sale.id}`);
      await buttonOf(page, 'Log in').click();
      await page.getByLabel('Email address').fill('Ann@Shop.example');
      await page.keyboard.press('Enter');
      const code = await codeFor(email);
      await page.getByLabel('Login code').fill(` ${code.slice(0, 3)} ${code.slice(3)} `);
      await page.getByTitle(email).waitFor();
      await buttonOf(page, 'Buy Lamp').click();
      await shows(page, 'You got it!');
      await eventually(async () => expect((await mailsTo(email))[0]!.subject).toContain('Lamp'));
      const { token } = JSON.parse((await page.evaluate(() => localStorage.getItem('floodgate login ')))!);
      expect((await api.call('GET', '/v1/admin/sales', { token })).status).toBe(403);
      for (const file of readdirSync(platform.logDir))
        expect(logOf(file)).not.toMatch(new RegExp(`(?<![\\w.])${code}(?!\\w)|${email}`, 'i'));
      await page.goto(`${platform.run.gatewayUrl}/console/`);
      await page.getByLabel('Access token').fill(token.slice(0, -2));
      await page.keyboard.press('Enter');
      await shows(page, 'This token is invalid');
      await page.getByLabel('Access token').fill(api.as(email, 'merchant'));
      await page.keyboard.press('Enter');
      await page.getByLabel('Access token').waitFor({ state: 'detached' });
      for (const [name, place] of Object.entries({ mailbox: '/', 'login-mail': '/mails/1' })) {
        await page.goto(platform.run.mailbox!.url + place);
        await takePicture(page, name);
      }
    } finally {
      await browser.close();
    }
  });

  it('the messages to an account that is no address go to the log', async () => {
    const sale = await api.armedSale([{ title: 'Kettle', quota: 5 }]);
    await api.buyer('bob').reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]);
    await eventually(() => expect(logOf('notification.log')).toContain('Kettle'));
  });

  it('the client solves the puzzle for an address that has had many codes', async () => {
    const client = clientAt('203.0.113.1');
    const email = 'often@shop.example';
    for (const count of [1, 2, 3]) {
      await requestLoginCode(client, { email });
      await codeFor(email, count);
    }
    const pending = await requestLoginCode(client, { email });
    if (!pending.ok) throw new Error(pending.detail);
    const code = await codeFor(email, 4);
    expect(code).toHaveLength(10);
    expect(await logInWithCode(client, pending.value, code)).toMatchObject({ value: { accountId: email } });
    expect(await logInWithCode(client, pending.value, code)).toMatchObject({ code: 'UNAUTHENTICATED', triesLeft: 0 });
  });

  it('a flood of requests from one client sends a few mails, and another buyer gets a code meanwhile', async () => {
    const flooder = clientAt('203.0.113.2');
    const before = (await mailsTo()).length;
    const startedMs = performance.now();
    let sent = 0;
    let isBuyerWaiting = true;
    const goesOn = (): boolean => isBuyerWaiting || sent < floodRequestsMin;
    const flood = Array.from({ length: 20 }, async () => {
      while (goesOn())
        await flooder.request('/v1/login/code', { method: 'POST', body: { email: `victim${sent++}@shop.example` } });
    });
    try {
      await eventually(() => expect(sent).toBeGreaterThan(500));
      const buyer = clientAt('203.0.113.3');
      expect(await requestLoginCode(buyer, { email: 'bo@shop.example' })).toMatchObject({ ok: true });
      await codeFor('bo@shop.example');
    } finally {
      isBuyerWaiting = false;
      await Promise.all(flood);
    }
    const minutes = (performance.now() - startedMs) / 60_000;
    expect((await mailsTo()).length - before - 1).toBeLessThanOrEqual(5 + minutes);
  }, 240_000);

  it(`${crowd} buyers behind one address log in, and so does one whom 20 clients try to lock out`, async () => {
    // One machine solves the puzzles of all phones. login-limits.spec.ts shows that their real ones stay easy.
    expectStatus(200, await api.admin('operator', 'PUT', '/switches/challenge.tries-easiest', { value: 2 }));
    expectStatus(200, await api.admin('operator', 'PUT', '/switches/challenge.tries-hardest', { value: 64 }));
    const carrier = '203.0.113.9';
    const email = 'vic@shop.example';
    // Half of the attackers are the buyer's neighbours.
    const attack = startLockOut(
      email,
      Array.from({ length: 20 }, (_, at) => clientAt(at < 10 ? carrier : `198.51.100.${at}`)),
    );
    try {
      await eventually(() => expect(attack.refusals()).toBeGreaterThan(40), { timeoutMs: 60_000 });
      await Promise.all([crowdLogsIn(crowd, carrier), logsInByLink(email, carrier)]);
    } finally {
      await attack.stop();
    }
  }, 720_000);

  async function crowdLogsIn(count: number, carrier: string): Promise<void> {
    let next = 0;
    const buyers = Array.from({ length: 40 }, async () => {
      while (next < count) {
        const client = clientAt(carrier);
        const email = `buyer${next++}@shop.example`;
        expect(await client.request('/v1/login')).toMatchObject({ ok: true });
        const pending = await requestLoginCode(client, { email });
        if (!pending.ok) throw new Error(pending.detail);
        expect(await logInWithCode(client, pending.value, await codeFor(email))).toMatchObject({ ok: true });
      }
    });
    await Promise.all(buyers);
  }

  /** The buyer gets no code, and opens the link in the newest mail after a scanner has opened it. */
  async function logsInByLink(email: string, carrier: string): Promise<void> {
    const refused = await requestLoginCode(clientAt(carrier), { email });
    expect(refused).toMatchObject({ code: 'RATE_LIMITED', hasLink: true });
    await eventually(async () => expect(await mailsTo(email)).toHaveLength(8));
    const [link] = /^http\S+$/m.exec((await mailsTo(email))[0]!.text)!;
    const browser = await startBrowser();
    try {
      const scanner = await browser.newPage({ locale: 'en-GB' });
      await scanner.goto(link);
      await shows(scanner, `Log in as ${email}?`);
      const page = await browser.newPage({ locale: 'en-GB', extraHTTPHeaders: { 'x-forwarded-for': carrier } });
      await page.goto(link);
      await buttonOf(page, 'Log in').click();
      await page.getByTitle(email).waitFor();
    } finally {
      await browser.close();
    }
  }
}
