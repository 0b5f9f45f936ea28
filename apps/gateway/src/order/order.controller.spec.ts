import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { refuse, type ResponseOf } from '@floodgate/contracts';
import { MailAddresses } from '../identity/mail-addresses.js';
import { checkoutSeconds } from '../metrics.js';
import { callOperation, type Given } from '../testing/contract.js';
import { aSale, bearer, startGateway, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';

const rid = `${aSale().saleId}.${'r'.repeat(22)}`;
const notFound = { ok: false as const, code: 'NOT_FOUND' as const, detail: 'no row' };
let gateway: Gateway;
const client = new FakeClient();

beforeAll(async () => {
  gateway = await startGateway(client);
});
beforeEach(() => {
  client.asked.length = 0;
});
afterAll(() => gateway.close());

const call = (id: string, given: Given = {}) =>
  callOperation(gateway.app, id, {
    path: { id: rid },
    ...given,
    headers: { ...bearer('buyer-1', 'buyer'), 'idempotency-key': 'key-1', ...given.headers },
  });

describe('an order', () => {
  it("is requested for the caller's account, and only if the id is well-formed", async () => {
    client.on('get-order', () => notFound).on('find-reservation', () => ({ found: null, sure: true }));
    expect((await call('getOrder')).json.code).toBe('NOT_FOUND');
    expect(client.bodies('get-order')).toEqual([{ rid, accountId: 'buyer-1' }]);
    for (const id of ['getOrder', 'cancelOrder'])
      expect((await call(id, { path: { id: 'nothing' } })).status).toBe(404);
    // The gateway also polls in the background, so the number of requests can grow at any time.
    expect(JSON.stringify(client.asked)).not.toContain('nothing');
  });

  it('whose state is unknown is unavailable, not missing', async () => {
    client
      .on('get-order', () => notFound)
      .on('start-payment', () => notFound)
      .on('find-reservation', () => ({ found: null, sure: false }));
    expect((await call('getOrder')).json.code).toBe('UNAVAILABLE');
    expect((await call('startPayment', { body: { provider: 'sandbox' } })).json.code).toBe('UNAVAILABLE');
  });

  it('that does not exist yet cannot be paid', async () => {
    const held = {
      rid,
      accountId: 'buyer-1',
      ipHash: '',
      items: [{ itemId: 'a', quantity: 1 }],
      number: 3,
      reservedAtMs: 5,
      lane: 0,
      version: 0,
      holds: true,
    };
    client.on('start-payment', () => notFound).on('find-reservation', () => ({ found: held, sure: true }));
    expect((await call('startPayment', { body: { provider: 'sandbox' } })).json).toMatchObject({
      code: 'INVALID_TRANSITION',
      state: 'QUEUED',
    });
  });
});

describe('a payment', () => {
  const payment = {
    paymentId: 'p1',
    provider: 'sandbox',
    amount: { amount: 5, currency: 'GBP' },
    redirectUrl: 'http://127.0.0.1:1/pay/p1',
    expiresAt: '2026-01-01T00:00:00.000Z',
  };

  it.each<[string, ResponseOf<'start-payment'>, number]>([
    ['starts', { ok: true, value: { status: 201, replayed: false, payment } }, 1],
    ['finds its provider down', refuse('UNAVAILABLE', 'provider-unavailable'), 1],
    ['is told to wait its turn', refuse('UNAVAILABLE', 'too-many-payments'), 0],
    ['is refused', refuse('IDEMPOTENCY_KEY_REUSED', 'payment-key-reused'), 0],
  ])('that %s is timed only if its buyer had to wait for the response', async (_, response, samples) => {
    const observe = jest.spyOn(checkoutSeconds, 'observe');
    client.on('start-payment', () => response);
    await call('startPayment', { body: { provider: 'sandbox' } });
    expect(observe).toHaveBeenCalledTimes(samples);
    observe.mockRestore();
  });
  const started = (status: 200 | 201, replayed: boolean): ResponseOf<'start-payment'> => ({
    ok: true,
    value: { status, replayed, payment },
  });

  it.each([
    [201, false],
    [201, true],
    [200, false],
  ] as const)(
    'gets the status %i of the order service, and the header `idempotency-replayed` if it is a replay: %s',
    async (status, replayed) => {
      client.on('start-payment', () => started(status, replayed));
      const got = await call('startPayment', { body: { provider: 'sandbox', returnUrl: 'https://shop.example/done' } });
      expect([got.status, got.headers['idempotency-replayed'], got.json]).toEqual([
        status,
        replayed ? 'true' : undefined,
        payment,
      ]);
      expect(client.bodies('start-payment')).toEqual([
        {
          rid,
          accountId: 'buyer-1',
          key: 'key-1',
          provider: 'sandbox',
          returnUrl: 'https://shop.example/done',
        },
      ]);
    },
  );

  it("gets the page's language, and the mail address of the login", async () => {
    client.on('start-payment', () => started(201, false));
    gateway.app.get(MailAddresses).see('ann', 'ann@buyers.example');
    await call('startPayment', { body: { language: 'de-CH' }, headers: bearer('ann', 'buyer') });
    expect(client.bodies('start-payment')).toMatchObject([{ language: 'de-CH', mail: 'ann@buyers.example' }]);
  });

  it('in another state gets 409 with the state, after errors of the request', async () => {
    client.on('start-payment', () => ({
      ok: false,
      code: 'INVALID_TRANSITION',
      detail: 'paid',
      extra: { state: 'PAID' },
    }));
    expect((await call('startPayment', { body: { provider: 'sandbox' } })).json).toMatchObject({
      code: 'INVALID_TRANSITION',
      state: 'PAID',
    });
    const wrong = await call('startPayment', {
      body: { provider: '', returnUrl: 'not a url', amount: 1 },
      headers: { 'idempotency-key': '' },
    });
    expect(wrong.json.errors.map(({ path }: { path: string }) => path).toSorted()).toEqual([
      '/amount',
      '/headers/idempotency-key',
      '/provider',
      '/returnUrl',
    ]);
  });
});

describe('a cancellation', () => {
  const reservation = {
    rid,
    accountId: 'buyer-1',
    ipHash: '',
    items: [{ itemId: 'a', quantity: 1 }],
    number: 3,
    reservedAtMs: 5,
    lane: 0,
  };
  const cancelled: ResponseOf<'cancel-order'> = {
    ok: true,
    value: { replayed: false, cancelled: { id: rid, state: 'RELEASED' } },
  };

  it('is sent to the order service', async () => {
    client.on('cancel-order', () => cancelled);
    expect((await call('cancelOrder')).json).toEqual({ id: rid, state: 'RELEASED' });
    expect(client.bodies('cancel-order')).toEqual([{ rid, accountId: 'buyer-1', key: 'key-1', reservation: null }]);
  });

  it('is sent with the reservation from Redis if the order does not exist yet', async () => {
    client
      .on('cancel-order', ({ reservation: given }) => (given ? cancelled : notFound))
      .on('find-reservation', () => ({ found: { ...reservation, version: 0, holds: true }, sure: true }));
    expect((await call('cancelOrder')).status).toBe(202);
    expect(client.bodies('cancel-order').at(-1)?.reservation).toEqual(reservation);
  });

  it('gets 404 for unknown orders and those of others, and 503 while it is uncertain whether the order exists', async () => {
    client.on('cancel-order', () => notFound).on('find-reservation', () => ({ found: null, sure: true }));
    expect((await call('cancelOrder')).json.code).toBe('NOT_FOUND');
    client.on('find-reservation', () => ({ found: null, sure: false }));
    expect((await call('cancelOrder')).json.code).toBe('UNAVAILABLE');
    client.on('find-reservation', () => ({
      found: { ...reservation, accountId: 'buyer-2', version: 0, holds: true },
      sure: true,
    }));
    expect((await call('cancelOrder')).json.code).toBe('NOT_FOUND');
  });

  it('that repeats an earlier request gets the header `idempotency-replayed`', async () => {
    client.on('cancel-order', () => ({
      ok: true,
      value: { replayed: true, cancelled: { id: rid, state: 'RELEASED' } },
    }));
    expect((await call('cancelOrder')).headers['idempotency-replayed']).toBe('true');
  });
});

describe("a payment provider's callback", () => {
  it('is passed on unchanged with its headers, but without tokens', async () => {
    client.on('payment-notice', () => ({ ok: true, value: {} }));
    const body = '{ "id": "n1",\n "amount": -1 }';
    const got = await callOperation(gateway.app, 'receivePaymentCallback', {
      path: { provider: 'sandbox' },
      body,
      headers: { 'x-signature': 't=1,v1=ab', authorization: 'Bearer x', cookie: 'c=1' },
    });
    expect(got.status).toBe(200);
    const [requested] = client.bodies('payment-notice');
    expect([
      requested?.provider,
      Buffer.from(requested?.body ?? '', 'base64').toString(),
      requested?.headers['x-signature'],
    ]).toEqual(['sandbox', body, 't=1,v1=ab']);
    expect(requested?.headers).not.toMatchObject({ authorization: expect.anything() });
    expect(requested?.headers).not.toMatchObject({ cookie: expect.anything() });
  });

  it('shares a message with others that come at the same time, and gets its own answer', async () => {
    client.on('payment-notice', ({ provider }) =>
      provider === 'forged'
        ? { ok: false, code: 'BAD_SIGNATURE', detail: 'wrong' }
        : { ok: true, value: { outcome: provider } },
    );
    const providers = ['first', 'forged', 'second', 'third'];
    const responses = await Promise.all(
      providers.map((provider) =>
        callOperation(gateway.app, 'receivePaymentCallback', { path: { provider }, body: '{}' }),
      ),
    );
    expect(responses.map(({ json }) => json.code ?? json.outcome)).toEqual([
      'first',
      'BAD_SIGNATURE',
      'second',
      'third',
    ]);
    expect(client.bodies('payment-notices')).not.toEqual([]);
  });

  it.each(['application/json', 'text/xml'])("of type %s is answered in the provider's own words", async (type) => {
    const reply = { status: 400, type: 'text/plain', body: 'fail' };
    client.on('payment-notice', () => ({ ok: true, value: { reply } }));
    const { statusCode, headers, body } = await gateway.app.inject({
      method: 'POST',
      url: '/v1/payments/callbacks/wallet',
      headers: { 'content-type': type },
      payload: '{}',
    });
    expect({ status: statusCode, type: headers['content-type'], body }).toEqual(reply);
  });

  it("may be XML, as those of WeChat Pay's dashboard are", async () => {
    client.on('payment-notice', () => ({ ok: true, value: { outcome: 'end-refunded' } }));
    const given = { path: { provider: 'wechat-pay' }, headers: { 'content-type': 'text/xml' }, body: '<xml></xml>' };
    expect((await callOperation(gateway.app, 'receivePaymentCallback', given)).status).toBe(200);
    expect(client.bodies('payment-notice')).toMatchObject([{ body: btoa('<xml></xml>') }]);
  });

  it('gets the refusal of the order service', async () => {
    client.on('payment-notice', () => ({ ok: false, code: 'BAD_SIGNATURE', detail: 'wrong' }));
    expect(
      (await callOperation(gateway.app, 'receivePaymentCallback', { path: { provider: 'sandbox' }, body: '{"broken' }))
        .json.code,
    ).toBe('BAD_SIGNATURE');
    expect(
      (
        await callOperation(gateway.app, 'receivePaymentCallback', {
          path: { provider: 'sandbox' },
          body: 'x',
          headers: { 'content-type': 'text/plain' },
        })
      ).status,
    ).toBe(415);
  });
});
