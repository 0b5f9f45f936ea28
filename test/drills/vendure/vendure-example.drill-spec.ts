/**
 * @seconds 270
 */
import { randomUUID } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { freePort } from '@floodgate/platform/ports';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import type { ReceivedMail } from '../../../tools/local-platform/src/mailbox/mailbox-page.js';
import { Api, expectStatus } from '../../support/api.js';
import { accessibilityErrors, startBrowser } from '../../support/browser/browser.js';
import { eventually } from '../../support/eventually.js';
import { startPlatform, type Platform } from '../../support/platform.js';
import { inRepository } from '../client/project.js';
import { Session, VendureShop } from './vendure-shop.js';
import { WebhookRelay } from './webhook-relay.js';

const merchantId = 'vendure-shop';
const euros = (amount: number) => ({ amount: amount * 100, currency: 'EUR' });
const patiently = { timeoutMs: 90_000 };
const relay = new WebhookRelay();
let shop: VendureShop;
let platform: Platform;
let api: Api;
let browser: Browser;
let ann: Session, ben: Session, cleo: Session, staff: Session;
let forgottenTab: { id: string; pay: () => Promise<void> };
/** One pair of each size. Size 43 has a sale of its own, with a short payment window. */
const pairs = {} as Record<41 | 42 | 43, Pair>;
type Pair = { saleId: string; itemId: string };

beforeAll(async () => {
  shop = new VendureShop(await freePort());
  await shop.project.installLockfile('examples/vendure');
});
beforeAll(async () => {
  const gateway = { CORS_ORIGINS: `http://localhost:${shop.port}`, SHOP_LOGIN_MERCHANTS: merchantId };
  platform = await startPlatform({ mailbox: true, serviceEnv: () => Promise.resolve({ gateway }) });
  api = new Api(platform.run);
  browser = await startBrowser({ [`localhost:${shop.port}`]: `127.0.0.1:${shop.port}` });
});
beforeAll(async () => {
  await shop.start(platform.run);
  ann = await shop.logIn('shop', 'ann@shop.example', 'password');
  ben = await shop.logIn('shop', 'ben@shop.example', 'password');
  cleo = await shop.logIn('shop', 'cleo@shop.example', 'password');
  staff = await shop.logIn('admin', 'superadmin', 'superadmin');
  const [{ url, types }] = (await merchant('GET', '/webhooks')).items;
  await merchant('PUT', '/webhooks/vendure', { url: await relay.listen(url), types });

  const { id: saleId, items } = await merchant('GET', `/sales/${shop.setup.saleId}`);
  pairs[41] = { saleId, itemId: items[0].id };
  pairs[42] = { saleId, itemId: items[1].id };
  const short = await api.armedSale([{ skuId: 'COURT-43', price: euros(120), quota: 1 }], {
    merchantId,
    paymentWindowSeconds: 30,
  });
  pairs[43] = { saleId: short.id, itemId: short.items[0]!.id };
});
afterAll(async () => {
  await shop.kill();
  await browser?.close();
  await platform?.stop();
  relay.close();
  shop.project.remove();
});

