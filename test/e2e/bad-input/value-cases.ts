import { randomUUID } from 'node:crypto';
import { get, reservation, reserve, reserveRaw, send, type BadCase, type NotHere, type World } from './bad-case.js';

const invalid = { status: 400, code: 'INVALID_REQUEST' } as const;
const hostileIds = [
  '1 OR 1=1',
  '${jndi:ldap://x}',
  '*',
  'a}b{c',
  'x\r\nFLUSHALL',
  "'; drop table orders;--",
  '../../etc',
  'a b',
  'ａｂ',
  'x'.repeat(65),
];

/** Numbers 42 to 68: quantities, ids, business values, idempotency. */
export const valueCases: readonly BadCase[] = [
  ...[0, -1, -5].map((quantity): BadCase => ({
    n: 42,
    sent: `quantity ${quantity}`,
    ...invalid,
    go: (w) => reserve(w, { body: reservation(w, { quantity }) }),
  })),
  ...[0.5, 1.5].map((quantity): BadCase => ({
    n: 43,
    sent: `quantity ${quantity}`,
    ...invalid,
    go: (w) => reserve(w, { body: reservation(w, { quantity }) }),
  })),
  {
    n: 44,
    sent: 'more than the limit of the item',
    status: 409,
    code: 'LIMIT_REACHED',
    go: (w) => reserve(w, { body: reservation(w, { itemId: w.itemIds[1], quantity: 2 }) }),
  },
  ...[2 ** 31, 2 ** 53, 1e30, 101].map((quantity): BadCase => ({
    n: 45,
    sent: `quantity ${quantity}`,
    ...invalid,
    go: (w) => reserve(w, { body: reservation(w, { quantity }) }),
  })),
  { n: 46, sent: 'no quantity', ...invalid, go: (w) => reserve(w, { body: reservation(w, { quantity: undefined }) }) },
  {
    n: 47,
    sent: 'an item that does not exist',
    status: 404,
    code: 'ITEM_NOT_FOUND',
    go: (w) => reserve(w, { body: reservation(w, { itemId: 'none' }) }),
  },
  ...hostileIds.map((itemId): BadCase => ({
    n: 48,
    sent: `item id ${JSON.stringify(itemId).slice(0, 40)}`,
    ...invalid,
    go: (w) => reserve(w, { body: reservation(w, { itemId }) }),
  })),
  {
    n: 48,
    sent: 'an object for an item id',
    ...invalid,
    go: (w) => reserve(w, { body: reservation(w, { itemId: { $gt: '' } }) }),
  },
  {
    n: 49,
    sent: 'an item of another sale',
    status: 404,
    code: 'ITEM_NOT_FOUND',
    go: (w) => reserve(w, { body: reservation(w, { itemId: w.otherItemId }) }),
  },
  {
    n: 50,
    sent: 'an item of this sale under another sale (and so with a token of another sale)',
    status: 403,
    code: 'ENTRY_TOKEN_INVALID',
    go: (w) => reserve(w, { saleId: w.otherSaleId }),
  },
  ...['price', 'discount', 'currency', 'userId', 'accountId', 'orderStatus', 'roles'].map((field): BadCase => ({
    n: 51,
    sent: `${field} in the body`,
    ...invalid,
    go: (w) => reserve(w, { body: reservation(w, {}, { [field]: 'x' }) }),
  })),
  {
    n: 52,
    sent: 'a list for an item id',
    ...invalid,
    go: (w) => reserve(w, { body: reservation(w, { itemId: ['a', 'b'] }) }),
  },
  {
    n: 52,
    sent: 'a query parameter twice',
    ...invalid,
    go: (w) => get(w, '/v1/me/orders?limit=1&limit=2', w.buyer.token),
  },
  {
    n: 55,
    sent: 'Arabic digits in the sale id',
    status: [400, 404],
    go: (w) => get(w, `/v1/sales/${encodeURIComponent('٣٤٥')}`),
  },
  ...[`{${randomUUID()}}`, '0'.repeat(36), randomUUID().toUpperCase()].map((id): BadCase => ({
    n: 56,
    sent: `order id ${id}`,
    status: [400, 404],
    go: (w) => get(w, `/v1/orders/${encodeURIComponent(id)}`, w.buyer.token),
  })),

  { n: 57, sent: 'no idempotency key', ...invalid, go: (w) => reserve(w, { key: null }) },
  ...['', 'k'.repeat(65), 'k'.repeat(300), 'tab\there'].map((key): BadCase => ({
    n: 58,
    sent: `the key ${JSON.stringify(key).slice(0, 20)}`,
    ...invalid,
    go: (w) => reserve(w, { key }),
  })),
  {
    n: 59,
    sent: 'two idempotency keys',
    ...invalid,
    go: (w) => reserveRaw(w, { headers: { 'Idempotency-Key': 'another' } }),
  },
  { n: 60, sent: 'the same key and body twice, one after the other', status: 202, sells: true, go: twice },
  { n: 61, sent: 'the same key and body fifty times at once', status: 202, sells: true, go: fiftyAtOnce },
  {
    n: 62,
    sent: 'a used key with another body',
    status: 422,
    code: 'IDEMPOTENCY_KEY_REUSED',
    sells: true,
    go: async (w) => {
      const key = randomUUID();
      await reserve(w, { key });
      return reserve(w, { key, body: reservation(w, { quantity: 2 }) });
    },
  },
  { n: 63, sent: "another account's key (independent)", status: 202, sells: true, go: anothersKey },
  {
    n: 64,
    sent: 'a key of a reservation for a cancel (independent)',
    status: 404,
    code: 'NOT_FOUND',
    sells: true,
    go: async (w) => {
      const key = randomUUID();
      await reserve(w, { key });
      return send(w, 'POST', '/v1/orders/none/cancel', { token: w.buyer.token, key });
    },
  },
  {
    n: 65,
    sent: 'the key of a released reservation (answered as it was, sells nothing)',
    status: 202,
    sells: true,
    go: keyOfAReleased,
  },
  {
    n: 68,
    sent: "a key equal to another buyer's reservation id (accepted like any other)",
    status: 202,
    sells: true,
    go: (w) => reserve(w, { key: w.paid.orderId.slice(0, 64) }),
  },
];

