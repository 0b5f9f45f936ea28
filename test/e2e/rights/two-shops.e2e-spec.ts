/** Two shops log in their own customer 17, and each customer sends every buyer operation against the other's things. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { SignJWT } from 'jose';
import { operations } from '../../../apps/gateway/src/openapi/openapi-document.js';
import { Api, Buyer, expectStatus, untilServed } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { startPlatform, type Platform } from '../../support/platform.js';
import { send } from './send.js';

interface Customer {
  merchantId: string;
  email: string;
  street: string;
  token: string;
  saleId: string;
  orderId: string;
  /** Sales in which the customer is waiting. */
  queueId: string;
  raffleId: string;
}

const booksSecret = 'the-login-secret-of-the-bookshop';
const patiently = { timeoutMs: 60_000 };
const inMinutes = (minutes: number): string => new Date(Date.now() + minutes * 60_000).toISOString();
const buyerOperations = [...operations.values()].filter(({ roles }) => roles.includes('buyer'));

let platform: Platform;
let api: Api;
let erika: Customer;
let max: Customer;

beforeAll(async () => {
  const gateway = { SHOP_LOGIN_MERCHANTS: 'shoes', SHOP_LOGIN_KEYS: `books:${booksSecret}` };
  platform = await startPlatform({ mailbox: true, serviceEnv: () => Promise.resolve({ gateway }) });
  api = new Api(platform.run);
});
beforeAll(async () => {
  [erika, max] = await Promise.all([
    customerOf('shoes', platform.run.shopLoginSecret!, 'erika'),
    customerOf('books', booksSecret, 'max'),
  ]);
});
afterAll(() => platform?.stop());

