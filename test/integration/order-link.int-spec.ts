import { randomUUID } from 'node:crypto';
import { claimsOfOrderLink, endedLoginsKeptDays, personHashOf, type SaleDocument } from '@floodgate/contracts';
import { eventually, type RunningService } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { startFulfilment } from '../../apps/fulfilment/src/support/start-fulfilment.js';
import { EndedLogins } from '../../apps/gateway/src/identity/logout/ended-logins.js';
import { operations } from '../../apps/gateway/src/openapi/openapi-document.js';
import { callOperation, type Got } from '../../apps/gateway/src/testing/contract.js';
import { FakeClient } from '../../apps/gateway/src/testing/fake.client.js';
import { bearer, startGateway, type Gateway } from '../../apps/gateway/src/testing/gateway-fixture.js';
import { CodeReader } from '../../apps/order/src/purchase/codes/code-reader.js';
import { expiryOf } from '../../apps/order/src/purchase/view/order-links.js';
import { OrderHarness, type Placed } from '../../apps/order/src/support/order-harness.js';

const address = { name: 'Erika Beispiel', lines: ['Musterweg 1'], city: 'Berlin', country: 'DE' };
/** This deliberately repeats `x-order-link`, so that opening another operation fails a test. */
const allowed = ['getOrder', 'getRecipient', 'setRecipient', 'checkPayment', 'startPayment', 'cancelOrder'];
const bodies: Record<string, object> = { setRecipient: address, startPayment: {} };
const toOrder = [
  'check-order-links',
  'get-linked-order',
  'get-order',
  'get-reservation',
  'check-payment',
  'start-payment',
  'cancel-order',
  'cancel-linked-order',
  'cancel-paid-order',
] as const;

const client = new FakeClient();
let at: OrderHarness;
let fulfilment: RunningService;
let gateway: Gateway;
let sale: SaleDocument;
beforeAll(async () => {
  [at, fulfilment] = [await OrderHarness.start(), await startFulfilment()];
  for (const name of toOrder) client.on(name, (body) => at.service.client.request(name, body));
  for (const name of ['get-recipient', 'has-recipient', 'set-recipient', 'add-recipient'] as const)
    client.on(name, (body) => fulfilment.client.request(name, body));
  gateway = await startGateway(client);
  sale = await at.sale({ recipient: 'address' }, 100);
  gateway.catalogue.approved(sale);
});
afterEach(() => void jest.restoreAllMocks());
afterAll(async () => {
  await gateway?.close();
  await Promise.all([at?.stop(), fulfilment?.stop()]);
});

type Link = Placed & { token: string };

async function place(inSale: SaleDocument, accountId?: string): Promise<Placed> {
  const placed = at.reserved(inSale, accountId);
  await at.database.transaction((tx) => at.purchaseService.place(tx, inSale.saleId, 0, [placed.reservation]));
  return placed;
}

async function payWithoutFulfilment(link: Link) {
  client.fail('has-recipient', 'TIMEOUT');
  try {
    return await call('startPayment', link);
  } finally {
    client.on('has-recipient', (body) => fulfilment.client.request('has-recipient', body));
  }
}

async function linkTo(order: Placed | Promise<Placed> = at.order(sale)): Promise<Link> {
  const placed = await order;
  const { token } = await at.service.client.request('issue-order-link', { rid: placed.rid });
  return { ...placed, token: token! };
}

const call = (id: string, { rid, saleId, token }: Link, body = bodies[id]): Promise<Got> =>
  callOperation(gateway.app, id, {
    path: { id: rid, saleId },
    headers: { authorization: `Bearer ${token}`, 'idempotency-key': randomUUID() },
    body,
  });

const loggedIn = (link: Link): Link => ({
  ...link,
  token: bearer(link.accountId, 'buyer').authorization.split(' ')[1]!,
});

/** The status of each operation that recognises the link. Public operations ignore all tokens. */
async function opened(link: Link): Promise<Record<string, number>> {
  const statuses: Record<string, number> = {};
  for (const { id, authentication } of operations.values()) {
    if (authentication === 'none') continue;
    const { status } = await call(id, link);
    if (status === 401) continue;
    // Fail at once, because a later operation is an event stream, which would never end.
    expect(allowed).toContain(id);
    statuses[id] = status;
  }
  return statuses;
}