export const valuesNotHere: readonly NotHere[] = [
  {
    n: 53,
    why: 'No field accepts a URL, and there is no CSV export. Texts of a sale are returned unchanged, as JSON.',
  },
  { n: 54, why: 'There are no coupons.' },
  {
    n: 66,
    why: 'Keys are stored as long as the sale, so none expires while the sale is open. The reservation id is derived from the key, so a later request finds the same row in Postgres.',
  },
  {
    n: 67,
    why: 'Needs a fault, so it is tested in test/drills/faults.drill-spec.ts (OUTCOME_UNKNOWN, then the definite answer).',
  },
];

async function twice(w: World) {
  const key = randomUUID();
  const first = await reserve(w, { key });
  const second = await reserve(w, { key });
  if (first.text !== second.text) throw new Error(`the repetition says ${second.text}, not ${first.text}`);
  if (second.headers['idempotency-replayed'] !== 'true') throw new Error('the repetition is not marked');
  return second;
}

async function fiftyAtOnce(w: World) {
  const key = randomUUID();
  const responses = await Promise.all(Array.from({ length: 50 }, () => reserve(w, { key })));
  const ids = new Set(
    responses.map((response) => (JSON.parse(response.text) as { reservationId: string }).reservationId),
  );
  if (ids.size !== 1) throw new Error(`one key has ${ids.size} reservations`);
  return responses.find((response) => response.status !== 202) ?? responses[0]!;
}

async function anothersKey(w: World) {
  const key = randomUUID();
  const own = await reserve(w, { key });
  const other = w.api.buyer();
  const theirs = await reserve(w, {
    key,
    token: other.token,
    body: reservation(w, {}, { entryToken: await other.entryToken(w.saleId) }),
  });
  const idOf = (text: string): string => (JSON.parse(text) as { reservationId: string }).reservationId;
  if (idOf(own.text) === idOf(theirs.text)) throw new Error('two accounts share a reservation');
  return theirs;
}

async function keyOfAReleased(w: World) {
  const key = randomUUID();
  const first = await reserve(w, { key });
  const id = (JSON.parse(first.text) as { reservationId: string }).reservationId;
  await send(w, 'POST', `/v1/orders/${id}/cancel`, { token: w.buyer.token, key: randomUUID() });
  await w.buyer.until(id, ['RELEASED']);
  const again = await reserve(w, { key });
  if (again.text !== first.text) throw new Error(`the key of a released reservation says ${again.text}`);
  if ((await w.buyer.until(id, ['RELEASED'])).reason !== 'cancelled-by-buyer') throw new Error('the key sold again');
  return again;
}
