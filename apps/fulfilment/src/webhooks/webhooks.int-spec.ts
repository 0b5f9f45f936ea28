import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { ResponseOf, RequestOf, EventView } from '@floodgate/contracts';
import { Database, SeparateObjects } from '@floodgate/platform';
import {
  CallbackReceiver,
  callOf,
  eventually,
  gate,
  type Callback,
  type RunningService,
} from '@floodgate/platform/testing';
import { Webhook } from 'standardwebhooks';
import { AppModule } from '../app.module.js';
import { merchant, orderEventOf, startBesideOthers } from '../support/fake-others.js';
import { recipientKeys } from '../support/start-fulfilment.js';
import { WebhookClients } from './webhook-clients.js';
import { WebhookEntity } from './webhook.entity.js';
import { WebhookSecrets } from './webhook-secrets.js';
import { WebhookStore } from './webhook.store.js';

jest.setTimeout(60_000);

let at: RunningService;
let database: Database;
const receivers: CallbackReceiver[] = [];
beforeAll(async () => {
  at = await startBesideOthers();
  database = at.get(Database);
});
afterEach(async () => {
  await database.query('DELETE FROM webhook');
  for (const one of receivers.splice(0)) await one.stop();
});
afterAll(() => at?.stop());

const one = (name: string) => ({ actor: merchant, path: { name } });
const valueOf = <T>(response: { ok: true; value: T } | { ok: false; detail: string }): T => {
  if (!response.ok) throw new Error(response.detail);
  return response.value;
};

/** A server of the merchant, which gets the events of these types from now on. */
async function receive(
  name: string,
  response?: CallbackReceiver['answer'],
  types: RequestOf<'saveWebhook'>['body']['types'] = null,
) {
  const server = new CallbackReceiver(response);
  receivers.push(server);
  const url = await server.start();
  const saved = valueOf(await at.client.request('saveWebhook', callOf({ ...one(name), body: { url, types } })));
  return { server, url, secret: saved.secret!, numbers: () => numbersOf(server) };
}
const eventOf = ({ body }: Callback) => JSON.parse(body.toString()) as EventView;
/** Each number once, sorted: so a server restores the sequence. */
const numbersOf = ({ received }: CallbackReceiver) =>
  [...new Set(received.map((one) => eventOf(one).number))].toSorted((a, b) => a - b);

let orders = 0;
/** Makes paid orders, and returns the numbers of their events. */
async function sell(count: number): Promise<number[]> {
  const read = async () =>
    valueOf(await at.client.request('listEvents', callOf({ actor: merchant, query: { limit: 1 } }))).after;
  const before = await read();
  for (let index = 0; index < count; index++)
    await at.publisher.publish('order.paid', orderEventOf(`Sale.${String(++orders).padStart(22, '0')}`));
  await eventually(async () => expect(await read()).toBe(before + count));
  return Array.from({ length: count }, (_, index) => before + index + 1);
}

/** A server has its events before the round records the responses, the new position and the next attempt. */
const roundsEnded = (): Promise<void> =>
  eventually(async () =>
    expect(await database.query('SELECT FROM webhook WHERE leased_until IS NOT NULL')).toEqual([]),
  );

/** Moves all times back, as if this time had passed, and lets the service send what is due. */
async function pass(minutes: number): Promise<void> {
  const back = (columns: string[]) =>
    columns.map((column) => `${column} = ${column} - interval '${minutes} minutes'`).join(', ');
  await roundsEnded();
  await database.query(`UPDATE webhook_failure SET ${back(['next_attempt_at', 'first_failed_at', 'failed_at'])}`);
  await database.query(`UPDATE event SET ${back(['at'])}`);
  // Last, because a round can start as soon as the webhook is due.
  await database.query(`UPDATE webhook SET ${back(['due_at', 'again_at'])}`);
  await at.runJob('send-webhooks');
}

