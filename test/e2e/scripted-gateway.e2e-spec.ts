import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import * as sdk from '@floodgate/client';
import { createScriptedGateway } from '@floodgate/client/testing';
import { operations } from '../../apps/gateway/src/openapi/openapi-document.js';
import { expectContract } from '../../apps/gateway/src/testing/contract.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

/** A sale of two units of one item, and the controls that both gateways have. */
interface Subject {
  url: string;
  fetch: (url: string, init: RequestInit) => Promise<Response>;
  token: () => string | null;
  saleId: string;
  pause(): Promise<unknown>;
  open(): Promise<unknown>;
  end(): Promise<unknown>;
  sellOut(): Promise<unknown>;
  restock(): Promise<unknown>;
  raisePrice(): Promise<unknown>;
  capture(payment: sdk.Payment): Promise<unknown>;
}
type Terms = Partial<Pick<sdk.Sale, 'opensAt' | 'recipient' | 'limits'>>;

const euros = (amount: number): sdk.Money => ({ amount, currency: 'EUR' });
const item = { quota: 2, price: euros(12_000) };

let platform: Platform;
beforeAll(async () => void (platform = await sharedPlatform()));
afterAll(() => platform?.stop());

async function scripted(terms: Terms): Promise<Subject> {
  const gateway = createScriptedGateway({ sale: { ...terms, items: [{ id: 'S1-1', ...item }] } });
  return { ...gateway, capture: () => gateway.settlePayment() };
}

async function real(terms: Terms): Promise<Subject> {
  const api = new Api(platform.run);
  const buyer = api.buyer();
  const { id, items } = await api.armedSale([item], terms);
  const post = async (role: string, action: string, body?: object): Promise<unknown> =>
    expectStatus(200, await api.admin(role, 'POST', `/sales/${id}/${action}`, body));
  const other = api.buyer();
  let othersOrder = '';
  return {
    url: api.run.gatewayUrl,
    fetch,
    token: () => buyer.token,
    saleId: id,
    pause: () => post('operator', 'pause'),
    open: () => post('operator', 'resume'),
    end: () => api.admin('operator', 'POST', `/sales/${id}/close`),
    sellOut: async () => {
      const response = await other.reserveUntilDecided(id, [{ itemId: `${id}-1`, quantity: 2 }]);
      othersOrder = (await other.until(expectStatus(202, response).reservationId, ['ORDERED'])).id;
    },
    restock: () => other.cancel(othersOrder),
    raisePrice: async () => {
      const patch = { items: [{ ...items[0], price: euros(13_000) }] };
      const { proposal } = expectStatus(200, await api.admin('merchant', 'PATCH', `/sales/${id}`, patch));
      await post('approver', 'proposal/approve', { proposedAt: proposal.proposedAt });
    },
    capture: ({ redirectUrl }) => buyer.settle(redirectUrl, { outcome: 'capture' }),
  };
}

function valueOf<T>(result: sdk.Result<T>): T {
  if (!result.ok) throw new Error(JSON.stringify(result));
  return result.value;
}

const expectSoon = (read: () => Promise<unknown>, value: object): Promise<unknown> =>
  eventually(async () => expect(await read()).toMatchObject({ value }));

async function expectDocumented(method: string, url: string, response: Response): Promise<void> {
  const [id] = [...operations].find(
    ([, one]) =>
      one.method === method && new RegExp(`^${one.path.replaceAll(/\{\w+\}/g, '[^/]+')}$`).test(new URL(url).pathname),
  )!;
  const text = await response.text();
  expectContract(id, {
    status: response.status,
    headers: Object.fromEntries(response.headers),
    text,
    json: JSON.parse(text),
  });
}