/** Bypasses the triggers, which reject edits to an order's past. */
const rewrite = ({ rid }: Placed, assignments: string): Promise<void> =>
  at.database.transaction(async (tx) => {
    await tx.query('ALTER TABLE orders DISABLE TRIGGER USER');
    await tx.query(`UPDATE orders SET ${assignments} WHERE rid = $1`, [rid]);
    await tx.query('ALTER TABLE orders ENABLE TRIGGER USER');
  });

const age = (order: Placed, interval: string): Promise<void> =>
  rewrite(
    order,
    ['paid_at', 'updated_at', 'created_at'].map((time) => `${time} = ${time} - interval '${interval}'`).join(),
  );

describe('on every operation of the API, an order link', () => {
  it('opens only the listed ones', async () => {
    const statuses = await opened(await linkTo());
    expect(Object.keys(statuses)).toEqual(allowed);
    expect(Object.values(statuses)).toEqual([200, 200, 200, 200, 201, 202]);
  });

  it('opens nothing of another order, even of the same buyer', async () => {
    const link = await linkTo();
    const { rid } = await place(sale, link.accountId);
    expect(await opened({ ...link, rid })).toEqual({});
    expect(await opened({ ...link, rid, token: link.token.replace(link.rid, rid) })).toEqual({});
  });

  it('opens nothing once it was altered', async () => {
    const link = await linkTo();
    const { issuedMs } = claimsOfOrderLink(link.token)!;
    for (const token of [
      link.token.replace(`${issuedMs}`, `${issuedMs + 1}`),
      link.token.replace(/\w+$/, '0'.repeat(32)),
      link.token.slice(0, -1),
    ])
      expect(await opened({ ...link, token })).toEqual({});
  });

  it.each(['PAID', 'CLOSED'] as const)('opens nothing an hour after the order is %s', async (state) => {
    const [recent, old] = [await linkTo(at.orderIn(state, { sale })), await linkTo(at.orderIn(state, { sale }))];
    await age(recent, '50 minutes');
    await age(old, '1 hour');
    expect((await call('getOrder', recent)).status).toBe(200);
    expect(await opened(old)).toEqual({});
  });

  it.each(['all', 'mail'])("opens nothing after the buyer's logins were ended: %s", async (scope) => {
    const link = await linkTo();
    expect((await call('getOrder', link)).status).toBe(200);
    const ended = gateway.app.get(EndedLogins);
    const endedMs = claimsOfOrderLink(link.token)!.issuedMs;
    ended.apply([{ personHash: personHashOf(link.accountId), scope, endedMs, version: ended.version + 1 }]);
    expect(await opened(link)).toEqual({});
    expect((await call('getOrder', await linkTo(link))).status).toBe(200);
  });

  it('opens nothing after the buyer was erased', async () => {
    const link = await linkTo();
    await rewrite(link, "account_id = 'person-erased'");
    expect(await opened(link)).toEqual({});
  });
});