async function customerOf(merchantId: string, secret: string, name: string): Promise<Customer> {
  const email = `${name}@mail.example`;
  const street = `1 ${name} Street`;
  const token = await new SignJWT({ sub: '17', email })
    .setProtectedHeader({ alg: 'HS256' })
    .setIssuedAt()
    .setExpirationTime('1h')
    .sign(Buffer.from(secret));
  const put = async (path: string, body?: object): Promise<unknown> =>
    expectStatus(200, await untilServed(() => api.call('PUT', path, { token, body })));
  const [sale, queue, raffle] = await Promise.all([
    api.armedSale([{}], { merchantId, recipient: 'address' }),
    api.armedSale([{}], { merchantId, closesAt: inMinutes(60) }),
    api.armedSale([{}], {
      merchantId,
      mode: 'lottery',
      entriesCloseAt: inMinutes(30),
      closesAt: inMinutes(600),
    }),
  ]);
  await api.pause(queue.id);
  const buyer = Object.assign(new Buyer(api, '17'), { token });
  const { reservationId: orderId } = expectStatus(
    202,
    await buyer.reserveUntilDecided(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
  );
  await buyer.until(orderId, ['ORDERED']);
  await put(`/v1/orders/${orderId}/recipient`, {
    name,
    lines: [street],
    city: 'York',
    postalCode: 'YO1 7HH',
    country: 'GB',
  });
  await buyer.pay(orderId);
  await put(`/v1/sales/${queue.id}/queue-entry`, { items: [{ itemId: queue.items[0]!.id, quantity: 1 }] });
  await put(`/v1/sales/${raffle.id}/raffle/entry`, { itemId: raffle.items[0]!.id });
  return { merchantId, email, street, token, saleId: sale.id, orderId, queueId: queue.id, raffleId: raffle.id };
}

const marksOf = ({ email, orderId, queueId, raffleId }: Customer): string[] => [email, orderId, queueId, raffleId];
const marksIn = (text: string, customer: Customer): string[] => marksOf(customer).filter((mark) => text.includes(mark));

/** What the customer sees of their own order, address, entries and contact. */
async function belongingsOf({ token, orderId, queueId, raffleId }: Customer): Promise<object> {
  const read = async (path: string): Promise<any> => expectStatus(200, await api.call('GET', path, { token }));
  const { state, items } = await read(`/v1/sales/${queueId}/queue-entry`);
  return {
    paidAt: (await read(`/v1/orders/${orderId}/receipt`)).paidAt,
    orderState: (await read(`/v1/orders/${orderId}`)).state,
    recipient: (await read(`/v1/orders/${orderId}/recipient`)).recipient,
    queueEntry: { state, items },
    raffleItemId: (await read(`/v1/sales/${raffleId}/raffle/entry`)).itemId,
    contact: await read('/v1/me/messages'),
  };
}

it("no buyer operation shows or changes anything of the other shop's customer", async () => {
  for (const [caller, other, timeZone] of [
    [erika, max, 'Europe/Berlin'],
    [max, erika, 'Asia/Tokyo'],
  ] as const) {
    const bodies: Record<string, unknown> = { setMessageSettings: { language: 'en', timeZone } };
    const before = await eventually(async () => {
      const belongings = await belongingsOf(other);
      expect(belongings).toMatchObject({ recipient: { lines: [other.street] }, contact: { mailAddress: other.email } });
      return belongings;
    }, patiently);
    let listed = '';
    for (const operation of buyerOperations) {
      const { id } = operation;
      const call = (path: Record<string, string>) =>
        send(platform.run.gatewayUrl, operation, caller.token, { path, body: bodies[id] });
      if (!operation.path.includes('{')) listed += (await call({})).text;
      else
        // A raffle or a paused sale refuses every reservation before it reads the token.
        for (const saleId of [other.saleId, ...(id === 'createReservation' ? [] : [other.queueId, other.raffleId])])
          expect({ id, ...(await call({ saleId, id: other.orderId })) }).toEqual({
            id,
            status: 403,
            text: expect.stringContaining('sale-of-another-shop'),
          });
    }
    listed += JSON.stringify(
      (await api.call('GET', `/v1/me/reservations?saleId=${other.saleId}`, { token: caller.token })).body,
    );
    expect(marksIn(listed, other)).toEqual([]);
    expect(listed).not.toContain(other.street);
    expect(marksIn(listed, caller)).toEqual(marksOf(caller));
    expect(await belongingsOf(caller)).toMatchObject({ contact: { timeZone } });
    expect(await belongingsOf(other)).toEqual(before);
  }
});

it('each customer gets only their own emails', async () => {
  for (const [customer, other] of [
    [erika, max],
    [max, erika],
  ] as const)
    await eventually(async () => {
      const mails = await (await fetch(`${platform.run.mailbox!.url}/mails?to=${customer.email}`)).text();
      expect([mails.includes(customer.orderId), mails.includes(other.orderId)]).toEqual([true, false]);
    }, patiently);
});

it('an export covers one of them, and is refused unless it says which', async () => {
  expect((await api.admin('operator', 'GET', '/persons/17')).body).toMatchObject({
    status: 400,
    reason: 'account-at-several-shops',
  });
  const exported = JSON.stringify(
    expectStatus(200, await api.admin('operator', 'GET', '/persons/17?merchantId=shoes')),
  );
  expect(marksIn(exported, erika)).toEqual(marksOf(erika));
  expect([...marksIn(exported, max), exported.includes(max.street)]).toEqual([false]);
});

it('support learns which shops have a customer with the ID', async () => {
  const timeline = expectStatus(200, await api.admin('support', 'GET', '/persons/17/story'));
  expect(timeline).toMatchObject({ shopMerchantIds: ['books', 'shoes'], events: [] });
  const orderIdsAt = async (shop: string): Promise<string[]> => {
    const { events } = expectStatus(200, await api.admin('support', 'GET', `/persons/17/story?merchantId=${shop}`));
    return events.map(({ orderId }: { orderId: string }) => orderId);
  };
  const [books, shoes] = [await orderIdsAt('books'), await orderIdsAt('shoes')];
  expect([books.length > 0, shoes.length > 0, books.some((id) => shoes.includes(id))]).toEqual([true, true, false]);
});

it("logging out and erasing one shop's customer leaves the other's", async () => {
  // These customers have only entries, because an order keeps its buyer from being erased while its sale runs.
  const tokens = await Promise.all(
    [platform.run.shopLoginSecret!, booksSecret].map((secret, at) =>
      new SignJWT({ sub: '18', email: `entrant-${at}@mail.example` })
        .setProtectedHeader({ alg: 'HS256' })
        .setIssuedAt(Date.now() / 1_000 - 5)
        .setExpirationTime('1h')
        .sign(Buffer.from(secret)),
    ),
  );
  const read = (at: number, path: string) => api.call('GET', path, { token: tokens[at]! });
  for (const [at, { queueId }] of [erika, max].entries()) {
    const body = { items: [{ itemId: `${queueId}-1`, quantity: 1 }] };
    expectStatus(200, await api.call('PUT', `/v1/sales/${queueId}/queue-entry`, { token: tokens[at]!, body }));
    await eventually(async () =>
      expect((await read(at, '/v1/me/messages')).body.mailAddress).toBe(`entrant-${at}@mail.example`),
    );
  }
  expectStatus(200, await api.admin('operator', 'DELETE', '/persons/18?merchantId=shoes'));
  const left = async (at: number) => [
    (await read(at, '/v1/me/queue-entries')).body.items.length,
    (await read(at, '/v1/me/messages')).body.mailAddress,
  ];
  expect([await left(0), await left(1)]).toEqual([
    [0, undefined],
    [1, 'entrant-1@mail.example'],
  ]);

  expectStatus(
    204,
    await api.admin('operator', 'POST', '/persons/18/logins/end?merchantId=shoes', { reason: 'lost phone' }),
  );
  expect([(await read(0, '/v1/me')).status, (await read(1, '/v1/me')).status]).toEqual([401, 200]);
});