describe('events', () => {
  it('reach a server that was away for an hour, one that answers 500 and a slow one, and none of them delays another', async () => {
    let isAway = true;
    const good = await receive('good');
    const away = await receive('away', async () => (isAway ? 'nothing' : 200));
    const broken = await receive('broken', async () => (isAway ? 500 : 204));
    const { opened, open } = gate();
    const slow = await receive('slow', async () => {
      await opened;
      return 200;
    });
    const first = await sell(30);
    // A call ends after 10 s without a response.
    await eventually(() => expect(good.numbers()).toEqual(first), 9_000);
    expect(slow.numbers().length).toBeLessThan(30);
    open();
    await eventually(() => expect(broken.numbers().length).toBeGreaterThan(0));

    for (let minutes = 0; minutes < 60; minutes += 10) await pass(10);
    const second = await sell(10);
    await eventually(() => expect(good.numbers()).toEqual([...first, ...second]));
    const state = valueOf(await at.client.request('listWebhooks', callOf({ actor: merchant })));
    expect(state.items.find(({ name }) => name === 'broken')).toMatchObject({
      accepted: 0,
      lastError: expect.stringContaining('500'),
    });
    // A server that accepts nothing is not flooded.
    expect(broken.server.received.length).toBeLessThan(80);

    isAway = false;
    await pass(10);
    for (const one of [away, broken, slow])
      await eventually(() => expect(one.numbers()).toEqual([...first, ...second]));
    await eventually(async () =>
      expect(await database.query(`SELECT FROM webhook_failure WHERE state = 'WAITING'`)).toEqual([]),
    );
  });

  it('are signed, have the same id in each attempt, and the same content as those that are asked for', async () => {
    let attempts = 0;
    const { server, secret } = await receive('signed', async () => (++attempts === 1 ? 503 : 200));
    const [number] = await sell(1);
    await eventually(() => expect(server.received).toHaveLength(1));
    await eventually(async () =>
      expect(await database.query(`SELECT FROM webhook_failure WHERE number = $1`, [number])).toHaveLength(1),
    );
    await pass(1);
    await eventually(() => expect(server.received).toHaveLength(2));
    const [first, second] = server.received as [Callback, Callback];
    expect(second.headers['webhook-id']).toBe(first.headers['webhook-id']);
    const page = valueOf(
      await at.client.request('listEvents', callOf({ actor: merchant, query: { after: number! - 1, limit: 1 } })),
    );
    for (const { body, headers } of [first, second]) {
      expect(new Webhook(secret).verify(body, headers as Record<string, string>)).toEqual({
        ...page.items[0],
        timestamp: expect.any(String),
      });
      expect(() => new Webhook(secret).verify(`${body.toString()} `, headers as Record<string, string>)).toThrow();
    }
  });

  it('that a server refuses alone do not hold up the others, are skipped after three days, and the list says so', async () => {
    let poison = 0;
    const { numbers } = await receive('picky', async (call) => (eventOf(call).number === poison ? 422 : 200));
    const sold = await sell(1);
    poison = sold[0]! + 1;
    sold.push(...(await sell(5)));
    await eventually(() => expect(numbers()).toEqual(sold));
    const failures = async () => valueOf(await at.client.request('listWebhookFailures', callOf(one('picky')))).items;
    await eventually(async () =>
      expect(await failures()).toMatchObject([{ number: poison, state: 'WAITING', status: 422, answer: '{}' }]),
    );
    sold.push(...(await sell(2)));
    await eventually(() => expect(numbers()).toEqual(sold));
    await pass(3 * 24 * 60);
    await eventually(async () =>
      expect(await failures()).toMatchObject([{ number: poison, state: 'SKIPPED', nextAttemptAt: null }]),
    );
    sold.push(...(await sell(1)));
    await eventually(() => expect(numbers()).toEqual(sold));
  });

  it('that were refused can be listed by more callers at once than there are connections', async () => {
    await receive('watched');
    const list = async () => valueOf(await at.client.request('listWebhookFailures', callOf(one('watched')))).items;
    expect((await Promise.all(Array.from({ length: 12 }, list))).flat()).toEqual([]);
  });

  it('can be sent again, after a number or since a time', async () => {
    const { server, numbers } = await receive('again');
    const sold = await sell(3);
    await eventually(() => expect(numbers()).toEqual(sold));
    const again = (body: object) => at.client.request('sendEventsAgain', callOf({ ...one('again'), body }));
    for (const [request, expected] of [
      [{ after: sold[0]! }, sold.slice(1)],
      [{ since: new Date(Date.now() + 60_000).toISOString() }, []],
    ] as const) {
      await roundsEnded();
      server.received.length = 0;
      expect(await again(request)).toMatchObject({ ok: true });
      await eventually(() => expect(numbers()).toEqual(expected));
    }
    expect(await again({ after: 1e9 })).toMatchObject({ code: 'INVALID_REQUEST' });
    expect(await again({})).toMatchObject({ code: 'INVALID_REQUEST' });
  });

  it('are limited to the types that a server wants', async () => {
    const { numbers } = await receive('tills', undefined, ['order.changed']);
    await sell(3);
    const rid = `Sale.${String(orders).padStart(22, '0')}`;
    await at.publisher.publish('order.changed', orderEventOf(rid, { reference: 'R' }));
    await eventually(() => expect(numbers()).toHaveLength(1));
  });
});

it('a webhook on a port that the network blocks is saved with a warning', async () => {
  const { url } = await receive('port');
  const { warnings } = valueOf(await at.client.request('saveWebhook', callOf({ ...one('port'), body: { url } })));
  expect(warnings).toEqual([expect.stringContaining(`only to port 443, not to ${new URL(url).port}`)]);
});

