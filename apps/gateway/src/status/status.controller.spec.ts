import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { ResponseOf, ReservationView } from '@floodgate/contracts';
import { callOperation } from '../testing/contract.js';
import { aLane, aSale, bearer, startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';
import { OrderEvents } from './order-events.js';
import { ReservationReader } from './reservation-reader.js';

const sale = aSale();
const rid = `${sale.saleId}.${'r'.repeat(22)}`;
const notFound = { ok: false as const, code: 'NOT_FOUND' as const, detail: 'no row' };
const held: NonNullable<Extract<ResponseOf<'find-reservation'>, { sure: boolean }>['found']> = {
  rid,
  accountId: 'buyer-1',
  ipHash: '',
  items: [
    { itemId: 'Sale000001-1', quantity: 2 },
    { itemId: 'Sale000001-2', quantity: 1 },
  ],
  number: 7,
  reservedAtMs: Date.UTC(2026, 0, 1),
  lane: 0,
  version: 0,
  holds: true,
};

let gateway: Gateway;
let client: FakeClient;

beforeEach(async () => {
  client = new FakeClient();
  gateway = await startBuyersGateway(client);
  gateway.catalogue.approved(sale);
  gateway.saleCache.applyWhole({ atMs: Date.now(), lanes: [aLane(sale)] }, gateway.saleCache.gapCount);
});
afterEach(() => gateway.close());

const ordered: ReservationView = {
  id: rid,
  saleId: sale.saleId,
  items: held.items,
  state: 'ORDERED',
  terminal: false,
  reason: null,
  orderId: rid,
  amount: { amount: 400, currency: 'GBP' },
  payBy: '2026-01-01T00:10:00.000Z',
  number: 7,
  ahead: 0,
  version: 1,
  updatedAt: '2026-01-01T00:00:00.100Z',
  pollAfterMs: 5_000,
};

const get = (id = rid, account = 'buyer-1') =>
  callOperation(gateway.app, 'getReservation', { path: { id }, headers: bearer(account, 'buyer') });

describe('a reservation', () => {
  it('has the state in Postgres', async () => {
    client.on('get-reservation', () => ({ ok: true, value: ordered }));
    expect((await get()).json).toEqual(ordered);
    expect(client.count('find-reservation')).toBe(0);
  });

  it('has the shipping fee already while it is queued', async () => {
    const fee = { amount: 390, currency: 'GBP' };
    gateway.catalogue.approved({
      ...sale,
      version: sale.version + 1,
      shipping: { fee, freeFrom: null, countries: null },
    });
    client.on('get-reservation', () => notFound).on('find-reservation', () => ({ found: held, sure: true }));
    expect((await get()).json).toMatchObject({ state: 'QUEUED', amount: { amount: 790 }, shipping: fee });
  });

  it("is queued while it is only in Redis, with the sale's price", async () => {
    client.on('get-reservation', () => notFound).on('find-reservation', () => ({ found: held, sure: true }));
    const got = await get();
    expect(got.json).toMatchObject({
      state: 'QUEUED',
      terminal: false,
      amount: { amount: 400, currency: 'GBP' },
      number: 7,
      ahead: null,
      version: 0,
      orderId: null,
      updatedAt: '2026-01-01T00:00:00.000Z',
    });
    const { amount: _, shipping: _fee, charges: _charges, ...event } = { ...ordered, number: 4 };
    gateway.app.get(OrderEvents, { strict: false }).receive({
      saleId: sale.saleId,
      orders: [{ ...event, rid, accountId: 'a', amount: 1, currency: 'GBP', payByMs: null, updatedAtMs: 0 }],
    });
    expect((await get()).json.ahead).toBe(2);
  });

  it('is read again before 404, because it may have become an order meanwhile', async () => {
    let requested = 0;
    client
      .on('get-reservation', () => (++requested === 1 ? notFound : { ok: true, value: ordered }))
      .on('find-reservation', () => ({ found: null, sure: true }));
    expect((await get()).json.state).toBe('ORDERED');
  });

  it('is not found if neither store has it, and only shown to its owner', async () => {
    client.on('get-reservation', () => notFound).on('find-reservation', () => ({ found: null, sure: true }));
    expect((await get()).json.code).toBe('NOT_FOUND');
    client.on('find-reservation', () => ({ found: held, sure: true }));
    expect((await get(rid, 'buyer-2')).json.code).toBe('NOT_FOUND');
  });

  it('is unavailable while its state is uncertain', async () => {
    client.on('get-reservation', () => notFound).on('find-reservation', () => ({ found: null, sure: false }));
    expect((await get()).json.code).toBe('UNAVAILABLE');
    client.fail('find-reservation', 'TIMEOUT');
    expect((await get()).json.code).toBe('UNAVAILABLE');
    client.fail('get-reservation', 'UNROUTABLE');
    expect((await get()).json.code).toBe('UNAVAILABLE');
  });

  it('is shown as held in a first-come sale while Postgres is down, unless it already has an order', async () => {
    client.fail('get-reservation', 'TIMEOUT');
    client.on('find-reservation', () => ({ found: held, sure: true }));
    expect((await get()).json.code).toBe('UNAVAILABLE');
    gateway.catalogue.approved({ ...sale, version: sale.version + 1, firstCome: true });
    expect((await get()).json).toMatchObject({ state: 'QUEUED', items: held.items });
    expect((await get(rid, 'buyer-2')).json.code).toBe('UNAVAILABLE');
    client.on('find-reservation', () => ({ found: { ...held, version: 1 }, sure: true }));
    expect((await get()).json.code).toBe('UNAVAILABLE');
  });

  it('is read together with those of other buyers if many ask at once, and each buyer gets the own one', async () => {
    const orderOf = (accountId: string) =>
      accountId.startsWith('ordered') ? { ok: true as const, value: { ...ordered, reference: accountId } } : notFound;
    const recordOf = (id: string) => ({ found: { ...held, rid: id, accountId: id.slice(11) }, sure: true });
    client
      .on('get-reservation', ({ accountId }) => orderOf(accountId))
      .on('get-reservations', ({ wanted }) => ({ all: wanted.map(({ accountId }) => orderOf(accountId)) }))
      .on('find-reservation', ({ rid: id }) => recordOf(id))
      .on('find-reservations', ({ rids }) => ({ all: rids.map(recordOf) }));
    const buyers = Array.from({ length: 20 }, (_, nth) => `${nth % 2 === 0 ? 'ordered' : 'waiting'}-${nth}`);
    const reader = gateway.app.get(ReservationReader, { strict: false });
    const seen = await Promise.all(
      buyers.map(async (accountId) => {
        const response = await reader.read(`${sale.saleId}.${accountId.padEnd(22, 'r')}`, accountId.padEnd(22, 'r'));
        return response.ok ? (response.value.reference ?? response.value.id) : response.code;
      }),
    );
    expect(seen).toEqual(
      buyers.map((buyer) => (buyer.startsWith('ordered') ? '' : `${sale.saleId}.`) + buyer.padEnd(22, 'r')),
    );
    expect(client.count('get-reservation') + client.count('get-reservations')).toBeLessThan(buyers.length / 2);
    client.fail('get-reservation', 'TIMEOUT').fail('get-reservations', 'TIMEOUT');
    const lost = await Promise.all(buyers.map((accountId) => reader.read(rid, accountId)));
    expect(new Set(lost.map((response) => (response.ok ? '' : response.code)))).toEqual(new Set(['UNAVAILABLE']));
  });

  it('with an impossible id causes no request', async () => {
    for (const id of ['nothing', `${sale.saleId}.short`, '.'.repeat(40)])
      expect((await get(id)).json.code).toBe('NOT_FOUND');
    expect(client.count('get-reservation')).toBe(0);
  });

  it("gets the shop's reference from its buyer or merchant, once it is an order", async () => {
    const put = (reference: unknown, ...roles: string[]) =>
      callOperation(gateway.app, 'setReservationReference', {
        path: { id: rid },
        headers: bearer('buyer-1', ...roles),
        body: { reference },
      });
    const reference = '订单 <b>№ 7</b>\n';
    client.on('set-reference', (request) => ({ ok: true, value: { ...ordered, reference: request.reference } }));
    for (const role of ['buyer', 'merchant']) expect((await put(reference, role)).json.reference).toBe(reference);
    expect(client.bodies('set-reference')[1]).toEqual({
      actor: { accountId: 'buyer-1', roles: ['merchant'] },
      rid,
      reference,
    });
    for (const wrong of ['', 'x'.repeat(501), 'a\u0000b', '\ud800', 7, undefined])
      expect((await put(wrong, 'buyer')).json.code).toBe('INVALID_REQUEST');
    client.on('set-reference', () => notFound).on('find-reservation', () => ({ found: held, sure: true }));
    expect((await put(null, 'buyer')).json).toMatchObject({ code: 'INVALID_TRANSITION', state: 'QUEUED' });
    client.on('find-reservation', () => ({ found: null, sure: true }));
    expect((await put(null, 'buyer')).json.code).toBe('NOT_FOUND');
  });

  it("is listed with the platform's time, so that a page need not ask for it", async () => {
    client.on('list-reservations', () => ({ ok: true, value: { items: [ordered], nextCursor: null } }));
    const given = { path: { saleId: sale.saleId }, headers: bearer('buyer-1', 'buyer') };
    const { json } = await callOperation(gateway.app, 'listSaleReservations', given);
    expect(json).toEqual({ items: [ordered], nextCursor: null, now: expect.any(String) });
    expect(client.bodies('list-reservations')).toMatchObject([{ accountId: 'buyer-1', saleId: sale.saleId }]);
  });

  it('is explained with its ledger entries, or as queued', async () => {
    const explain = () =>
      callOperation(gateway.app, 'explainReservation', {
        path: { id: rid },
        headers: bearer('buyer-1', 'buyer'),
      });
    client.on('explain-reservation', () => ({
      ok: true,
      value: { id: rid, state: 'ORDERED', reason: null, number: 7, entries: [] },
    }));
    expect((await explain()).json.state).toBe('ORDERED');
    client.on('explain-reservation', () => notFound).on('find-reservation', () => ({ found: held, sure: true }));
    expect((await explain()).json).toEqual({
      id: rid,
      state: 'QUEUED',
      reason: null,
      number: 7,
      entries: [],
    });
    // Another role takes nothing away from a buyer.
    client.on('tell-order', () => notFound);
    const asMerchantToo = { path: { id: rid }, headers: bearer('buyer-1', 'buyer', 'merchant') };
    expect((await callOperation(gateway.app, 'explainReservation', asMerchantToo)).json.state).toBe('QUEUED');
    client.on('find-reservation', () => ({ found: null, sure: true }));
    expect((await explain()).json.code).toBe('NOT_FOUND');
  });
});
