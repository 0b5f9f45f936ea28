import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

const anyOrder = fc.record({
  /** The units of two sizes and a voucher. */
  basket: fc.tuple(fc.nat(2), fc.nat(1), fc.nat(1)).filter((units) => units.some(Boolean)),
  payment: fc.constantFrom('online', 'online', 'shop', 'none'),
  isShipped: fc.constantFrom(false, false, true),
  refund: fc.constantFrom('none', 'amount', 'unit', 'fee'),
});
const anyState = fc.record({
  orders: fc.array(anyOrder, { minLength: 4, maxLength: 7 }),
  newPrice: fc.integer({ min: 100, max: 2_000 }),
  added: fc.integer({ min: 1, max: 9 }),
  stop: fc.constantFrom('pause', 'close'),
});
const states = await fc.sample(fc.noBias(anyState), { seed: 1, numRuns: 6 });
type State = (typeof states)[number];
type Sale = { id: string; items: { id: string }[] };

const merchantId = `m-${randomUUID()}`;
const oldPrice = 1_000;
const fates = ['cancelled', 'refunded', 'partlyRefunded', 'kept'] as const;
const reached = new Set<string>();
const pounds = (amount: number) => ({ amount, currency: 'GBP' });
const sum = (amounts: number[]): number => amounts.reduce((all, amount) => all + amount, 0);
const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();

let platform: Platform;
let api: Api;
beforeAll(async () => {
  platform = await sharedPlatform();
  api = new Api(platform.run);
  expectStatus(200, await api.admin('operator', 'PUT', `/self-publishers/${merchantId}`));
});
afterAll(() => platform?.stop());

describe('promise: an act of staff does what was announced', () => {
  it.each(states)('in random state %#', async (state) => {
    expect.hasAssertions();
    const sale = await openSale();
    const orderIds = await Promise.all(state.orders.map((order) => play(sale, order)));
    await changePrice(sale, state.newPrice);
    await addUnitsAndStop(sale, state);
    await startFromTheRest(sale);
    await withdraw(sale, orderIds);
  });

  it('the states have orders of each fate', () => {
    expect(reached).toEqual(new Set(fates));
  });
});

async function asMerchant(method: string, path: string, body?: unknown): Promise<any> {
  const headers = typeof body === 'string' ? { 'content-type': 'text/csv' } : undefined;
  const options = { token: api.as(merchantId, 'merchant'), key: randomUUID(), body, ...(headers && { headers }) };
  const response = await api.call(method, `/v1/admin${path}`, options);
  if (response.status >= 300) throw new Error(`${method} ${path}: ${JSON.stringify(response.body)}`);
  return response.body;
}

/** The second size has a wave that never comes. */
async function openSale(): Promise<Sale> {
  const times = { opensAt: inHours(0), closesAt: inHours(2) };
  const waves = [
    { at: times.opensAt, units: 15 },
    { at: inHours(1), units: 5 },
  ];
  const size = (value: string) => ({ title: undefined, product: 'Runner', options: [{ name: 'Size', value }] });
  const items = [size('41'), { ...size('42'), waves }, { kind: 'voucher' }].map((item) => ({
    ...item,
    price: pounds(oldPrice),
    quota: 20,
    taxRate: 20,
  }));
  const sale = await asMerchant(
    'POST',
    '/sales',
    api.saleInput(items, { ...times, merchantId, shipping: { fee: pounds(490) }, recipient: 'none' }),
  );
  const codes = Array.from({ length: 20 }, () => randomUUID());
  await asMerchant('POST', `/sales/${sale.id}/items/${sale.items[2].id}/codes`, ['code', ...codes].join('\n'));
  await asMerchant('POST', `/sales/${sale.id}/publish`);
  await eventually(async () => expect(await asMerchant('GET', `/sales/${sale.id}`)).toMatchObject({ state: 'OPEN' }));
  return sale;
}

async function play(sale: Sale, { basket, payment, isShipped, refund }: State['orders'][number]): Promise<string> {
  const buyer = api.buyer();
  const items = basket.flatMap((quantity, at) => (quantity > 0 ? [{ itemId: sale.items[at]!.id, quantity }] : []));
  const { reservationId: id } = expectStatus(202, await buyer.reserve(sale.id, items));
  await buyer.until(id, ['ORDERED']);
  if (payment === 'none') return id;
  if (payment === 'online')
    await buyer.settle(expectStatus(201, await buyer.startPayment(id)).redirectUrl, { outcome: 'capture' });
  else await asMerchant('POST', `/orders/${id}/money`, { state: 'captured', reference: id });
  await buyer.until(id, [basket[2] > 0 ? 'FULFILLED' : 'PAID']);
  const hasGoods = basket[0] + basket[1] > 0;
  const ship = () => asMerchant('POST', '/parcels?step=shipped', { parcels: [{ orderId: id }] });
  if (isShipped && hasGoods) await eventually(async () => expect(await ship()).toMatchObject({ added: 1 }));
  const part = {
    none: false as const,
    amount: { amount: pounds(sum(basket) * 700) },
    unit: sum(basket) > 1 && { items: [{ ...items[0], quantity: 1 }] },
    fee: hasGoods && { shipping: true },
  }[refund];
  if (part) await asMerchant('POST', `/orders/${id}/refund`, { ...part, reason: 'Test' });
  return id;
}