describe('the secret of a webhook', () => {
  it('is returned once, stored encrypted, and signs beside its successor for a day', async () => {
    const { server, secret, url } = await receive('secret');
    const again = valueOf(await at.client.request('saveWebhook', callOf({ ...one('secret'), body: { url } })));
    expect(again).not.toHaveProperty('secret');
    const [row] = await database.query<{ text: string; sealed: Buffer }>(
      'SELECT row_to_json(w)::text AS text, sealed FROM webhook w',
    );
    expect(row!.text + row!.sealed.toString('latin1')).not.toContain(secret.slice(6, 20));

    const changed = valueOf(await at.client.request('changeWebhookSecret', callOf(one('secret'))));
    expect(changed.secret).not.toBe(secret);
    const test = async (): Promise<ResponseOf<'testWebhook'>> =>
      at.client.request('testWebhook', callOf(one('secret')));
    expect(await test()).toEqual({ ok: true, value: { accepted: true, status: 200, answer: '{}' } });
    const { body, headers } = server.received.at(-1)!;
    const verifying = (one: string) => () => new Webhook(one).verify(body, headers as Record<string, string>);
    expect(JSON.parse(body.toString())).toMatchObject({ type: 'test' });
    for (const valid of [secret, changed.secret]) expect(verifying(valid)).not.toThrow();

    const webhook = (await at.get(WebhookStore).find('m', 'secret'))!;
    const nextDay = at.get(WebhookSecrets).headers(webhook, 'id', '{}', Date.parse(changed.untilAt));
    expect(nextDay['webhook-signature']!.split(' ')).toHaveLength(1);
  });

  it('is encrypted again after a change of the keys', async () => {
    const { secret } = await receive('keys');
    const store = new WebhookStore(
      database.dataSource.getRepository(WebhookEntity),
      new WebhookSecrets([{ id: 'k2', secret: 'new-secret-of-the-tests' }, ...recipientKeys]),
    );
    await store.sealAgain();
    const webhook = (await store.find('m', 'keys'))!;
    expect(webhook.keyId).toBe('k2');
    const { 'webhook-id': id, ...headers } = new WebhookSecrets([
      { id: 'k2', secret: 'new-secret-of-the-tests' },
    ]).headers(webhook, 'id', '{}', Date.now());
    expect(new Webhook(secret).verify('{}', { 'webhook-id': id!, ...headers })).toEqual({});
  });
});

describe('a webhook', () => {
  it('belongs to its merchant, is seen by operators if it refuses events, and ends with its removal', async () => {
    const { server, url } = await receive('own', async () => 500);
    const other = { actor: { accountId: 'x', roles: ['merchant'] }, path: { name: 'own' } };
    expect(await at.client.request('testWebhook', callOf(other))).toMatchObject({ code: 'NOT_FOUND' });
    expect(await at.client.request('removeWebhook', callOf(other))).toMatchObject({ code: 'NOT_FOUND' });
    expect(await at.client.request('removeWebhook', callOf({ ...other, query: { merchantId: 'm' } }))).toMatchObject({
      code: 'FORBIDDEN',
    });
    const operator = { accountId: 'o', roles: ['operator'] };
    const seen = () => at.client.request('listWebhooks', callOf({ actor: operator }));
    expect(await seen()).toEqual({ ok: true, value: { items: [] } });
    await sell(1);
    await eventually(async () =>
      expect(await seen()).toMatchObject({ value: { items: [{ merchantId: 'm', name: 'own', url, refused: 1 }] } }),
    );
    expect(await at.client.request('removeWebhook', callOf(one('own')))).toEqual({ ok: true, value: null });
    const calls = server.received.length;
    await sell(1);
    await pass(10);
    expect(server.received).toHaveLength(calls);
  });

  it.each([200, 500])('that answers %i with a whole web page is judged by the status', async (status) => {
    const { server } = await receive('page', async () => status);
    server.text = 'x'.repeat(100_000);
    expect(valueOf(await at.client.request('testWebhook', callOf(one('page'))))).toMatchObject({
      accepted: status === 200,
      status,
    });
  });

  it('that is redirected fails, and names the target', async () => {
    const { server, url } = await receive('moved', async () => 308);
    server.responseHeaders = { location: `${url}/` };
    expect(valueOf(await at.client.request('testWebhook', callOf(one('moved'))))).toEqual({
      accepted: false,
      status: 308,
      answer: `Location: ${url}/`,
    });
  });

  it('is one of at most ten', async () => {
    for (let index = 0; index < 10; index++) await receive(`n-${index}`);
    await expect(receive('n-10')).rejects.toThrow('at most 10');
  });

  it('must lead to the internet in production', async () => {
    const { url } = await receive('inside');
    const module = AppModule.with({
      DATABASE_URL: 'postgres://x',
      RECIPIENT_KEYS: recipientKeys,
      NODE_ENV: 'production',
    });
    const client = new SeparateObjects(module, []).get(WebhookClients).of(merchant.accountId);
    // The address is this test's own server, which must not be called.
    const secure = url.replace('http:', 'https:');
    expect(await client.refusalOf(secure, '/url')).toMatchObject({
      code: 'INVALID_REQUEST',
      extra: { errors: [{ path: '/url' }] },
    });
  });
});