describe.each(Object.entries({ scripted, real }))(
  'promise: pages see the same contract from the %s gateway',
  (_, make) => {
    let gateway: Subject;
    let client: sdk.Client;
    const responses: Parameters<typeof expectDocumented>[] = [];

    const units = (quantity = 1) => [{ itemId: `${gateway.saleId}-1`, quantity }];
    const sale = () => sdk.getSale(client, gateway.saleId);
    const entry = () => sdk.getQueueEntry(client, gateway.saleId);
    const join = (items = units(), options = {}) => sdk.joinQueue(client, gateway.saleId, items, options);
    const reserve = (items = units(), options = {}) => sdk.reserve(client, gateway.saleId, items, options);
    const expectOrder = (id: string, value: object) => expectSoon(() => sdk.getReservation(client, id), value);

    async function start(terms: Terms = {}): Promise<void> {
      gateway = await make({ limits: { perAccount: 2 }, ...terms });
      const recorded: Subject['fetch'] = async (url, init) => {
        const response = await gateway.fetch(url, init);
        responses.push([init.method!, url, response.clone()]);
        return response;
      };
      client = sdk.createClient({ url: gateway.url, token: gateway.token, fetch: recorded });
      await expectSoon(sale, { state: terms.opensAt ? 'ARMED' : 'OPEN', items: [{ remaining: 2, price: item.price }] });
    }

    afterEach(async () => {
      await gateway.end();
      for (const response of responses.splice(0)) await expectDocumented(...response);
    });

    it('takes an order through its address and payment', async () => {
      await start({ recipient: 'address' });
      const { reservationId: id } = valueOf(await reserve());
      await expectOrder(id, { state: 'ORDERED', orderId: id, amount: item.price, terminal: false });
      await expectSoon(sale, { items: [{ remaining: 1, unpaid: 1 }] });
      await expectSoon(() => sdk.getRecipient(client, id), { asked: 'address', mayChange: true, recipient: null });
      expect(await sdk.setRecipient(client, id, { name: 'Ann' })).toMatchObject({ code: 'INVALID_REQUEST' });
      const recipient = {
        name: 'Ann',
        mail: 'ann@example.com',
        lines: ['Weg 1'],
        city: 'Berlin',
        postalCode: '10115',
        country: 'DE',
      };
      expect(valueOf(await sdk.setRecipient(client, id, recipient))).toMatchObject({ recipient });
      expect(valueOf(await sdk.listPaymentProviders(client, gateway.saleId)).providers).toContain('sandbox');
      expect(valueOf(await sdk.checkPayment(client, id))).toBe('none');
      await gateway.capture(valueOf(await sdk.pay(client, id, { provider: 'sandbox' })));
      await expectOrder(id, { state: 'PAID', terminal: true, payBy: expect.any(String) });
      expect(await sdk.cancel(client, id)).toMatchObject({ code: 'INVALID_TRANSITION', state: 'PAID' });
      expect(await reserve(units(2))).toMatchObject({ code: 'LIMIT_REACHED', limit: 2, scope: 'sale' });
    });

    it('orders once per idempotency key, and returns cancelled units', async () => {
      await start();
      const path = `/v1/sales/${gateway.saleId}`;
      const { token } = valueOf(await client.request<{ token: string }>(`${path}/entry-token`, { method: 'POST' }));
      const send = (items = units()) =>
        client.request<sdk.Accepted>(`${path}/reservations`, {
          method: 'POST',
          key: 'once',
          body: { entryToken: token, items },
        });
      const { reservationId: id } = await eventually(async () => valueOf(await send()));
      await expectSoon(send, { reservationId: id });
      await eventually(async () => expect(await send(units(2))).toMatchObject({ code: 'IDEMPOTENCY_KEY_REUSED' }));
      await expectOrder(id, { state: 'ORDERED' });
      valueOf(await sdk.cancel(client, id));
      const items = [{ id, state: 'RELEASED', reason: 'cancelled-by-buyer' }];
      await expectSoon(() => sdk.listMyReservations(client, gateway.saleId), { items });
      await expectSoon(sale, { items: [{ remaining: 2 }] });
    });

    it('refuses bad requests', async () => {
      await start();
      for (const send of [reserve, join]) {
        expect(await send(units(0), { maxTotal: null })).toMatchObject({ code: 'INVALID_REQUEST' });
        expect(await send([{ itemId: 'none', quantity: 1 }])).toMatchObject({ code: 'ITEM_NOT_FOUND' });
        expect(await send(units(), { maxTotal: euros(1) })).toMatchObject({ code: 'PRICE_CHANGED', total: item.price });
      }
      expect(await sdk.getSale(client, 'none')).toMatchObject({ code: 'SALE_NOT_FOUND' });
      expect(await sdk.getReservation(client, 'none')).toMatchObject({ code: 'NOT_FOUND' });
      expect(await client.request('/v1/reservations/none', { anonymous: true })).toMatchObject({
        code: 'UNAUTHENTICATED',
      });
    });

    it('lets a buyer join, change and leave the queue before the opening', async () => {
      await start({ opensAt: new Date(Date.now() + 300_000).toISOString() });
      expect(await reserve()).toMatchObject({ code: 'SALE_NOT_OPEN' });
      expect(valueOf(await join())).toMatchObject({ state: 'WAITING', rank: null, items: [{ ahead: null }] });
      expect(valueOf(await join(units(2)))).toMatchObject({ total: euros(24_000) });
      expect(valueOf(await sdk.leaveQueue(client, gateway.saleId))).toEqual({ result: 'left', reservationId: null });
      expect(valueOf(await entry())).toBeNull();
    });

    it('keeps the rank through a sell-out and a price rise, until the entry wins', async () => {
      await start();
      await gateway.sellOut();
      expect(await reserve()).toMatchObject({ code: 'SOLD_OUT', remaining: 0 });
      valueOf(await join());
      await gateway.raisePrice();
      await expectSoon(sale, { items: [{ price: euros(13_000), soldOut: true }] });
      await expectSoon(entry, { total: euros(13_000) });
      await gateway.restock();
      await expectSoon(entry, { state: 'WAITING', rank: 1, skipReason: 'price-changed', maxTotal: item.price });
      valueOf(await join(units(), { maxTotal: euros(13_000) }));
      await expectSoon(entry, { state: 'ORDERED', rank: 1, orderedItems: units() });
      expect(valueOf(await join()).state).toBe('ORDERED');
      expect(await join(units(2))).toMatchObject({ code: 'INVALID_TRANSITION' });
      expect(valueOf(await sdk.leaveQueue(client, gateway.saleId)).result).toBe('ordered');
    });

    it('pauses, resumes and ends', async () => {
      // Too many units, so that a request that overtakes the change reserves nothing.
      const refusedSoon = (code: string) =>
        eventually(async () => expect(await reserve(units(3))).toMatchObject({ code }));
      await start();
      await gateway.pause();
      await expectSoon(sale, { state: 'PAUSED' });
      await refusedSoon('SALE_PAUSED');
      await gateway.open();
      await expectSoon(sale, { state: 'OPEN' });
      await gateway.end();
      await expectSoon(sale, { state: 'ENDED' });
      await refusedSoon('SALE_ENDED');
    });
  },
);
