import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { MessageName, Recipient } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { eventually, type RunningService } from '@floodgate/platform/testing';
import { startFulfilment } from '../support/start-fulfilment.js';
import { awaitsRecipientSql, RecipientStore } from './recipient.store.js';

/** 200 Chinese characters, and texts that other programs would take for a formula, a number or a tag. */
const odd: Recipient = {
  name: '=HYPERLINK("http://x")',
  phone: '+49 30 1',
  lines: ["=O'Neil", '<img src=x onerror=y>', '收'.repeat(200)],
  postalCode: '01067',
  city: 'Dresden',
  country: 'DE',
};

let at: RunningService;
let database: Database;
let recipients: RecipientStore;
beforeAll(async () => {
  at = await startFulfilment();
  database = at.get(Database);
  recipients = at.get(RecipientStore);
});
afterAll(() => at?.stop());

const set = (rid: string, recipient: Recipient = odd, isReplaceable = false) =>
  at.client.request('set-recipient', { rid, recipient, isReplaceable });
const get = async (rid: string) => (await at.client.request('get-recipient', { rid })).recipient;
const publish = (name: MessageName, body: object) => at.publisher.publish(name, body as never);

/** What the order service says about an order. */
const event = (rid: string, more: object = {}) => ({
  saleId: rid.split('.')[0]!,
  orders: [
    {
      rid,
      accountId: 'ann',
      version: 3,
      state: 'RELEASED' as const,
      reason: 'payment-timeout' as const,
      amount: 1,
      currency: 'EUR',
      payByMs: null,
      updatedAtMs: 1,
      items: [{ itemId: 'S-1', quantity: 1 }],
      number: 1,
      ...more,
    },
  ],
});

/** An order in the list of paid orders. */
async function sold(rid: string, delivery = 'open'): Promise<void> {
  const saleId = rid.split('.')[0]!;
  await database.query(`INSERT INTO merchant (merchant_id) VALUES ('m') ON CONFLICT DO NOTHING`);
  await database.query(
    'INSERT INTO sold_sale (sale_id, merchant_no) SELECT $1, merchant_no FROM merchant ON CONFLICT DO NOTHING',
    [saleId],
  );
  await database.query(
    `INSERT INTO sold_order (rid, sale_id, merchant_no, version, paid_at, state, delivery, items)
     SELECT $1, sale_id, merchant_no, 1, clock_timestamp(), 'PAID', $3, '[]' FROM sold_sale WHERE sale_id = $2`,
    [rid, saleId, delivery],
  );
}

it("a change by staff goes to the audit log without the address, and a buyer's doesn't", async () => {
  const staff = { accountId: 'sam', roles: ['merchant' as const] };
  await set('Audited.1');
  await at.client.request('set-recipient', { rid: 'Audited.2', recipient: odd, isReplaceable: false, staff });
  const acts = () => at.heard.flatMap(({ name, body }) => (name === 'admin.acted' ? [body] : []));
  const entry = { action: 'change-recipient', subject: 'Audited.2', accountId: 'sam', before: null, after: null };
  await eventually(() => expect(acts()).toMatchObject([entry]));
});

it('each of several that arrive together goes to its own order, and gets its own result', async () => {
  await sold('Together.2', 'packed');
  const changes = Object.entries({ Cleo: 'Together.3', Ben: 'Together.2', An: 'Together.1', Ann: 'Together.1' });
  const results = await Promise.all(
    changes.map(([name, rid]) =>
      at.client.request('set-recipient', { rid, recipient: { name }, isReplaceable: false }, { isBundled: true }),
    ),
  );
  expect(results.map(({ ok }) => ok)).toEqual([true, false, true, true]);
  expect(await Promise.all(['Together.1', 'Together.2', 'Together.3'].map(get))).toEqual([
    { name: 'Ann' },
    null,
    { name: 'Cleo' },
  ]);
});

it('is returned as it was typed, can change until the order is packed, and is stored encrypted', async () => {
  expect(await get('A.1')).toBeNull();
  expect(await set('A.1', { name: 'Ann' })).toMatchObject({ ok: true });
  expect(await set('A.1')).toMatchObject({ ok: true });
  expect(await get('A.1')).toEqual(odd);
  const [row] = await database.query('SELECT row_to_json(r)::text AS text FROM recipient r');
  expect(row!['text']).not.toContain('Dresden');

  await sold('A.1', 'packed');
  expect(await set('A.1', { name: 'Bob' })).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'packed' } });
  expect(await at.client.request('get-recipient', { rid: 'A.1' })).toEqual({ recipient: odd, isPacked: true });
});

it('is deleted when its order is released unpaid, and a late request cannot store it again', async () => {
  await set('B.1');
  await publish('order.closed', event('B.1'));
  await publish('order.closed', event('B.2'));
  await eventually(async () => expect(await get('B.1')).toBeNull());
  await eventually(async () => expect(await set('B.2')).toMatchObject({ extra: { state: 'RELEASED' } }));
  expect(await database.query("SELECT rid FROM recipient WHERE rid LIKE 'B.%' AND sealed IS NOT NULL")).toEqual([]);
});

it('goes over to the order that a late payment has bought', async () => {
  await set('C.1', odd, true);
  await publish('order.closed', event('C.1'));
  await publish('order.replaced', event('C.1', { replacedBy: 'C.2' }));
  await eventually(async () => expect(await get('C.2')).toEqual(odd));
  expect(await get('C.1')).toBeNull();
});