describe('promise: an existing Vendure shop runs a drop', () => {
  it('with a plugin of about 200 lines of code', () => {
    const files = readdirSync(shop.project.path('plugin'));
    const lines = files.flatMap((file) => shop.project.read(`plugin/${file}`).split('\n'));
    expect(lines.filter((line) => !/^\s*($|\/[/*])/.test(line)).length).toBeLessThanOrEqual(210);
  });

  it('a customer joins, closes the page, wins, follows the email, pays in Vendure and gets the parcel', async () => {
    let blocker = '';
    await visit('/', async (page) => {
      await click(page, 'Buy Court Classic 42');
      await logIn(page, 'ben');
      await page.getByRole('button', { name: 'Pay €125.00' }).waitFor();
      blocker = new URL(page.url()).searchParams.get('order')!;
    });
    await visit('/', async (page) => {
      await click(page, /waitlist/);
      await page.getByRole('button', { name: 'Log in' }).last().click();
      await logIn(page, 'ann');
      await page
        .getByText(/You can close this page/)
        .first()
        .waitFor();
      await review(page, 'drop');
    });
    await merchant('POST', `/orders/${blocker}/cancel`, { reason: 'Ben changed his mind' });

    const link = await eventually(async () => {
      const mails = (await (
        await fetch(`${platform.run.mailbox!.url}/mails?to=ann@shop.example`)
      ).json()) as ReceivedMail[];
      const texts = mails.map(({ text }) => text).join('\n');
      expect(texts).toContain('/checkout?order=');
      return /http:\S+\/checkout\?order=\S+/.exec(texts)![0];
    }, patiently);
    await visit(link, async (page) => {
      await logIn(page, 'ann');
      for (const [label, value] of Object.entries({ 'Full name': 'Ann Example', Street: 'Weg 1', City: 'Berlin' }))
        await page.getByLabel(label).fill(value);
      await review(page, 'checkout');
      await click(page, 'Pay €125.00');
      await page.getByText('Payment received').waitFor();
    });

    const id = await winOf(ann, pairs[42]);
    await ship(id, 'Ann');
    const [parcel] = (await inVendure(id)).fulfillments;
    await staff.ask(`mutation { transitionFulfillmentToState(id: ${parcel.id}, state: "Delivered") { __typename } }`);
    await agree(id, { state: 'Delivered' }, { parcel: { trackingNumber: parcel.trackingCode } });
    expect(await ann.openCheckout(id)).toBe(409);
  });

  it('a winner never pays, and the next in line gets the pair although her payment ends after the deadline', async () => {
    const unpaid = await win(ben, pairs[43]);
    expect(await ben.openCheckout(unpaid)).toBe(201);
    await ben.ask('mutation { setOrderShippingMethod(shippingMethodId: [1]) { __typename } }');
    // His card form stays open while the order is in `AddingItems` and its total changes.
    forgottenTab = { id: unpaid, pay: await ben.openCardForm() };
    await ben.ask('mutation { addItemToOrder(productVariantId: 1, quantity: 1) { __typename } }');
    await join(cleo, pairs[43]);
    const id = await winOf(cleo, pairs[43]);
    const { payBy } = await merchant('GET', `/orders/${id}`);
    const pay = await beginPayment(cleo, id);
    await join(ann, pairs[43]);
    await agree(unpaid, { active: false, payments: [] }, { state: 'RELEASED', reason: 'payment-timeout' });
    expect(await ben.openCheckout(unpaid)).toBe(409);

    await eventually(() => expect(Date.now()).toBeGreaterThan(Date.parse(payBy) + 7_000), patiently);
    await pay();
    await agree(id, { state: 'PaymentSettled' }, { state: 'PAID', refunds: [] });
  });

  it('the first winner then pays in a forgotten tab, when his pair is sold, and is refunded', async () => {
    expect(await unitsOf(pairs[43])).toMatchObject({ left: 0 });
    await forgottenTab.pay();
    await refunded(forgottenTab.id);
  });

  it('a lost parcel is refunded without being resold', async () => {
    const id = await winOf(cleo, pairs[43]);
    await ship(id, 'Cleo');
    await visit('/staff', async (page) => {
      await page.getByRole('listitem').filter({ hasText: 'Cleo' }).getByText('Refund').click();
      await page.getByText('Refunded').waitFor();
      await review(page, 'staff');
    });
    await agree(id, { state: 'Shipped' }, { state: 'RELEASED', money: { returned: euros(125) } });
    await eventually(async () => expect(await unitsOf(pairs[43])).toMatchObject({ writtenOff: 1, left: 0, held: 0 }));
    expect((await entryOf(ann, pairs[43])).state).not.toBe('ORDERED');
  });

  it("someone else's order ID, a changed basket and skipping the queue buy nothing", async () => {
    const id = await win(cleo, pairs[41]);
    const guest = new Session(shop.url, 'shop');
    expect((await guest.post('/floodgate/token')).status).toBe(401);
    expect([await guest.openCheckout(id), await ben.openCheckout(id)]).toEqual([401, 404]);
    expect(await inVendure(id)).toBeUndefined();
    expect([await cleo.openCheckout(id), await ben.openCheckout(id)]).toEqual([201, 404]);

    await ben.ask('mutation { addItemToOrder(productVariantId: 1, quantity: 1) { __typename } }');
    expect(await ben.beginPayment()).toContain('only sold in a drop');
    for (const field of ['floodgateId', 'floodgateItems']) {
      const change = `mutation { setOrderCustomFields(input: { customFields: { ${field}: "[]" } }) { __typename } }`;
      await expect(cleo.ask(change)).rejects.toThrow('readonly');
    }
    // With a spare pair in stock, only the plugin can refuse the second one.
    const stock = (units: number) =>
      staff.ask(`mutation { updateProductVariants(input: [{ id: 1, stockOnHand: ${units} }]) { id } }`);
    await stock(2);
    await cleo.ask('mutation { addItemToOrder(productVariantId: 1, quantity: 1) { __typename } }');
    expect(await cleo.beginPayment()).toContain('exactly what you won');
    await stock(1);
  });

  it('a payment for an order that ended meanwhile goes back, long after the shop has heard of the end', async () => {
    const id = await winOf(cleo, pairs[41]);
    const pay = await beginPayment(cleo, id);
    await merchant('POST', `/orders/${id}/cancel`, { reason: 'Suspected fraud' });
    await agree(id, { active: false }, { state: 'RELEASED' });
    await staff.untilSynced();
    expect(await cleo.ask('{ activeOrder { id } }')).toBeNull();
    await pay();
    await refunded(id);
  });

  it('a crash of the shop loses neither a payment nor a refund', async () => {
    const delivered = await winOf(ann, pairs[42]);
    const id = await win(ben, pairs[41]);
    const pay = await beginPayment(ben, id);
    // A frozen gateway keeps the report from completing before the crash.
    const { pid } = platform.run.services.find(({ name }) => name === 'gateway')!;
    process.kill(pid, 'SIGSTOP');
    try {
      await pay();
      await shop.kill();
    } finally {
      process.kill(pid, 'SIGCONT');
    }
    await merchant('POST', `/orders/${delivered}/refund`, { reason: 'A scuffed box', amount: euros(10) });
    await eventually(() => expect(relay.events.map(({ status }) => status)).toContain(502));

    await shop.start(platform.run);
    await agree(id, { state: 'PaymentSettled' }, { state: 'FULFILLED' });
    expect(await relay.replay(shop.setup.webhookSecret)).toEqual([201]);
    await agree(delivered, { payments: [{ refunds: [{ total: 1_000 }] }] }, { money: { returned: euros(10) } });
  });

  it('a pair that Floodgate refunds before it ships is restocked in both systems', async () => {
    const id = await winOf(ben, pairs[41]);
    await merchant('POST', `/orders/${id}/refund`, {
      reason: 'Wrong size',
      items: [{ itemId: pairs[41].itemId, quantity: 1 }],
    });
    await agree(id, { state: 'Cancelled' }, { state: 'FULFILLED', money: { returned: euros(120) } });
    await merchant('POST', `/orders/${id}/refund`, { reason: 'The shipping fee', amount: euros(5) });
    await agree(id, { state: 'Cancelled' }, { state: 'RELEASED', money: { returned: euros(125) } });
    await eventually(async () => expect(await unitsOf(pairs[41])).toMatchObject({ left: 1 }));
  });

  it('after repeated, reordered and forged webhooks, both systems agree on units and money', async () => {
    expect(await relay.replay(shop.setup.webhookSecret)).toEqual([201]);
    expect(await relay.replay(`whsec_${btoa('another secret')}`)).toEqual([401]);
    await staff.untilSynced();

    const kept: [vendure: number, floodgate: number][] = [];
    for (const { customFields, payments } of await vendureOrders('isNull: false')) {
      const amounts: number[] = payments.flatMap(({ amount, refunds }: any) => [
        amount,
        ...refunds.map(({ total }: any) => -total),
      ]);
      const { money, refunds } = await merchant('GET', `/orders/${customFields.floodgateId}`);
      expect(refunds.filter(({ madeAt }: any) => madeAt === null)).toEqual([]);
      kept.push([amounts.reduce((sum, amount) => sum + amount, 0), money.kept.amount]);
    }
    expect(kept).toEqual([0, 11_500, 0, 0, 0, 0].map((amount) => [amount, amount]));

    const variants = await staff.ask(
      '{ productVariants(options: { sort: { sku: ASC } }) { items { stockOnHand stockAllocated } } }',
    );
    expect(variants.items).toEqual([1, 0, 0].map((stockOnHand) => ({ stockOnHand, stockAllocated: 0 })));
    await eventually(async () => {
      expect(await Promise.all(Object.values(pairs).map(unitsOf))).toMatchObject([
        { left: 1 },
        { left: 0, sold: 1 },
        { left: 0, writtenOff: 1 },
      ]);
      for (const { saleId } of [pairs[41], pairs[43]])
        expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean' });
    });
  });
});

async function merchant(method: string, route: string, body?: object): Promise<any> {
  const response = await api.call(method, `/v1/admin${route}`, {
    token: api.as(merchantId, 'merchant'),
    key: randomUUID(),
    body,
  });
  return expectStatus(method === 'POST' ? 202 : 200, response);
}

async function unitsOf({ saleId, itemId }: Pair): Promise<unknown> {
  return (await merchant('GET', `/sales/${saleId}/result`)).items.find((item: Pair) => item.itemId === itemId);
}

async function vendureOrders(filter: string): Promise<any[]> {
  const { items } =
    await staff.ask(`{ orders(options: { filter: { floodgateId: { ${filter} } }, sort: { id: ASC } }) { items {
    state active customFields { floodgateId } fulfillments { id trackingCode } payments { amount refunds { total } } } } }`);
  return items;
}

const inVendure = async (id: string): Promise<any> => (await vendureOrders(`eq: "${id}"`))[0];

function agree(id: string, vendure: object, floodgate: object): Promise<void> {
  return eventually(async () => {
    expect([await inVendure(id), await merchant('GET', `/orders/${id}`)]).toMatchObject([
      { ...vendure },
      { ...floodgate },
    ]);
  });
}

const refunded = (id: string): Promise<void> =>
  agree(
    id,
    { state: 'Cancelled', payments: [{ amount: 12_500, refunds: [{ total: 12_500 }] }] },
    { state: 'RELEASED', payments: [{ state: 'REFUNDED' }] },
  );

async function join(customer: Session, { saleId, itemId }: Pair): Promise<void> {
  const request = { token: await customer.floodgateToken(), body: { items: [{ itemId, quantity: 1 }] } };
  await eventually(async () => expectStatus(200, await api.call('PUT', `/v1/sales/${saleId}/queue-entry`, request)));
}

async function entryOf(customer: Session, { saleId }: Pair): Promise<any> {
  return expectStatus(
    200,
    await api.call('GET', `/v1/sales/${saleId}/queue-entry`, { token: await customer.floodgateToken() }),
  );
}

/** Waits for the customer's order of this pair, and returns its ID. */
function winOf(customer: Session, { saleId, itemId }: Pair): Promise<string> {
  return eventually(async () => {
    const { items } = expectStatus(
      200,
      await api.call('GET', '/v1/me/orders', { token: await customer.floodgateToken() }),
    );
    const order = items.find((one: any) => one.saleId === saleId && one.items[0].itemId === itemId);
    expect(order).toBeDefined();
    return order.id;
  }, patiently);
}

async function win(customer: Session, pair: Pair): Promise<string> {
  await join(customer, pair);
  return winOf(customer, pair);
}

async function beginPayment(customer: Session, id: string): Promise<() => Promise<void>> {
  expect([await customer.openCheckout(id), await customer.beginPayment()]).toEqual([201, 'ArrangingPayment']);
  return customer.openCardForm();
}

async function ship(id: string, name: string): Promise<void> {
  const paid = expect.objectContaining({ id, state: expect.stringMatching(/^(PAID|FULFILLED)$/) });
  await eventually(async () => expect((await merchant('GET', '/orders')).items).toContainEqual(paid));
  await visit('/staff', async (page) => {
    const row = page.getByRole('listitem').filter({ hasText: name });
    await row.getByRole('button', { name: 'Ship' }).click();
    await row.getByText('Shipped').waitFor();
  });
}

/** Opens a page without cookies, and closes it afterwards. */
async function visit(url: string, act: (page: Page) => Promise<void>): Promise<void> {
  const page = await browser.newPage({ baseURL: `http://localhost:${shop.port}`, locale: 'en-GB' });
  try {
    await page.goto(url);
    await act(page);
  } catch (cause) {
    throw new Error(`${page.url()} shows:\n${await page.locator('body').ariaSnapshot()}`, { cause });
  } finally {
    await page.close();
  }
}

const click = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name }).click();

async function logIn(page: Page, name: string): Promise<void> {
  await page.getByLabel('Customer').selectOption(`${name}@shop.example`);
  await click(page, 'Log in');
}

async function review(page: Page, name: string): Promise<void> {
  for (const width of [1_000, 390]) {
    await page.setViewportSize({ width, height: 700 });
    await page.screenshot({ path: inRepository(`.floodgate/pages/vendure-${name}-${width}.png`) });
  }
  expect(await accessibilityErrors(page)).toEqual([]);
}
