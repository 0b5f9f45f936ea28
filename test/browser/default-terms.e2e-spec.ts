import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { Api, expectStatus } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { floodgate } from '../support/cli.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { Stage } from './console/walk/stage.js';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
/** In the zone of the browser, which is that of this process. */
const times = { opensAt: '2041-03-03T10:00', closesAt: '2041-03-03T11:00' };
const shortForm = {
  title: 'Mug hour',
  opensAt: new Date(times.opensAt).toISOString(),
  closesAt: new Date(times.closesAt).toISOString(),
  items: [{ skuId: 'mug', title: 'Mug', kind: 'goods', price: eur(1_250), quota: 50 }],
};
const savedTerms = {
  shipping: { fee: eur(490), freeFrom: null, countries: ['DE'] },
  limits: { perAccount: 4 },
  paymentWindowSeconds: 90,
  winnersWindowSeconds: 7_200,
  challenge: 'none',
};
const builtIn = {
  paymentWindowSeconds: 600,
  winnersWindowSeconds: 43_200,
  challenge: 'proof-of-work',
  limits: { unpaidReservations: 3 },
};

describe('promise: a title, two times and items give the same sale through the API, the CLI and the console', () => {
  let platform: Platform;
  let api: Api;
  let browser: Browser;
  const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-terms-'));
  beforeAll(async () => {
    [platform, browser] = await Promise.all([sharedPlatform(), startBrowser()]);
    api = new Api(platform.run);
  });
  afterAll(async () => {
    await browser?.close();
    rmSync(dir, { recursive: true });
  });

  async function throughCli(token: string): Promise<string> {
    const file = path.join(dir, 'sale.json');
    writeFileSync(file, JSON.stringify(shortForm));
    const { out } = await floodgate(platform.run, ['sale', 'create', file, '--json'], {
      env: { FLOODGATE_TOKEN: token },
    });
    return JSON.parse(out).id;
  }

  async function throughConsole(stage: Stage, name: string): Promise<string> {
    const page = await stage.as('merchant', '#/sales/new/products');
    const next = () => page.locator('.next .primary').click();
    await page.locator('.product-tools select').selectOption('EUR');
    for (const [field, text] of Object.entries({ title: 'Mug', price: '12.50', quota: '50' }))
      await page.locator(`[name="product ${field}"]`).fill(text);
    await next();
    for (const [field, text] of Object.entries({ title: shortForm.title, ...times }))
      await page.locator(`[name=${field}]`).fill(text);
    await next();
    await page.locator('[name=window][value=long]:checked').waitFor();
    await stage.picture(page, `default-terms-${name}`);
    await next();
    await page.getByRole('button', { name: 'Submit for approval' }).waitFor();
    return /#\/sales\/([^/?]+)/.exec(page.url())![1]!;
  }

  it.each([
    ['built-in', null, { ...builtIn, items: [{ perAccount: 1 }] }],
    [
      'saved',
      { ...savedTerms, taxRate: 19, productLimit: 2 },
      { ...savedTerms, items: [{ perAccount: 2, taxRate: 19 }] },
    ],
  ])('with %s defaults', async (name, saved, expected) => {
    const merchantId = `terms-${randomUUID()}`;
    const stage = Object.assign(new Stage(platform, api, browser), { accountOf: () => merchantId });
    const token = api.as(merchantId, 'merchant');
    const shop = { name: 'Mugs', notifiesWinners: true };
    expectStatus(200, await api.call('PUT', '/v1/admin/shop', { token, body: shop }));
    if (saved) expectStatus(200, await api.call('PUT', '/v1/admin/shop/defaults', { token, body: saved }));
    const termsOf = async (saleId: string): Promise<object> => {
      const sale = expectStatus(200, await api.call('GET', `/v1/admin/sales/${saleId}`, { token }));
      const items = sale.items.map((item: object) => ({ ...item, id: '' }));
      return { ...sale, id: '', createdAt: '', updatedAt: '', items };
    };

    const created = expectStatus(201, await api.call('POST', '/v1/admin/sales', { token, body: shortForm }));
    const terms = await termsOf(created.id);
    expect(terms).toMatchObject({ merchantId, mode: 'race', afterDecline: 'retry', recipient: 'address', ...expected });
    expect(await termsOf(await throughCli(token))).toEqual(terms);
    expect(await termsOf(await throughConsole(stage, name))).toEqual(terms);
  });
});
