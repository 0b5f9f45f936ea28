/**
 * @seconds 215
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import type { ReceivedMail } from '../../tools/local-platform/src/mailbox/mailbox-page.js';
import { Api, expectStatus } from '../support/api.js';
import { passBotCheck } from '../support/bot-check.js';
import { accessibilityErrors, startBrowser } from '../support/browser/browser.js';
import { eventually } from '../support/eventually.js';
import { takePicture, withPicturesOnFailure } from '../support/browser/picture.js';
import { measurePicture, secretNote, writePictures } from '../support/samples/picture-files.js';
import { secretsOf, startPlatform, type Platform } from '../support/platform.js';
import { Sandbox } from '../support/payments/sandbox.js';

const owner = 'ann@ember.example';
const patience = { timeout: 90_000 };
const units = { '41': 2, '42': 1, '43': 3 };

/** In the zone of the browser, which is that of this process. */
const localTime = (ms: number): string =>
  new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace(/:00$/, '');

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page
    .getByRole('button', { name, exact: true })
    .or(page.getByRole('link', { name, exact: true }))
    .first()
    .click(patience);

async function confirm(page: Page, name: string): Promise<void> {
  await press(page, name);
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
}

describe('promise: one person gets from an empty platform to the results of a sale and a raffle, only in the browser', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-new-merchant-'));
  let platform: Platform;
  let browser: Browser;
  let api: Api;
  let page: Page;
  let files: Awaited<ReturnType<typeof writePictures>>;
  let saleId: string;
  let link: string;
  beforeAll(async () => {
    const serviceEnv = () => Promise.resolve({ gateway: { STAFF_OPERATORS: owner } });
    [platform, browser] = await Promise.all([startPlatform({ mailbox: true, serviceEnv }), startBrowser()]);
    api = new Api(platform.run);
    const permissions = ['clipboard-read', 'clipboard-write'];
    page = await (
      await browser.newContext({ locale: 'en-GB', viewport: { width: 1280, height: 900 }, permissions })
    ).newPage();
    await page.goto(`${platform.run.gatewayUrl}/console/`);
    files = await writePictures(page, folder);
  });
  afterAll(async () => {
    await browser?.close();
    await platform?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Each step goes on where the last one ended, so none runs after a failure. */
  let hasFailed = false;
  const step = (name: string, work: () => Promise<void>): void =>
    it(`step: ${name}`, async () => {
      expect(hasFailed).toBe(false);
      hasFailed = true;
      await withPicturesOnFailure('new-merchant', () => browser.contexts().flatMap((one) => one.pages()), work);
      hasFailed = false;
    });
  const look = async (name: string): Promise<void> => {
    expect(await accessibilityErrors(page)).toEqual([]);
    await takePicture(page, `new-merchant-${name}`);
  };
  const backToSteps = async (done: number): Promise<void> => {
    await press(page, 'To do');
    await page.getByText(`${done} of 4 done`).waitFor();
  };
  /** Only reads, to check what the page has stored. */
  const asMerchant = async (place: string): Promise<any> =>
    expectStatus(200, await api.call('GET', `/v1/admin${place}`, { token: api.as('ember', 'merchant') }));
  const untilDraft = async (): Promise<string> => {
    await page.getByRole('button', { name: 'Publish', exact: true }).waitFor();
    return /#\/sales\/([^/?]+)/.exec(page.url())![1]!;
  };

  step('the owner logs in by mail, and opens the shop', async () => {
    await press(page, 'Log in by email');
    await page.getByLabel('Email address').fill(owner);
    await page.keyboard.press('Enter');
    const code = await eventually(async () => {
      const mails = (await (await fetch(`${platform.run.mailbox!.url}/mails?to=${owner}`)).json()) as ReceivedMail[];
      expect(mails).toHaveLength(1);
      return /^\d{6,}$/m.exec(mails[0]!.text)![0];
    });
    await page.getByLabel('Login code').fill(code);
    await page.getByLabel('Shop ID').fill('ember');
    await look('0-open');
    await press(page, 'Open my shop');
  });

  step('the shop gets its name, its legal pages, and a logo that stays transparent', async () => {
    await page.getByText('0 of 4 done').waitFor();
    await look('1-start');
    await press(page, 'Set up shop');
    await page.getByLabel('Shop name').fill('Ember Shoes');
    await page.getByRole('group', { name: 'Logo' }).locator('input[type=file]').setInputFiles(files.logo);
    await page.getByAltText('Image 1').waitFor();
    await page.getByLabel('Brand colour', { exact: true }).fill('#0a7d4f');
    await page.getByLabel('Privacy policy').fill('ember.example/privacy');
    await look('2-shop');
    await press(page, 'Save');
    await page.getByText('1 of 4 done').waitFor();
    const shop = await asMerchant('/shop');
    expect(shop).toMatchObject({ name: 'Ember Shoes', privacyUrl: 'https://ember.example/privacy' });
    expect(await measurePicture(page, shop.logoUrl)).toMatchObject({ width: 200, height: 200, cornerAlpha: 0 });
  });

  step('a shoe gets three sizes, and photos that are small, upright and without metadata', async () => {
    await press(page, 'Create sale');
    await press(page, 'Continue');
    await page.getByLabel('Currency').selectOption('EUR');
    await page.getByLabel('Product name').fill('Trail Runner');
    await page.locator('.product-card input[type=file]').setInputFiles([files.photo, files.text, files.turned]);
    await page.getByAltText('Image 2').waitFor(patience);
    await page.getByText('notes.jpg was not added').waitFor();
    await page.getByLabel('Product description').fill('Light, with a grippy sole.');
    await page.getByLabel('Price (EUR)').fill('89,90');
    await page.getByLabel('Original price').fill('129');
    await press(page, 'Add sizes or colours');
    await page.getByLabel('Values').fill(Object.keys(units).join(', '));
    await page.keyboard.press('Enter');
    await page.getByLabel('Units per variant').fill('1');
    await look('3-sale');
    await press(page, 'Continue');
    await page.getByLabel('Title').fill('Trail Runner launch');
    await page.getByRole('textbox', { name: 'Opens' }).fill(localTime(Date.now() + 1_800_000));
    await press(page, 'Continue');
    await page.getByLabel('nothing').check();
    await press(page, 'Create draft');
    saleId = await untilDraft();
    await look('4-draft');
    const [{ imageUrl, moreImageUrls }] = (await asMerchant(`/sales/${saleId}`)).items;
    expect(await measurePicture(page, imageUrl)).toMatchObject({ width: 1_600, height: 1_200 });
    const turned = await measurePicture(page, moreImageUrls[0]);
    expect(turned).toMatchObject({ width: 1_600, height: 2_133 });
    expect(turned.text).not.toMatch(new RegExp(`Exif|${secretNote}`));
  });

  step('the preview shows the draft, which stays private', async () => {
    await backToSteps(2);
    await press(page, 'Preview');
    const frame = page.frameLocator('iframe');
    await frame.getByText('€89.90').first().waitFor(patience);
    await frame.getByText('Ember Shoes').first().waitFor();
    expect(await frame.getByRole('radio').count()).toBeGreaterThanOrEqual(3);
    await takePicture(page, 'new-merchant-5-preview');
    expect((await api.call('GET', `/v1/sales/${saleId}/description`)).status).toBe(404);
  });

  step('the draft gets other units, and keeps its pictures', async () => {
    const before = await asMerchant(`/sales/${saleId}`);
    await press(page, 'Back to sale');
    await page.locator('a[href$="/edit"]').click();
    for (const [size, count] of Object.entries(units))
      await page.getByRole('group', { name: size, exact: true }).getByLabel('Units').fill(String(count));
    await look('6-edit');
    await page.locator('[data-step=details]').click();
    await page.getByRole('textbox', { name: 'Opens' }).fill(localTime(Date.now() + 20_000));
    await press(page, 'Save');
    await untilDraft();
    const { items } = await asMerchant(`/sales/${saleId}`);
    expect(items).toEqual(Object.values(units).map((quota, at) => ({ ...before.items[at], quota })));
  });

  step('one press publishes the sale, which then has a link, a QR code and two lines to copy', async () => {
    await backToSteps(3);
    await press(page, 'Review and publish');
    await press(page, 'Publish');
    const copied = async (button: string, type: string): Promise<string> => {
      await page.evaluate(() => (navigator as any).clipboard.writeText(''));
      await press(page, button);
      const read = async (wanted: string) =>
        (await (await (navigator as any).clipboard.read())[0].getType(wanted)).text() as string;
      let text = '';
      await eventually(async () => expect((text = await page.evaluate(read, type))).not.toBe(''));
      return text;
    };
    await page.getByText('QR code and embed code').click();
    expect(await copied('Copy QR code', 'image/png')).toContain('PNG');
    expect(await copied('Copy embed code', 'text/plain')).toMatch(
      new RegExp(`floodgate-sale.js.*\\n.*sale="${saleId}"`),
    );
    link = await copied('Copy link', 'text/plain');
    await look('7-share');
    await page.getByText('This sale is live.').waitFor(patience);
  });

  step('a new price applies without a second person', async () => {
    await page.locator('a[href$="/edit"]').click();
    await page.getByLabel('Price (EUR)').first().fill('79.90');
    await press(page, 'Save');
    await page.getByRole('dialog').getByText('€79.90').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
    await page.getByText('This sale is live.').waitFor();
    const { items } = await asMerchant(`/sales/${saleId}`);
    expect(items).toMatchObject(Object.keys(units).map(() => ({ price: { amount: 7_990 }, productLimit: 1 })));
  });

  step('buyers open the link, choose a size and pay', async () => {
    for (const [name, size] of Object.entries({ Ann: '42', Bob: '43' })) {
      const shop = await (await browser.newContext({ locale: 'en-GB' })).newPage();
      await eventually(async () => expectStatus(200, await api.call('GET', `/v1/sales/${saleId}/stock`)));
      await shop.goto(link);
      await shop.locator('.option label', { hasText: size }).click(patience);
      await takePicture(shop, 'new-merchant-8-storefront');
      await press(shop, /^Buy/);
      await shop.getByLabel('Your name').fill(name, patience);
      await shop.keyboard.press('Enter');
      await press(shop, 'Pay €79.90');
      await shop.waitForURL((url) => url.origin !== new URL(link).origin, patience);
      await press(shop, /^Pay/);
      await shop.getByText('Back to the shop').click(patience);
      await shop.getByText('Order confirmed.').first().waitFor(patience);
      await shop.context().close();
    }
  });

  step("the sale ends early, and the money of its result equals the provider's statement", async () => {
    await press(page, 'More actions');
    await confirm(page, 'End now');
    const statement = await new Sandbox(platform.run.sandboxPayment.url, secretsOf(platform).sandboxApiKey).statement(
      saleId,
    );
    const paid = statement.filter(({ state }) => state === 'captured');
    const kept = paid.reduce((sum, { amount, returned }) => sum + amount.amount - returned, 0);
    expect(kept).toBe(2 * 7_990);
    const figures = page.locator('.result-figures b');
    const money = `€${(kept / 100).toFixed(2)}`;
    await eventually(async () => {
      await page.reload();
      await figures.first().waitFor({ timeout: 10_000 });
      expect(await figures.allInnerTexts()).toEqual([money, '€0.00', money, '2']);
    });
    await look('9-result');
    await press(page, 'To do');
    await page.getByText('Trail Runner launch has ended').waitFor();
    expect(await page.locator('.first-steps').count()).toBe(0);
  });

  step('the second sale, a raffle, needs five inputs and reaches its draw', async () => {
    await press(page, 'Sales');
    await press(page, 'New sale');
    await page.getByRole('radio', { name: /^Raffle/ }).check(); // 1
    await press(page, 'Continue');
    await press(page, 'Add Trail Runner'); // 2
    await press(page, 'Continue');
    await page.getByLabel('Title').fill('Trail Runner raffle'); // 3
    await page.getByLabel('Entries open').fill(localTime(Date.now() + 20_000)); // 4
    await page.getByLabel('Entries close').fill(localTime(Date.now() + 70_000)); // 5
    await press(page, 'Continue');
    await press(page, 'Create draft');
    const id = await untilDraft();
    await press(page, 'Publish');
    await page.getByRole('tab', { name: 'Entrants' }).click();
    await page.getByText('Entries are open').waitFor(patience);
    const { token } = api.buyer();
    const entryToken = await eventually(() => passBotCheck(api, id, token));
    const entry = { token, body: { entryToken, itemId: (await asMerchant(`/sales/${id}`)).items[0].id } };
    await eventually(async () => expectStatus(200, await api.call('PUT', `/v1/sales/${id}/raffle/entry`, entry)));
    await page.getByText('Draw complete').waitFor(patience);
    await look('10-draw');
    await eventually(async () => expect((await asMerchant(`/sales/${id}/raffle`)).items[0].unpaid).toBe(1));
  });

  step('the audit log shows the permission and its uses', async () => {
    const { items } = expectStatus(200, await api.admin('auditor', 'GET', `/audit-log?limit=100&accountId=${owner}`));
    const actions = items.map(({ action }: { action: string }) => action).toReversed();
    const ofPermission = ['allow-self-publishing', 'publish', 'change-alone', 'close', 'publish'];
    expect(actions.filter((action: string) => ofPermission.includes(action))).toEqual(ofPermission);
  });
});
