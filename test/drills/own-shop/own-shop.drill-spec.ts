/**
 * @seconds 170
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { freePort } from '@floodgate/platform/ports';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { createServerClient, followEvents, orderOf, unwrap } from '../../../libs/client/src/server.js';
import type { Schemas, ServerClient } from '../../../libs/client/src/server.js';
import { floodgateDir } from '../../../tools/local-platform/src/config.js';
import type { AppEnv } from '../../../tools/local-platform/src/supervisor/test-platform.js';
import { apps, envOf, exampleWith } from '../../deploy/manifests.js';
import { Api, expectStatus } from '../../support/api.js';
import { accessibilityErrors, startBrowser } from '../../support/browser/browser.js';
import { eventually } from '../../support/eventually.js';
import { startPlatform, type Platform } from '../../support/platform.js';
import { Project } from '../client/project.js';
import { OwnShop, type Customer } from './own-shop.js';
import { RecordingProxy } from './recording-proxy.js';

const patiently = { timeoutMs: 60_000 };
const project = Project.besideExamples();
let shop: OwnShop;

beforeAll(async () => {
  await project.installLockfile('examples/own-shop');
  shop = new OwnShop(project, await freePort());
});
afterAll(() => project.remove());

describe("promise: the example's README works", () => {
  let platform: Platform;
  let browser: Browser;

  beforeAll(async () => {
    platform = await startPlatform();
    browser = await startBrowser();
  });
  beforeAll(async () => {
    project.write('run.json', JSON.stringify(platform.run));
    const [, command] = /^cd examples\/own-shop && (.+)$/m.exec(project.read('README.md'))!;
    await shop.start({ FLOODGATE_DATA: project.folder }, command);
  });
  afterAll(() => Promise.all([shop.kill(), browser?.close(), platform?.stop()]));

  it('a customer pays, refunds a part and cancels, while another finds the last unit sold out', async () => {
    const ann = await visit('ann');
    await ann.getByRole('link', { name: /^Deals at \d+:00$/ }).waitFor();
    await click(ann, 'Enamel mug', 'Buy 2');
    await click(ann, '2 × mug', 'Pay €18.00');
    await click(ann, 'Order confirmed', 'Refund 1');
    await ann.getByText('Order confirmed, €9.00 refunded').waitFor();
    await ann.getByText('Enamel mug, €9.00 (4 left)').waitFor();

    await click(ann, 'Copper kettle', 'Buy 1');
    await ann.getByText('1 × kettle: Reserved for you').waitFor();
    const ben = await visit('ben');
    await click(ben, 'Copper kettle', 'Buy 1');
    await ben.getByText('1 × kettle: Sold out').waitFor();

    expect(await accessibilityErrors(ann)).toEqual([]);
    mkdirSync(path.join(floodgateDir(), 'pages'), { recursive: true });
    for (const width of [375, 1024]) {
      await ann.setViewportSize({ width, height: 760 });
      await ann.screenshot({ path: path.join(floodgateDir(), 'pages', `own-shop-${width}.png`) });
    }
    await click(ann, '1 × kettle', 'Cancel');
    await ben.getByText('Copper kettle, €49.00 (1 left)').waitFor();
  });

  it('the nightly job publishes three sessions with only a key, and then changes only what the catalogue has', async () => {
    const products = Array.from({ length: 120 }, (_, at) => productAt(at));
    expect(await nightly(products)).toEqual(Array(3).fill(expect.stringMatching(/: created, .* 40 products$/)));
    expect(await nightly(products)).toEqual(Array(3).fill(expect.stringContaining(': unchanged,')));

    const edited = [{ ...productAt(0), price: 450 }, ...products.slice(2), productAt(122)];
    const differences = [
      expect.stringMatching(/-10: updated, .* 40 products$/),
      expect.stringMatching(/^ {2}sku-0 price: .*500.* -> .*450/),
      expect.stringMatching(/-14: updated, .* 39 products$/),
      '  sku-1 skuId: "sku-1" -> null',
      expect.stringMatching(/-20: updated, .* 41 products$/),
      '  sku-122 skuId: null -> "sku-122"',
    ];
    expect(await nightly(edited, '--dry-run')).toEqual(differences);
    expect(await nightly(edited)).toEqual(differences);
  });

  it.each([
    ['2090-03-25', ['09', '13', '19']],
    ['2090-03-26', ['08', '12', '18']],
  ])("the job's sessions keep their local times around a clock change, on %s", async (day, utcHours) => {
    expect(await nightly([0, 1, 2].map(productAt), '--day', day, '--dry-run')).toEqual(
      utcHours.map((hour) => expect.stringContaining(`opens at ${day}T${hour}:00:00.000Z`)),
    );
  });

  it('the job stops working once the merchant may no longer self-publish', async () => {
    expectStatus(204, await new Api(platform.run).admin('operator', 'DELETE', '/self-publishers/own-shop'));
    await expect(nightly([productAt(0)])).rejects.toThrow('key-needs-self-publishing');
  });

  /** Runs the README's command on a catalogue with these products. @returns its report, without warnings */
  async function nightly(products: object[], ...flags: string[]): Promise<string[]> {
    project.write('catalogue.json', JSON.stringify({ ...JSON.parse(project.read('catalogue.json')), products }));
    const [, script] = /^npm run (\w+)$/m.exec(project.read('README.md'))!;
    const output = await project.run('npm', ['run', '--silent', script!, '--', ...flags]);
    return output.split('\n').filter((line) => line !== '' && !line.includes('warning:'));
  }

  async function visit(name: string): Promise<Page> {
    const page = await browser.newPage();
    await page.goto(shop.url);
    await page.getByLabel('Your name').fill(name);
    await page.getByRole('button', { name: 'Log in' }).click();
    await page.getByText(`Hello, ${name}.`).waitFor();
    return page;
  }
});

