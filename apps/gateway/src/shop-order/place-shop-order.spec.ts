import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { hash32, shopOrderId, type LaneUpdate, type OrderView, type SaleDocument } from '@floodgate/contracts';
import { addressHash } from '../limits/client-address.js';
import { OrderWatchers } from '../status/order-watchers.js';
import { Switches } from '../switches/switches.js';
import { callOperation } from '../testing/contract.js';
import { aSale, bearer, startBuyersGateway, testConfig } from '../testing/gateway-fixture.js';
import { codeOf, ReservationFixture } from '../testing/reservation-fixture.js';

let test: ReservationFixture;
let sale: SaleDocument;
beforeEach(async () => {
  test = await ReservationFixture.start(startBuyersGateway);
  open();
});
afterEach(() => test.gateway.close());

const customer = { id: 'customer-17', ip: '203.0.113.7' };
const ridOf = (orderNumber: string) => shopOrderId(sale.saleId, sale.ridSecret, customer.id, orderNumber);
const line = (quantity: number) => ({ skuId: sale.items[0]!.skuId, quantity });
const attempts = () => test.client.bodies('reserve').flatMap((batch) => batch.attempts);

function open(changes: Partial<SaleDocument> = {}, lane: (sale: SaleDocument) => Partial<LaneUpdate> = () => ({})) {
  sale = aSale({ firstCome: true, ...changes });
  test.publish(sale, lane(sale));
}
const soldOut = ({ items }: SaleDocument): Partial<LaneUpdate> => ({
  items: items.map(({ itemId }) => [itemId, 0, 0]),
});

function store(changes: Partial<OrderView> = {}): void {
  const [id, at] = [ridOf('A-1'), new Date().toISOString()];
  const amount = { amount: 250, currency: sale.currency };
  const items = [{ itemId: sale.items[0]!.itemId, title: 'Mug', price: amount, ...line(1) }];
  const order = { id, reservationId: id, saleId: sale.saleId, items, amount, createdAt: at, updatedAt: at };
  test.client.on('read-shop-orders', () => ({
    orders: [{ ...order, state: 'ORDERED', reason: null, payBy: at, ...changes }],
  }));
}

const place = (changes: object = {}, { merchantId = sale.merchantId, orderNumber = 'A-1' } = {}) =>
  callOperation(test.gateway.app, 'placeShopOrder', {
    path: { orderNumber },
    headers: bearer(merchantId, 'merchant'),
    body: { saleId: sale.saleId, customer, items: [line(1)], ...changes },
  });

it("reserves for the customer, and answers once the order's event has come", async () => {
  open({ limits: { perAccount: null, perIp: 5 } });
  test.decide({ word: 'reserved', number: 1, reservedAtMs: 1 });
  store();
  const watchers = test.gateway.app.get(OrderWatchers);
  const event = { saleId: sale.saleId, orders: [{ rid: ridOf('A-1'), version: 1 }] };
  const announcing = setInterval(() => watchers.hear(event as never), 5);
  const maxTotal = { amount: 1_000_000, currency: sale.currency };
  const got = await place({ items: [line(1), line(2)], maxTotal }).finally(() => clearInterval(announcing));
  expect([got.status, got.json.id]).toEqual([200, ridOf('A-1')]);
  expect(attempts()).toEqual([
    {
      rid: ridOf('A-1'),
      accountId: customer.id,
      ipHash: addressHash(customer.ip, sale.ridSecret),
      gate: 'clear',
      items: `${sale.items[0]!.itemId}:3`,
      maxTotal: maxTotal.amount,
      shopOrderNumber: 'A-1',
    },
  ]);
});

describe('reserves nothing', () => {
  afterEach(() => expect(attempts()).toEqual([]));

  it("in another merchant's sale, even to say that it is sold out", async () => {
    expect(codeOf(await place({}, { merchantId: 'stranger' }))).toEqual([404, 'SALE_NOT_FOUND']);
    open({}, soldOut);
    expect(codeOf(await place({}, { merchantId: 'stranger' }))).toEqual([404, 'SALE_NOT_FOUND']);
  });

  it('at a host that has no admin API', async () => {
    await test.gateway.close();
    test = await ReservationFixture.start((client) =>
      startBuyersGateway(client, testConfig({ CONSOLE_HOST: 'staff.example' })),
    );
    open();
    const { saleId, merchantId } = sale;
    await test.gateway.app.listen(0, '127.0.0.1');
    const response = await fetch(`${await test.gateway.app.getUrl()}/v1/admin/shop-orders/A-1`, {
      method: 'PUT',
      headers: { ...bearer(merchantId, 'merchant'), 'content-type': 'application/json' },
      body: JSON.stringify({ saleId, customer, items: [line(1)] }),
    });
    expect(await response.json()).toMatchObject({ status: 404, reason: 'path-not-found' });
  });

  it('in a sale with a queue', async () => {
    open({ firstCome: undefined });
    expect((await place()).json).toMatchObject({ status: 400, reason: 'sale-not-first-come' });
  });

  it('in a sold-out sale', async () => {
    open({}, soldOut);
    expect(codeOf(await place())).toEqual([409, 'SOLD_OUT']);
  });

  it('for bad input, which it names', async () => {
    expect((await place({ items: [{ skuId: 'other', quantity: 1 }] })).json.detail).toContain('SKU other');
    expect((await place({ items: [line(60), line(60)] })).json.errors).toMatchObject([{ path: '/items/1/quantity' }]);
    const withPort = { ...customer, ip: '203.0.113.7:443' };
    expect((await place({ customer: withPort })).json.errors).toMatchObject([{ reason: 'ip-address-invalid' }]);
  });
});

it('limits the rate of each customer, not that of the shop', async () => {
  const values = { 'limits.ip.requests-per-minute': 1, 'limits.ip.burst': 1 };
  Object.assign(test.gateway.app.get(Switches).values, values);
  test.decide({ word: 'sold-out', itemId: sale.items[0]!.itemId, remaining: 0, mayReturn: false });
  const from = async (ip: string) => (await place({ customer: { id: ip, ip } })).json.code;
  expect([await from('192.0.2.1'), await from('192.0.2.2'), await from('192.0.2.1')]).toEqual([
    'SOLD_OUT',
    'SOLD_OUT',
    'RATE_LIMITED',
  ]);
});

describe('a repeat', () => {
  beforeEach(() => test.decide({ word: 'replayed', number: 1, reservedAtMs: 1 }));

  it('gets its order after the sale has sold out', async () => {
    open({}, (opened) => ({ ...soldOut(opened), admitted: [hash32(customer.id)] }));
    store();
    const got = await place();
    expect([got.status, got.headers['idempotency-replayed']]).toEqual([200, 'true']);
  });

  it('is refused if the number belongs to another order', async () => {
    store({ id: ridOf('another') });
    expect(codeOf(await place())).toEqual([422, 'IDEMPOTENCY_KEY_REUSED']);
  });

  it('is refused if its order has ended', async () => {
    store({ state: 'RELEASED', reason: 'cancelled-by-buyer' });
    expect((await place()).json).toMatchObject({ status: 409, reason: 'shop-order-ended', state: 'RELEASED' });
  });

  it('is asked for again if the order is not stored in time', async () => {
    test.client.on('read-shop-orders', () => ({ orders: [null] }));
    expect((await place()).json).toMatchObject({ code: 'OUTCOME_UNKNOWN', reason: 'shop-order-not-stored' });
  }, 20_000);
});