async function changePrice({ id }: Sale, amount: number): Promise<void> {
  const { items, version } = await asMerchant('GET', `/sales/${id}`);
  const patch = { items: items.with(0, { ...items[0], price: pounds(amount) }) };
  const { preview } = await asMerchant('PATCH', `/sales/${id}?dryRun=true`, patch);
  await asMerchant('PATCH', `/sales/${id}?version=${version}`, patch);
  const change = {
    field: 'price',
    skuId: items[0].skuId,
    from: pounds(oldPrice),
    ...((amount < 500 || amount > 1_500) && { isLarge: true }),
  };
  await eventually(async () => {
    const shown = expectStatus(200, await api.call('GET', `/v1/sales/${id}`));
    expect(preview).toEqual({ changes: [{ ...change, to: shown.items[0].price }], more: 0 });
  });
}

async function addUnitsAndStop({ id }: Sale, { added, stop }: State): Promise<void> {
  const [{ itemId, left }] = (await asMerchant('GET', `/sales/${id}/units`)).items;
  await asMerchant('POST', `/sales/${id}/items/${itemId}/stock`, { delta: added, reason: 'Test' });
  await eventually(async () => {
    const stock = expectStatus(200, await api.call('GET', `/v1/sales/${id}/stock`));
    expect(stock.items[0]).toMatchObject({ remaining: left + added });
  });
  const announced = await asMerchant('GET', `/sales/${id}/units`);
  await asMerchant('POST', `/sales/${id}/${stop}`);
  const audited = (await api.audit(id)).items.map(({ sold, held, available }: any, at: number) => ({
    sold,
    held,
    left: available + (at === 1 ? 5 : 0),
  }));
  expect(announced.items).toMatchObject(audited);
}

async function startFromTheRest({ id }: Sale): Promise<void> {
  const left = (await asMerchant('GET', `/sales/${id}/units`)).items.map((item: any) => item.left);
  const products = await asMerchant('GET', '/products');
  expect(products.items.flatMap((product: any) => product.left)).toEqual(left);
  const copy = await asMerchant('POST', `/sales/${id}/copy`, {
    opensAt: inHours(24),
    closesAt: inHours(26),
    units: 'left',
  });
  expect(copy.items.map(({ quota }: any) => quota)).toEqual(left);
}

async function withdraw({ id }: Sale, orderIds: string[]): Promise<void> {
  const readOrders = () => Promise.all(orderIds.map((orderId) => asMerchant('GET', `/orders/${orderId}`)));
  const before = await readOrders();
  const announced = await asMerchant('GET', `/sales/${id}/withdrawal-preview`);
  await asMerchant('POST', `/sales/${id}/withdraw`);
  await eventually(async () => {
    expect(await asMerchant('GET', `/sales/${id}/withdrawal`)).toMatchObject({ open: 0 });
    const outcomes = (await readOrders()).map((after, at) => outcomeOf(before[at], after));
    const refundOf = (some: typeof outcomes) => pounds(sum(some.map(({ refund }) => refund)));
    for (const fate of fates) {
      const group = outcomes.filter((outcome) => outcome.fate === fate);
      expect({ fate, ...announced[fate], orderIds: new Set(announced[fate].orderIds) }).toEqual({
        fate,
        count: group.length,
        orderIds: new Set(group.map(({ orderId }) => orderId)),
        refund: refundOf(group),
      });
    }
    expect(announced.refundByShop).toEqual(refundOf(outcomes.filter(({ isWaiting }) => isWaiting)));
  });
  for (const fate of fates) if (announced[fate].count > 0) reached.add(fate);
}

/** What has happened to an order. The shop returns nothing here, so only its refunds keep waiting. */
function outcomeOf(before: any, after: any): { orderId: string; fate: string; refund: number; isWaiting: boolean } {
  const hasEnded = after.state === 'RELEASED' || after.refunding;
  const orderId = after.id;
  if (before.state === 'ORDERED')
    return { orderId, fate: hasEnded ? 'cancelled' : 'kept', refund: 0, isWaiting: false };
  const refund = before.money.kept.amount - after.money.kept.amount;
  const fate = hasEnded ? 'refunded' : refund > 0 ? 'partlyRefunded' : 'kept';
  return { orderId, fate, refund, isWaiting: after.money.waiting.amount > 0 };
}