describe('promise: in production, Floodgate sells through your order system without a payment provider or email', () => {
  const merchantId = 'acme';
  const [gateway, listed, unlisted] = [new RecordingProxy(), new RecordingProxy(), new RecordingProxy()];
  let platform: Platform;
  let api: Api;
  let merchant: ServerClient;
  let settings: Record<string, string>;
  let saleId: string;
  let ann: Customer;

  beforeAll(async () => {
    await Promise.all([gateway, listed, unlisted].map((proxy) => proxy.listen()));
    const env = productionSettings(merchantId, listed.url);
    platform = await startPlatform({ serviceEnv: () => Promise.resolve(env) });
    api = new Api(platform.run);
    merchant = createServerClient({ url: platform.run.gatewayUrl, key: api.as(merchantId, 'merchant') });
    gateway.target = platform.run.gatewayUrl;
    listed.target = unlisted.target = shop.url;
  });
  beforeAll(async () => {
    const mug = { skuId: 'mug', price: { amount: 900, currency: 'EUR' }, quota: 10 };
    saleId = (await api.armedSale([mug], { merchantId, firstCome: true, payment: 'shop' })).id;
    const key = unwrap(await merchant.call('createApiKey', { body: { name: 'Shop', rights: ['place-orders'] } }));
    settings = {
      FLOODGATE_URL: gateway.url,
      FLOODGATE_KEY: key.secret,
      WEBHOOK_SECRET: unwrap(await saveWebhook('listed', listed)).secret!,
      SALE_ID: saleId,
      DATABASE_FILE: project.path('production.sqlite'),
    };
    // The README's command has compiled the shop, unless those tests were skipped.
    await shop.start(settings, 'test -d dist || npm run build && node dist/main.js');
    ann = await shop.logIn('ann');
    await eventually(async () => expect((await api.call('GET', `/v1/sales/${saleId}`)).body.state).toBe('OPEN'));
  });
  afterAll(async () => {
    for (const proxy of [gateway, listed, unlisted]) proxy.close();
    await Promise.all([shop.kill(), platform?.stop()]);
  });

  it('a paid order takes two calls', async () => {
    expect((await ann.place('A1', 'mug', 3)).state).toBe('reserved');
    expect((await ann.pay('A1')).state).toBe('sold');
    expect(gateway.calls).toEqual(['PUT /v1/admin/shop-orders/A1', 'POST /v1/admin/shop-orders/A1/confirm']);
  });

  it('a partial refund counts once, and never exceeds the payment', async () => {
    await Promise.all([ann.refund('A1', 'r1', 1), ann.refund('A1', 'r1', 1)]);
    expect((await ann.send('PUT', '/orders/A1/refunds/r2', { quantity: 3 })).status).toBe(409);
    expect((await theirs('A1')).refunds).toMatchObject([{ amount: { amount: 900 }, items: [{ quantity: 1 }] }]);
  });

  it("an order is cancelled only by its own customer, and can't be paid afterwards", async () => {
    await ann.place('A2', 'mug');
    expect((await (await shop.logIn('ben')).send('POST', '/orders/A2/cancel', {})).status).toBe(404);
    expect((await ann.cancel('A2')).state).toBe('cancelled');
    expect((await ann.pay('A2')).state).toBe('cancelled');
    expect((await theirs('A2')).state).toBe('RELEASED');
  });

  it('webhooks reach the listed internal host, so the shop follows what staff do in Floodgate', async () => {
    await ann.place('A3', 'mug');
    await cancelAsStaff('A3');
    await eventually(async () => expect((await ann.order('A3'))?.state).toBe('cancelled'), patiently);
    expect(listed.calls).toContain('POST /webhooks');

    const { id, items } = await theirs('A1');
    const body = { items: [{ itemId: items[0]!.itemId, quantity: 1 }], reason: 'Asked by phone' };
    const headers = { 'idempotency-key': randomUUID() };
    const token = api.as(merchantId, 'merchant');
    expectStatus(202, await api.call('POST', `/v1/admin/orders/${id}/refund`, { token, headers, body }));
    await eventually(() => expectRefundsMade('A1', [900, 900]), patiently);
    expect(await ann.order('A1')).toMatchObject({ refundedAmount: 1800, refundedQuantity: 2 });
  });

  it('an unlisted host is refused, and the shop refuses an unsigned webhook', async () => {
    expect(await saveWebhook('unlisted', unlisted)).toMatchObject({ status: 400, reason: 'url-refused' });
    expect(unlisted.calls).toEqual([]);
    expect((await ann.send('POST', '/webhooks', { type: 'order.ended-unpaid' })).status).toBe(401);
  });

  it('a shop that is killed before it hears an answer finishes its orders after the restart', async () => {
    unwrap(await merchant.call('removeWebhook', { path: { name: 'listed' } }));
    await ann.place('A4', 'mug');
    await ann.place('A5', 'mug');
    await cancelAsStaff('A5');
    gateway.losesAnswers = true;
    const unanswered = await Promise.all([ann.pay('A4'), ann.pay('A5'), ann.place('A6', 'mug')]);
    expect(unanswered.map(({ state }) => state)).toEqual(['confirming', 'confirming', 'placing']);
    await shop.kill();
    gateway.losesAnswers = false;
    await shop.start(settings);

    const states = () => Promise.all(['A4', 'A5', 'A6'].map(async (number) => (await ann.order(number))?.state));
    await eventually(async () => expect(await states()).toEqual(['sold', 'not-sold', 'reserved']), patiently);
    // The shop refunds an order that wasn't sold by itself, because Floodgate never booked its payment.
    expect(await ann.order('A5')).toMatchObject({ refundedAmount: 900 });
    expect(await theirs('A5')).toMatchObject({ state: 'RELEASED', refunds: [] });
    await ann.cancel('A6');
  });

  it("the audit is clean, and agrees with the shop's books and the event feed", async () => {
    const clean = { verdict: 'clean', items: [{ sold: 2 }] };
    await eventually(async () => expect(await api.audit(saleId)).toMatchObject(clean), patiently);
    const paid = new Set<string | undefined>();
    for await (const { items } of followEvents(merchant, { after: 0, signal: AbortSignal.timeout(30_000) })) {
      for (const event of items) if (event.type === 'order.paid') paid.add(orderOf(event)?.shopOrderNumber);
      if (paid.has('A4')) break;
    }
    expect([...paid]).toEqual(['A1', 'A4']);
  });

  const theirs = async (orderNumber: string) => unwrap(await merchant.call('getShopOrder', { path: { orderNumber } }));

  function saveWebhook(name: string, { url }: RecordingProxy) {
    const body: Schemas['WebhookInput'] = { url: `${url}/webhooks`, types: ['order.ended-unpaid', 'refund.wanted'] };
    return merchant.call('saveWebhook', { path: { name }, body });
  }

  async function cancelAsStaff(number: string): Promise<void> {
    const { id } = await theirs(number);
    unwrap(await merchant.call('cancelBuyersOrder', { path: { id }, body: { reason: 'Asked by phone' } }));
  }

  async function expectRefundsMade(number: string, amounts: number[]): Promise<void> {
    const { refunds } = await theirs(number);
    expect(refunds).toMatchObject(amounts.map((amount) => ({ amount: { amount }, madeAt: expect.any(String) })));
  }
});

