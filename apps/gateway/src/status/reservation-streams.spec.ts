import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { personHashOf, refuse, switchValues, type OrderEvent, type ReservationView } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import { callOperation } from '../testing/contract.js';
import { aSale, bearer, startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';
import { streaming } from '../http/event-stream.js';
import { EndedLogins } from '../identity/logout/ended-logins.js';
import { OrderEvents } from './order-events.js';

const sale = aSale();
const rid = `${sale.saleId}.${'r'.repeat(22)}`;
const view = (version: number, changes: Partial<ReservationView> = {}): ReservationView => ({
  id: rid,
  saleId: sale.saleId,
  items: [],
  state: 'ORDERED',
  terminal: false,
  reason: null,
  orderId: rid,
  amount: null,
  payBy: null,
  number: 1,
  ahead: 0,
  version,
  updatedAt: '2026-01-01T00:00:00.000Z',
  pollAfterMs: 1,
  ...changes,
});

let gateway: Gateway;
let client: FakeClient;
let current: ReservationView;

beforeEach(async () => {
  client = new FakeClient().on('get-reservation', () => ({ ok: true, value: current }));
  gateway = await startBuyersGateway(client);
});
afterEach(() => gateway.close());

const event = (version: number): OrderEvent => ({
  ...view(version),
  rid,
  accountId: 'buyer-1',
  amount: 0,
  charges: undefined,
  shipping: undefined,
  currency: 'GBP',
  payByMs: null,
  updatedAtMs: 0,
});
const hint = (version: number): void =>
  gateway.app.get(OrderEvents, { strict: false }).receive({ saleId: sale.saleId, orders: [event(version)] });

/** Creates the next version in Postgres, and sends an event about it. */
function move(next: ReservationView): void {
  current = next;
  hint(next.version);
}

async function open(headers: Record<string, string> = {}) {
  const response = await gateway.app.inject({
    url: `/v1/reservations/${rid}/events`,
    headers: { ...bearer('buyer-1', 'buyer'), ...headers },
    payloadAsStream: true,
  });
  const stream = response.stream().setEncoding('utf8');
  let text = '';
  stream.on('data', (chunk: string) => {
    text += chunk;
  });
  const ended = new Promise<void>((resolve) => {
    stream.on('close', resolve);
  });
  return {
    response,
    stream,
    ended,
    text: () => text,
    ids: () => [...text.matchAll(/^id: (\d+)$/gm)].map(([, id]) => Number(id)),
  };
}

/** Waits until the assertion holds, by the real clock: reads of a reservation are 25 ms apart, and some tests fake the timers. */
async function eventually(check: () => void): Promise<void> {
  for (const untilMs = performance.now() + 5_000; performance.now() < untilMs;) {
    try {
      return check();
    } catch {
      // Retried; the last failure is thrown below.
      await new Promise((resolve) => {
        setImmediate(resolve);
      });
    }
  }
  check();
}

describe('the stream of a reservation', () => {
  it('ends with the login of its buyer, and cannot be opened again', async () => {
    current = view(1);
    const headers = bearer('buyer-1', 'buyer');
    const phone = await open(headers);
    const end = (accountId: string, version: number): void =>
      gateway.app
        .get(EndedLogins)
        .apply([{ personHash: personHashOf(accountId), scope: 'all', endedMs: Date.now(), version }]);
    end('buyer-2', 1);
    move(view(2));
    await eventually(() => expect(phone.ids()).toEqual([1, 2]));
    let hasEnded = false;
    void phone.ended.then(() => (hasEnded = true));
    end('buyer-1', 2);
    await eventually(() => expect(hasEnded).toBe(true));
    expect((await open(headers)).response.statusCode).toBe(401);
  });

  it('sends the reservation at once and with each new version, and ends after a terminal state', async () => {
    current = view(0, { state: 'QUEUED' });
    const stream = await open();
    expect([
      stream.response.statusCode,
      stream.response.headers['content-type'],
      stream.response.headers['cache-control'],
      stream.response.headers['x-request-id'],
    ]).toEqual([200, 'text/event-stream; charset=utf-8', 'private, no-store, no-transform', expect.any(String)]);
    await eventually(() => expect(stream.ids()).toEqual([0]));
    move(view(1));
    await eventually(() => expect(stream.ids()).toEqual([0, 1]));
    hint(1);
    move(view(2, { state: 'PAID', terminal: true }));
    await stream.ended;
    expect(stream.ids()).toEqual([0, 1, 2]);
    expect(stream.text()).toContain(`id: 2\nevent: reservation\ndata: ${JSON.stringify(current)}\n\n`);
  });

  it('never sends an older version', async () => {
    current = view(3);
    const stream = await open();
    await eventually(() => expect(stream.ids()).toEqual([3]));
    current = view(2);
    hint(4);
    await eventually(() => expect(client.count('get-reservation')).toBe(2));
    move(view(5, { terminal: true }));
    await stream.ended;
    expect(stream.ids()).toEqual([3, 5]);
  });

  it('sends nothing until a change if the client has the current version', async () => {
    current = view(1);
    const stream = await open({ 'last-event-id': '1' });
    move(view(2, { terminal: true }));
    await stream.ended;
    expect(stream.ids()).toEqual([2]);
  });

  it.each(['0', 'x', '99', ''])('sends the current version to a client with Last-Event-ID %j', async (id) => {
    current = view(1, { terminal: true });
    const stream = await open({ 'last-event-id': id });
    await stream.ended;
    expect(stream.ids()).toEqual([1]);
  });

  it('is 204 if the client has the terminal state, so that a browser does not reconnect', async () => {
    current = view(4, { terminal: true });
    const stream = await open({ 'last-event-id': '4' });
    await stream.ended;
    expect([stream.response.statusCode, stream.text()]).toEqual([204, '']);
  });

  it('tells a client that knows the released order which new order the late payment has bought', async () => {
    current = view(4, { state: 'RELEASED', terminal: true, replacedBy: 'new-order' });
    const stream = await open({ 'last-event-id': '4' });
    await stream.ended;
    expect(stream.text()).toContain('"replacedBy":"new-order"');
    const id = /^id: (.+)$/m.exec(stream.text())![1]!;
    expect((await open({ 'last-event-id': id })).response.statusCode).toBe(204);
  });

  it('answers HEAD with its headers, and is closed at once', async () => {
    current = view(1);
    const { statusCode, headers, body } = await gateway.app.inject({
      method: 'HEAD',
      url: `/v1/reservations/${rid}/events`,
      headers: bearer('buyer-1', 'buyer'),
    });
    expect([statusCode, headers['content-type'], body]).toEqual([200, 'text/event-stream; charset=utf-8', '']);
  });

  it('does not miss a change between the subscription and the first read', async () => {
    let release: () => void = () => undefined;
    client.on(
      'get-reservation',
      () =>
        new Promise((resolve) => {
          release = () => resolve({ ok: true, value: current });
        }),
    );
    current = view(1);
    const opening = open();
    await eventually(() => expect(client.count('get-reservation')).toBe(1));
    hint(2);
    release();
    client.on('get-reservation', () => ({ ok: true, value: view(2, { terminal: true }) }));
    const stream = await opening;
    await stream.ended;
    expect(stream.ids()).toEqual([1, 2]);
  });

  it('sends heartbeats, and finds changes without an event', async () => {
    jest.useFakeTimers({ doNotFake: ['setImmediate', 'performance', 'nextTick', 'queueMicrotask', 'Date'] });
    try {
      current = view(1);
      const stream = await open();
      current = view(2);
      await jest.advanceTimersByTimeAsync(streaming.heartbeatMs);
      await eventually(() => expect([stream.text().includes(': heartbeat\n\n'), stream.ids()]).toEqual([true, [1, 2]]));
      client.fail('get-reservation', 'TIMEOUT');
      await jest.advanceTimersByTimeAsync(streaming.heartbeatMs);
      client.on('get-reservation', () => ({ ok: true, value: view(3, { terminal: true }) }));
      await jest.advanceTimersByTimeAsync(streaming.heartbeatMs);
      await eventually(() => expect(stream.ids()).toEqual([1, 2, 3]));
    } finally {
      jest.useRealTimers();
    }
  });

  it('ends if the reservation is lost, but not while that is unknown', async () => {
    current = view(0, { state: 'QUEUED' });
    const stream = await open();
    client.on('get-reservation', () => refuse('NOT_FOUND', 'reservation-not-found'));
    client.on('find-reservation', () => ({ found: null, sure: false }));
    hint(1);
    await eventually(() => expect(client.count('find-reservation')).toBe(1));
    client.on('find-reservation', () => ({ found: null, sure: true }));
    hint(2);
    await eventually(() => expect(stream.stream.destroyed).toBe(true));
    expect([stream.ids(), client.count('find-reservation')]).toEqual([[0], 2]);
  });

  it('sends more time to pay, although the version is the same', async () => {
    jest.useFakeTimers({ doNotFake: ['setImmediate', 'performance', 'nextTick', 'queueMicrotask', 'Date'] });
    try {
      current = view(1, { payBy: '2026-01-01T00:10:00.000Z' });
      const stream = await open();
      current = view(1, { payBy: '2026-01-01T00:12:00.000Z' });
      await jest.advanceTimersByTimeAsync(streaming.heartbeatMs);
      await eventually(() => expect(stream.text()).toContain('00:12:00'));
    } finally {
      jest.useRealTimers();
    }
  });

  it('ends when the gateway stops, and no new one starts there', async () => {
    current = view(1);
    const stream = await open();
    await gateway.app.get(Shutdown, { strict: false }).run('intake');
    await stream.ended;
    const refused = await callOperation(gateway.app, 'streamReservation', {
      path: { id: rid },
      headers: bearer('buyer-1', 'buyer'),
    });
    expect(refused.json.code).toBe('UNAVAILABLE');
  });

  it('is refused with a problem document if there is no such reservation', async () => {
    client
      .on('get-reservation', () => ({ ok: false, code: 'NOT_FOUND', detail: '' }))
      .on('find-reservation', () => ({ found: null, sure: true }));
    expect(
      (
        await callOperation(gateway.app, 'streamReservation', {
          path: { id: rid },
          headers: bearer('buyer-1', 'buyer'),
        })
      ).json.code,
    ).toBe('NOT_FOUND');
  });

  it('is removed when the client disconnects, and limited per account', async () => {
    current = view(1);
    const streams = await Promise.all(
      Array.from({ length: switchValues(false)['streams.per-account-max'] }, () => open()),
    );
    const one = () =>
      callOperation(gateway.app, 'streamReservation', {
        path: { id: rid },
        headers: bearer('buyer-1', 'buyer'),
      });
    expect((await one()).json).toMatchObject({ code: 'RATE_LIMITED', scope: 'account' });
    streams[0]?.stream.destroy();
    streams[1]?.response.raw.res.destroy();
    await eventually(() => expect(streams[1]?.stream.destroyed).toBe(true));
    move(view(2, { terminal: true }));
    await Promise.all(streams.map(({ ended }) => ended));
    expect((await one()).status).toBe(200);
  });
});