describe('an order link', () => {
  it('lasts while the order can be paid, but never outlives the record of ended logins', async () => {
    const link = await linkTo();
    await age(link, '5 days');
    await call('setRecipient', link);
    expect((await call('startPayment', link)).status).toBe(201);
    expect(expiryOf({ isFree: false, paidAt: null, closedAt: null }, 0)).toBeLessThan(endedLoginsKeptDays * 86_400_000);
  });

  it('can pay only once the order has the address that its sale asks for', async () => {
    const link = await linkTo();
    expect((await call('startPayment', link)).json).toMatchObject({ status: 409, reason: 'address-needed-to-pay' });
    await call('setRecipient', link);
    expect((await call('startPayment', link)).status).toBe(201);
  });

  it('can pay without an address while fulfilment is down', async () => {
    const link = await linkTo();
    expect((await payWithoutFulfilment(link)).status).toBe(201);
  });

  it('adds a missing address once, and neither reads nor replaces it', async () => {
    const link = await linkTo();
    expect((await call('getRecipient', link)).json).toMatchObject({ recipient: null, mayChange: true });
    const names = ['Ann', 'Ben', 'Cleo'];
    const results = await Promise.all(names.map((name) => call('setRecipient', link, { ...address, name })));
    const statuses = results.map(({ status }) => status);
    expect(statuses.toSorted((a, b) => a - b)).toEqual([200, 403, 403]);
    expect((await call('getRecipient', link)).json).toEqual({
      orderId: link.rid,
      asked: 'address',
      recipient: null,
      isHidden: true,
      savedThroughLinkAt: expect.any(String),
      mayChange: false,
    });
    expect((await call('getRecipient', loggedIn(link))).json.recipient.name).toBe(names[statuses.indexOf(200)]);
    expect((await call('setRecipient', loggedIn(link))).status).toBe(200);
  });

  it('leaves a trace when it saves an address, until a login replaces that address', async () => {
    const [link, own] = [await linkTo(), await linkTo()];
    await call('setRecipient', loggedIn(own));
    expect((await call('setRecipient', own)).status).toBe(403);
    expect((await call('getRecipient', own)).json).not.toHaveProperty('savedThroughLinkAt');

    await call('setRecipient', link);
    const { savedThroughLinkAt } = (await call('getRecipient', link)).json;
    expect((await call('getRecipient', loggedIn(link))).json).toMatchObject({ recipient: address, savedThroughLinkAt });
    const announced = () =>
      fulfilment.heard
        .filter(({ name }) => name === 'recipient.saved-through-link')
        .map(({ body }) => body as { rid: string })
        .filter(({ rid }) => rid === link.rid || rid === own.rid);
    const event = { saleId: link.saleId, rid: link.rid, savedAtMs: Date.parse(savedThroughLinkAt) };
    await eventually(() => expect(announced()).toEqual([event]));

    await call('setRecipient', loggedIn(link));
    expect((await call('getRecipient', link)).json).not.toHaveProperty('savedThroughLinkAt');
  });

  it("says when only the shop's login reaches the buyer's account", async () => {
    const link = await linkTo(place(sale, 'customer-7'));
    expect((await call('getOrder', link)).json.needsShopLogin).toBe(true);
    expect((await call('getOrder', loggedIn(link))).json).not.toHaveProperty('needsShopLogin');
  });

  it('shows no voucher codes or parcels', async () => {
    const link = await linkTo(at.orderIn('FULFILLED', { sale }));
    const codes = [{ itemId: sale.items[0]!.itemId, code: 'SECRET-CODE' }];
    jest.spyOn(at.service.get(CodeReader), 'codesOf').mockResolvedValue(codes);
    client.asked.length = 0;
    const { json, text } = await call('getOrder', link);
    expect([json.state, text.includes('SECRET-CODE'), client.count('get-parcels')]).toEqual(['FULFILLED', false, 0]);
    expect((await call('getOrder', loggedIn(link))).text).toContain('SECRET-CODE');
  });

  it('declines a free win for three days', async () => {
    const items = [{ ...sale.items[0]!, itemId: 'Free-1', price: 0 }];
    const free = await at.sale({ saleId: 'Free', items });
    const [recent, old] = [await linkTo(place(free)), await linkTo(place(free))];
    await rewrite(recent, 'offered_at = created_at');
    await age(recent, '71 hours');
    await age(old, '72 hours');
    expect((await call('getOrder', recent)).json).toMatchObject({ state: 'PAID', declinable: true });
    expect((await call('cancelOrder', recent)).status).toBe(202);
    expect((await call('cancelOrder', old)).status).toBe(401);
  });

  it("can't refund a paid order", async () => {
    const link = await linkTo();
    at.provider.settle((await payWithoutFulfilment(link)).json.paymentId, 'captured');
    expect((await call('checkPayment', link)).json.state).toBe('captured');
    expect((await call('cancelOrder', link)).status).toBe(409);
    expect((await call('cancelOrder', loggedIn(link))).status).toBe(202);
  });

  it("doesn't mark the order as seen, because a scanner may have opened it", async () => {
    const link = await linkTo();
    await rewrite(link, 'offered_at = created_at');
    await at.database.query("INSERT INTO unseen_order (sale_id, pseudonym, rid) VALUES ($1, 'winner', $2)", [
      link.saleId,
      link.rid,
    ]);
    const before = await at.row(link);
    for (const id of ['getOrder', 'getRecipient', 'checkPayment']) expect((await call(id, link)).status).toBe(200);
    expect(await at.row(link)).toEqual(before);
    expect(await at.database.query('SELECT FROM unseen_order')).toHaveLength(1);
    await call('getOrder', loggedIn(link));
    expect(await at.database.query('SELECT FROM unseen_order')).toHaveLength(0);
  });

  it("isn't reported as expired while it can't be checked", async () => {
    const link = await linkTo();
    client.fail('check-order-links', 'UNROUTABLE');
    const { status } = await call('getOrder', link);
    client.on('check-order-links', (body) => at.service.client.request('check-order-links', body));
    expect([status, (await call('getOrder', link)).status]).toEqual([503, 200]);
  });
});