/** The settings that the local platform has for the sandbox provider and the development login. */
const localOnly = ['SANDBOX_URL', 'SANDBOX_API_KEY', 'SANDBOX_WEBHOOK_SECRET', 'CALLBACK_URL', 'DEV_LOGIN'];

/** Renders the chart without Stripe and email, and gives its mode and internal hosts to the services of a local platform. */
function productionSettings(merchant: string, origin: string): AppEnv {
  const manifests = exampleWith('minimal', {
    'stripe.enabled': false,
    'mail.enabled': false,
    'staff.operators': [],
    'webhooks.internalHosts': [{ merchant, origin, networks: ['127.0.0.1/32'] }],
  });
  const services = apps(manifests).map(({ app, container }) => {
    const rendered = envOf(container);
    expect(Object.keys(rendered).filter((name) => /^(?:STRIPE|SANDBOX|SMTP|MAIL_LOGIN)_/.test(name))).toEqual([]);
    const taken = [...localOnly, 'WEBHOOK_INTERNAL_HOSTS'].map((name) => [name, rendered[name] ?? '']);
    return [app, { ...Object.fromEntries(taken), NODE_ENV: 'production' }];
  });
  return Object.fromEntries(services);
}

const click = (page: Page, row: string, name: string): Promise<void> =>
  page.getByRole('listitem').filter({ hasText: row }).getByRole('button', { name }).click();

const productAt = (at: number) => ({
  sku: `sku-${at}`,
  title: `Product ${at}`,
  price: 500,
  hour: [10, 14, 20][at % 3],
  perDay: 5,
  stock: 50,
});