it('that a link saved is still marked after a late payment, and the mark is exported and erased with it', async () => {
  const savedAtMsOf = async (rid: string) => (await at.client.request('get-recipient', { rid })).savedThroughLinkAtMs;
  await at.client.request('add-recipient', { rid: 'Link.1', recipient: odd, isReplaceable: true });
  const savedAtMs = await savedAtMsOf('Link.1');
  await publish('order.closed', event('Link.1'));
  await publish('order.replaced', event('Link.1', { replacedBy: 'Link.2' }));
  await eventually(async () => expect(await get('Link.2')).toEqual(odd));
  expect(await savedAtMsOf('Link.2')).toBe(savedAtMs);

  const person = { accountId: 'ann', rids: ['Link.1', 'Link.2'] };
  expect((await at.client.request('find-recipients', person))['fulfilment.recipient']).toEqual([
    { rid: 'Link.2', ...odd, savedThroughLinkAt: new Date(savedAtMs!).toISOString() },
  ]);
  await at.client.request('erase-recipients', person);
  expect(await database.query("SELECT FROM recipient WHERE rid LIKE 'Link.%'")).toEqual([]);
});

it('is kept for 180 days from the end of a paid order, and no longer than the records of the sale', async () => {
  const rids = ['a', 'b', 'c'].map((name) => `D.${name.repeat(22)}`);
  const [refunded, fulfilled, open] = rids as [string, string, string];
  for (const rid of rids) await set(rid);
  await sold(open);
  const lamp = { itemId: 'S-1', kind: 'goods', ordered: 1, out: 0, dropped: 0, owed: 1 };
  await publish('order.fulfilled', event(open, { state: 'FULFILLED', paidAtMs: 1, lines: [lamp] }));
  await publish('order.closed', event(refunded, { paidAtMs: 1 }));
  await publish('order.fulfilled', event(fulfilled, { state: 'FULFILLED', paidAtMs: 1 }));
  const counted = 'SELECT rid FROM recipient WHERE settled_at IS NOT NULL ORDER BY rid';
  await eventually(async () => expect(await database.query(counted)).toEqual([{ rid: refunded }, { rid: fulfilled }]));
  expect((await recipients.recipientOf([...rids, 'D.none'])).size).toBe(3);
  await publish('sale.purged', { saleId: 'D', atMs: 1 });
  await eventually(async () => expect((await recipients.recipientOf(rids)).size).toBe(0));
});

it('of an order that its shop delivers expires without a parcel, also if it is given after the payment', async () => {
  const [early, late, owing] = ['a', 'b', 'c'].map((name) => `Shop.${name.repeat(22)}`) as [string, string, string];
  await set(early);
  const lines = [{ itemId: 'S-1', kind: 'goods', ordered: 1, out: 1, dropped: 0, owed: 0 }];
  await publish('order.fulfilled', event(early, { state: 'FULFILLED', paidAtMs: 1, lines, byShop: true }));
  for (const rid of [late, owing]) {
    await sold(rid);
    const fulfil = "UPDATE sold_order SET state = 'FULFILLED', owes_goods = $2 WHERE rid = $1";
    await database.query(fulfil, [rid, rid === owing]);
    await set(rid);
  }
  const expiring = "SELECT rid FROM recipient WHERE rid LIKE 'Shop.%' AND settled_at IS NOT NULL ORDER BY rid";
  await eventually(async () => expect(await database.query(expiring)).toEqual([{ rid: early }, { rid: late }]));
});

it('is missing in paid orders of sales that ask for it, until the buyer gives it', async () => {
  await publish('sale.changed', { saleId: 'E', version: 2, state: 'ARMED', recipient: 'address' });
  await publish('sale.changed', { saleId: 'E', version: 1, state: 'APPROVED', recipient: 'none' });
  for (const rid of ['E.1', 'E.2', 'F.1']) await sold(rid);
  await set('E.1');
  const waiting = `SELECT rid FROM sold_order o WHERE ${awaitsRecipientSql} AND rid > 'E'`;
  await eventually(async () => expect(await database.query(waiting)).toEqual([{ rid: 'E.2' }]));
});

it('is not stored if its country decides the tax, and the order service does not get it', async () => {
  const request = { rid: 'T.1', recipient: odd, isReplaceable: false, isTaxedByCountry: true };
  await expect(at.client.request('set-recipient', request, { timeoutMs: 20_000 })).rejects.toThrow('set-recipient');
  expect(await get('T.1')).toBeNull();
});

it('is part of what a person can get, and is erased with the person', async () => {
  await set('H.1');
  expect(await at.client.request('find-recipients', { rids: ['H.1'] })).toMatchObject({
    'fulfilment.recipient': [{ rid: 'H.1', ...odd }],
  });
  await at.client.request('erase-recipients', { rids: ['H.1'] });
  expect(await get('H.1')).toBeNull();
});

it.each([
  ['UK', 'GB'],
  ['EU', 'EU'],
])('that is stored with the country %s opens with %s', async (stored, country) => {
  await set(`Old.${stored}`, { ...odd, country: stored });
  expect(await get(`Old.${stored}`)).toEqual({ ...odd, country });
});
