import { afterAll, beforeAll, beforeEach, expect, it } from '@jest/globals';
import { accept, audienceHash, packHashes, refuse } from '@floodgate/contracts';
import { MailAddresses } from '../identity/mail-addresses.js';
import { callOperation } from '../testing/contract.js';
import { FakeClient } from '../testing/fake.client.js';
import { aSale, bearer, hour, startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';

const upcoming = { opensAtMs: Date.now() + hour, closesAtMs: Date.now() + 2 * hour };
const sales = [
  aSale({ saleId: 'upcoming', ...upcoming }),
  aSale({ saleId: 'private', ...upcoming, audience: { byCode: false } }),
  aSale({ saleId: 'withdrawn', ...upcoming, state: 'WITHDRAWN' }),
  aSale({ saleId: 'rehearsal1', ...upcoming }),
  aSale({ saleId: 'mall', ...upcoming, shop: { name: 'Mall', notifiesWinners: true } }),
  aSale({ saleId: 'imminent', opensAtMs: Date.now() + 50_000 }),
];
const client = new FakeClient()
  .on('offers-reminders', () => ({ available: true }))
  .on('set-reminder', ({ saleId }) => accept({ saleId, state: 'waiting' }))
  .on('use-stop-link', () => accept({ language: 'en', heading: 'Stop?', text: '<b>Title', button: 'Stop' }))
  .on('list-audience', () => ({ hashes: packHashes([audienceHash(sales[1]!.ridSecret, 'member')]), next: null }));
let gateway: Gateway;
beforeAll(async () => {
  gateway = await startBuyersGateway(client);
  for (const sale of sales) gateway.catalogue.approved(sale);
});
beforeEach(() => {
  client.asked.length = 0;
});
afterAll(() => gateway.close());

const set = (saleId: string, account: string, body?: object) =>
  callOperation(gateway.app, 'setReminder', { path: { saleId }, headers: bearer(account, 'buyer'), body });

it('a reminder goes to the address of the login, and a request cannot name another', async () => {
  gateway.app.get(MailAddresses).see('ann', 'ann@buyers.example');
  expect((await set('upcoming', 'ann', { mail: 'stranger@buyers.example' })).status).toBe(400);
  expect((await set('upcoming', 'ann')).json).toEqual({ saleId: 'upcoming', state: 'waiting' });
  expect(client.bodies('set-reminder')).toEqual([
    { saleId: 'upcoming', accountId: 'ann', mail: 'ann@buyers.example', shopNotifies: false },
  ]);
});

it('a shop that notifies its buyers offers reminders on a platform without email', async () => {
  const silent = new FakeClient()
    .on('offers-reminders', () => ({ available: false }))
    .on('get-reminder', ({ saleId }) => accept({ saleId, state: 'none' }));
  const withoutEmail = await startBuyersGateway(silent);
  const { app, catalogue } = withoutEmail;
  try {
    for (const sale of sales) catalogue.approved(sale);
    const offers = [];
    for (const saleId of ['upcoming', 'mall']) {
      offers.push((await callOperation(app, 'getReminderOffer', { path: { saleId } })).json.available);
      await callOperation(app, 'getReminder', { path: { saleId }, headers: bearer('13800000000', 'buyer') });
    }
    expect(offers).toEqual([false, true]);
    expect(silent.bodies('get-reminder').map(({ shopNotifies }) => shopNotifies)).toEqual([false, true]);
  } finally {
    await withoutEmail.close();
  }
});

it('only the audience gets reminders', async () => {
  expect((await set('private', 'stranger')).json.code).toBe('NOT_ELIGIBLE');
  expect((await set('private', 'member')).status).toBe(200);
});

it('there is no reminder for a rehearsal, or when it is too late', async () => {
  const outcomes = [];
  for (const saleId of ['upcoming', 'private', 'withdrawn', 'rehearsal1', 'imminent']) {
    const offer = await callOperation(gateway.app, 'getReminderOffer', { path: { saleId } });
    outcomes.push([offer.json.available, (await set(saleId, 'member')).json.reason]);
  }
  expect(outcomes).toEqual([
    [true, undefined],
    [true, undefined],
    [false, 'too-late'],
    [false, 'rehearsal'],
    [false, 'too-late'],
  ]);
  expect(client.count('offers-reminders')).toBe(1);
});

it('only a POST to the link stops a reminder, with either kind of form', async () => {
  const page = await callOperation(gateway.app, 'getStopPage');
  expect(page.text).toContain('<p>&lt;b&gt;Title</p>\n<form method="post">');
  for (const type of ['application/x-www-form-urlencoded', 'multipart/form-data; boundary=x']) {
    const given = { headers: { 'content-type': type }, body: 'List-Unsubscribe=One-Click' };
    expect((await callOperation(gateway.app, 'stopReminder', given)).status).toBe(200);
  }
  expect(client.bodies('use-stop-link').map(({ stops }) => stops)).toEqual([false, true, true]);
});

it('only staff who may see a sale get its counts', async () => {
  client.on('get-sale', () => refuse('NOT_FOUND', 'sale-not-found'));
  const counts = await callOperation(gateway.app, 'getSaleReminders', { headers: bearer('other', 'merchant') });
  expect([counts.status, client.count('count-reminders')]).toEqual([404, 0]);
});
