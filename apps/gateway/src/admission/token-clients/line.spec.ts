import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import {
  accept,
  drawnNumber,
  pseudonymOf,
  type AttemptResult,
  type QueueSnapshot,
  type SaleDocument,
} from '@floodgate/contracts';
import { SaleCacheConsumer } from '../../server/sale-cache.consumer.js';
import { SaleCacheRefresher } from '../../sale-cache/sale-cache-refresher.js';
import { aLane, aSale, bearer, hour, startGateway } from '../../testing/gateway-fixture.js';
import { FakeClient } from '../../testing/fake.client.js';
import { callOperation, type Got } from '../../testing/contract.js';
import { buyer, codeOf, ReservationFixture } from '../../testing/reservation-fixture.js';
import { QueueSnapshots } from '../../sale-cache/queue-snapshots.js';
import { queueStatusView } from './line-view.js';

let fixture: ReservationFixture;
let sale: SaleDocument;
let version = 0;
let sales = 0;
const reserved: AttemptResult = { word: 'reserved', number: 1, reservedAtMs: 1 };

beforeAll(async () => {
  fixture = await ReservationFixture.start();
});
afterAll(() => fixture.gateway.close());
beforeEach(() => {
  sale = fixture.publish(aSale({ saleId: `Line${++sales}` }));
  fixture.decide(reserved);
  give(0);
});

/** Sets the number that the order service gives to each account that joins. */
const give = (number: number) =>
  fixture.client.on('take-line-places', ({ people }) =>
    accept({ drawAtMs: sale.opensAtMs - 60_000, places: people.map((names) => ({ number, pseudonym: names[0]! })) }),
  );

function show(changes: Partial<QueueSnapshot>): QueueSnapshot {
  const snapshot: QueueSnapshot = {
    saleId: sale.saleId,
    version: ++version,
    atMs: Date.now(),
    drawAtMs: sale.opensAtMs - 60_000,
    opensAtMs: sale.opensAtMs,
    closesAtMs: sale.closesAtMs,
    joined: 0,
    draw: null,
    counter: 0,
    validFrom: 1,
    last: 1_000,
    perSecond: 10,
    unitsPerNumber: 0.6,
    stopped: null,
    ...changes,
  };
  fixture.gateway.app.get(QueueSnapshots, { strict: false }).apply([snapshot]);
  return snapshot;
}

const enter = (body?: object, accountId = buyer): Promise<Got> =>
  callOperation(fixture.gateway.app, 'createEntryToken', {
    path: { saleId: sale.saleId },
    headers: bearer(accountId, 'buyer'),
    body,
  });
const reserve = (entryToken: string, accountId = buyer, key = 'key-1'): Promise<Got> =>
  fixture.reserve(sale, {
    headers: { ...bearer(accountId, 'buyer'), 'idempotency-key': key },
    body: { entryToken, items: [{ itemId: `${sale.saleId}-1`, quantity: 1 }] },
  });
const look = async () =>
  (await callOperation(fixture.gateway.app, 'getSaleLine', { path: { saleId: sale.saleId } })).json;

describe('a sale without a line', () => {
  it('shows that it has none, and issues entry tokens without a number', async () => {
    // The check of the first response compiles its schema. On a busy machine, the sale cache is too old afterwards.
    await look();
    fixture.publish(sale);
    expect(await look()).toMatchObject({ state: 'none', counter: 0, last: 0, unitsLeft: 15, unitsUnpaid: 0 });
    expect(await look()).toMatchObject({ beacon: null, digest: null, draw: null });
    expect((await enter({ join: true })).json.line).toBeNull();
    expect((await reserve((await enter()).json.token)).status).toBe(202);
    expect(fixture.client.bodies('take-line-places').filter(({ saleId }) => saleId === sale.saleId)).toEqual([]);
  });
});

describe('a first-come sale', () => {
  const announce = (changes: Partial<SaleDocument>): void =>
    void (sale = fixture.publish(aSale({ saleId: `FirstCome${++sales}`, firstCome: true, ...changes })));

  it.each<[string, Partial<SaleDocument>]>([
    ['before the opening', { opensAtMs: Date.now() + hour }],
    ['while it is paused', { state: 'PAUSED' }],
  ])('issues short-lived entry tokens without a number %s', async (_, changes) => {
    announce(changes);
    for (const body of [undefined, { join: true }]) {
      const { json } = await enter(body);
      expect(json.line).toBeNull();
      expect(Date.parse(json.expiresAt) - Date.parse(json.now)).toBeLessThanOrEqual(120_000);
    }
    expect(fixture.client.bodies('take-line-places').filter(({ saleId }) => saleId === sale.saleId)).toEqual([]);
  });

  it('accepts an early token once it opens, even if the opening was brought forward', async () => {
    announce({ opensAtMs: Date.now() + hour });
    const { token } = (await enter()).json;
    expect(codeOf(await reserve(token))).toEqual([425, 'SALE_NOT_OPEN']);
    sale = fixture.publish({ ...sale, version: sale.version + 1, opensAtMs: Date.now() - 1_000 });
    expect((await reserve(token)).status).toBe(202);
  });

  it('issues no tokens once it has ended', async () => {
    announce({ closesAtMs: Date.now() - 1_000 });
    expect(codeOf(await enter())).toEqual([409, 'SALE_ENDED']);
  });

  it('announces no draw', async () => {
    announce({ opensAtMs: Date.now() + hour });
    const read = (id: string) => callOperation(fixture.gateway.app, id, { path: { saleId: sale.saleId } });
    expect((await read('getSale')).json.firstCome).toBe(true);
    const stock = await read('getSaleStock');
    expect([stock.status, stock.json.drawAt]).toEqual([200, undefined]);
  });
});

describe('before the opening', () => {
  beforeEach(() => {
    sale = fixture.publish(aSale({ saleId: `Early${sales}`, opensAtMs: Date.now() + hour }));
  });

  it('only clients that ask to join the waiting line get an entry token', async () => {
    expect(codeOf(await enter())).toEqual([425, 'SALE_NOT_OPEN']);
    expect(codeOf(await enter({ join: false }))).toEqual([425, 'SALE_NOT_OPEN']);
    const { json } = await enter({ join: true });
    expect(json.line).toMatchObject({ number: null, drawAt: new Date(sale.opensAtMs - 60_000).toISOString() });
    expect(json.expiresAt).toBe(new Date(sale.closesAtMs).toISOString());
  });

  it('an entry token cannot be used to reserve', async () => {
    expect(codeOf(await reserve((await enter({ join: true })).json.token))).toEqual([425, 'SALE_NOT_OPEN']);
  });

  it('the round of the random beacon and the digest of the joined accounts are public before the draw', async () => {
    const round = { chain: 'c1', round: 7 };
    show({ joined: 500, beacon: { ...round, atMs: sale.opensAtMs }, digest: 'd1' });
    const at = new Date(sale.opensAtMs).toISOString();
    expect(await look()).toMatchObject({ state: 'joining', beacon: { ...round, at }, digest: 'd1', draw: null });
  });
});

describe('a number', () => {
  const tokenOf = async (number: number, accountId = buyer): Promise<string> => {
    give(number);
    return (await enter(undefined, accountId)).json.token;
  };

  it('that is not called yet gets nothing, and is told when to come', async () => {
    show({ counter: 100 });
    const got = await reserve(await tokenOf(300));
    expect(got.json).toMatchObject({ code: 'RATE_LIMITED', scope: 'sale', number: 300, counter: 100 });
    expect(got.json.retryAfterMs).toBe(20_000);
    expect(got.headers['retry-after']).toBe('20');
    expect(fixture.client.bodies('reserve').filter(({ saleId }) => saleId === sale.saleId)).toEqual([]);
  });

  it('that is called can reserve, and also one that will be called within a second', async () => {
    show({ counter: 100 });
    expect((await reserve(await tokenOf(100))).status).toBe(202);
    expect((await reserve(await tokenOf(110, 'buyer-2'), 'buyer-2')).status).toBe(202);
    expect((await reserve(await tokenOf(111, 'buyer-3'), 'buyer-3')).status).toBe(429);
  });

  it('of another account or sale, or in a forged token, cannot reserve', async () => {
    show({ counter: 100 });
    const token = await tokenOf(50, 'buyer-2');
    const [head, key, , signature] = token.split('.');
    const forged = Buffer.from(JSON.stringify([sale.saleId, buyer, 0, sale.closesAtMs, 1])).toString('base64url');
    for (const bad of [token, `${head}.${key}.${forged}.${signature}`])
      expect(codeOf(await reserve(bad))).toEqual([403, 'ENTRY_TOKEN_INVALID']);
    sale = fixture.publish(aSale({ saleId: `Other${sales}` }));
    expect(codeOf(await reserve(token, 'buyer-2'))).toEqual([403, 'ENTRY_TOKEN_INVALID']);
  });

  it('is not needed while no buyer waits, but a client that knows the line always gets it', async () => {
    show({ counter: 1_000 });
    give(7);
    expect([(await enter()).json.line, (await enter({ join: true })).json.line.number]).toEqual([null, 7]);
  });

  it('belongs to the person, unless an earlier release has given the account one', async () => {
    sale = fixture.publish(aSale({ saleId: `Person${sales}`, personRule: 'mailbox' }));
    show({ counter: 100 });
    await enter({ join: true }, 'Ann+x@shop.example');
    const pseudonyms = ['Ann+x@shop.example', 'ann@shop.example'].map((name) => pseudonymOf(sale.ridSecret, name));
    expect(fixture.client.bodies('take-line-places').at(-1)!.people).toEqual([pseudonyms]);
  });

  it('in a token from before the draw follows from the published draw', async () => {
    show({ perSecond: 0, draw: { joined: 500, digest: 'd1', beacon: null } });
    const { token, line } = (await enter({ join: true })).json;
    expect((await reserve(token)).json.number).toBe(drawnNumber((await look()).draw.key, line.pseudonym, 500));
  });

  it('is not needed for an attempt to be held while better ranks may come', async () => {
    const results: AttemptResult[] = [{ word: 'waits', waitMs: 1 }, reserved];
    fixture.client.on('reserve', () => ({ results: [results.shift()!] }));
    const held = { 'server-timing': expect.stringMatching(/^held;dur=\d+$/) };
    expect(await fixture.reserve(sale)).toMatchObject({ status: 202, headers: held });
  });

  it('that has been used gets the code on which released clients join again', async () => {
    show({ counter: 100 });
    fixture.decide({ word: 'needs-number' });
    expect((await reserve(await tokenOf(40))).json).toMatchObject({ code: 'ENTRY_TOKEN_INVALID' });
  });

  it('is left to the order service while the gateway does not know the line', async () => {
    show({ counter: 100 });
    const token = await tokenOf(50);
    fixture.gateway.app.get(QueueSnapshots, { strict: false }).forgetOld(Infinity);
    expect((await reserve(token)).status).toBe(202);
  });
});

it('is known to a new gateway from its start', async () => {
  const snapshot = show({ counter: 100 });
  const client = new FakeClient()
    .on('get-board', () => ({ atMs: Date.now(), lanes: [aLane(sale)] }))
    .on('list-sale-queues', () => ({ lines: [snapshot] }))
    .on('take-line-places', () => accept({ drawAtMs: 0, places: [{ number: 1_001, pseudonym: 'ab'.repeat(16) }] }));
  const started = await startGateway(client);
  started.catalogue.approved(sale);
  await started.app.get(SaleCacheRefresher, { strict: false }).closeGap();
  const { json } = await callOperation(started.app, 'createEntryToken', {
    path: { saleId: sale.saleId },
    headers: bearer(buyer, 'buyer'),
  });
  await started.close();
  expect(json.line?.number).toBe(1_001);
});

describe('an operator', () => {
  const snapshots = async () =>
    (await callOperation(fixture.gateway.app, 'listLines', { headers: bearer('me', 'operator') })).json;

  it('sees where each line is, since when it stands still, and what limits the pace', async () => {
    const { drawAtMs } = show({
      counter: 100,
      atMs: Date.now() + 1_000,
      stillSinceMs: 1_800_000_000_000,
      pace: { perSecond: 42.5, limitedBy: 'postgres' },
    });
    const { items, ...shared } = await snapshots();
    expect(shared).toEqual({ reservationsPerSecond: 42.5, limitedBy: 'postgres', calling: true });
    expect(items).toContainEqual(
      expect.objectContaining({
        saleId: sale.saleId,
        state: 'calling',
        drawAt: new Date(drawAtMs).toISOString(),
        counter: 100,
        last: 1_000,
        waiting: 900,
        perSecond: 10,
        stillSince: '2027-01-15T08:00:00.000Z',
        unitsLeft: 15,
      }),
    );
  });

  it('sees how many wait for the draw', async () => {
    sale = fixture.publish(aSale({ saleId: `Early${sales}`, opensAtMs: Date.now() + hour }));
    show({ joined: 7, last: 0 });
    expect((await snapshots()).items).toContainEqual(
      expect.objectContaining({ saleId: sale.saleId, state: 'joining', waiting: 7, stillSince: null }),
    );
  });
});

it('the gateway knows whether a line calls buyers', () => {
  const snapshots = fixture.gateway.app.get(QueueSnapshots, { strict: false });
  const states: [Partial<QueueSnapshot>, boolean][] = [
    [{ counter: 5, last: 6 }, true],
    [{ counter: 6, last: 6 }, false],
    [{ counter: 5, last: 6, stopped: 'sold-out' }, false],
    [{ counter: 5, last: 6, opensAtMs: Date.now() + hour }, false],
    [{ counter: 5, last: 6, closesAtMs: Date.now() - hour }, false],
  ];
  for (const [changes, calls] of states) {
    show(changes);
    expect([changes, snapshots.isCalling(sale.saleId)]).toEqual([changes, calls]);
  }
});

describe('the broadcast of a queue', () => {
  const demand = (nth: number) => ({ itemId: `${sale.saleId}-${nth}`, waiting: nth, servedUpToRank: 9 });
  const queueOf = () => ({ isDrawn: true, waiting: 3, silent: 4, items: [demand(1), demand(2)] });

  it('shows buyers its progress in the cacheable stock, and staff everyone who waits', async () => {
    const { app } = fixture.gateway;
    const draw = { joined: 7, digest: 'ab'.repeat(32), beacon: null };
    const drawAt = new Date(show({ counter: 1_000, draw, queue: queueOf() }).drawAtMs).toISOString();
    const { items } = queueOf();
    const stock = await callOperation(app, 'getSaleStock', { path: { saleId: sale.saleId } });
    const { key, joined } = (await callOperation(app, 'getSaleLine', { path: { saleId: sale.saleId } })).json.draw;
    expect(stock.json.queue).toEqual({ drawAt, isDrawn: true, draw: { key, joined }, waiting: 3, items });
    expect(stock.headers['cache-control']).toContain('public');
    const { json } = await callOperation(app, 'listLines', { headers: bearer('me', 'operator') });
    expect(json.items).toContainEqual(expect.objectContaining({ saleId: sale.saleId, waiting: 7, items }));
  });

  it('replaces the line of an earlier release, and older states of the queue', () => {
    const counters = [
      { version: 90, atMs: 0 },
      { version: 5, atMs: 10, queue: queueOf() },
      { version: 91, atMs: 20 },
      { version: 4, atMs: 30, queue: queueOf() },
      // Postgres was restored from a backup.
      { version: 2, atMs: 60_000, queue: queueOf() },
    ].map((changes, counter) => {
      show({ ...changes, counter });
      return fixture.gateway.app.get(QueueSnapshots).of(sale.saleId)!.counter;
    });
    expect(counters).toEqual([0, 1, 1, 1, 4]);
  });

  it('gives a program that does not join a number only while entry-token clients wait', async () => {
    give(1_001);
    show({ queue: { ...queueOf(), silent: 0 } });
    expect((await enter()).json.line).toBeNull();
    show({ queue: queueOf() });
    expect((await enter()).json.line.number).toBe(1_001);
  });

  it("does not set the platform's clock", () => {
    const { app, clock } = fixture.gateway;
    const nowMs = clock.nowMs()!;
    app.get(SaleCacheConsumer).onStockUpdate({ source: 'order', seq: 0, atMs: nowMs + hour, lanes: [], lines: [] });
    expect(clock.nowMs()).toBe(nowMs);
  });
});

it('the speed of a line is not shown before the line has moved for 15 s', async () => {
  show({ counter: 5, movedMs: 14_000 });
  expect((await look()).perSecond).toBeNull();
});

it.each<[string, Partial<QueueSnapshot>, [number, number]]>([
  ['calling', { counter: 5 }, [5, 0]],
  ['paused', { stopped: 'operator' }, [5, 0]],
  ['sold-out', { stopped: 'sold-out' }, [0, 3]],
  ['over', { stopped: 'sold-out' }, [0, 0]],
])('the line of an open sale is %s', async (state, snapshot, [free, unpaid]) => {
  fixture.publish(sale, {
    items: [
      [`${sale.saleId}-1`, free, unpaid],
      [`${sale.saleId}-2`, 0, 0],
    ],
  });
  show(snapshot);
  expect(await look()).toMatchObject({ state, perSecond: 10, unitsLeft: free, unitsUnpaid: unpaid });
});

it('before the opening, buyers and operators see that nobody is called', () => {
  const document = aSale({ opensAtMs: Date.now() + hour });
  const nowMs = Date.now();
  const snapshot = { ...show({ counter: 5 }), saleId: document.saleId };
  const viewAt = (atMs: number) =>
    queueStatusView({ document, snapshot, draw: null, lanes: [], drawAtMs: nowMs, nowMs: atMs });
  expect(viewAt(nowMs)).toMatchObject({ counter: 0 });
  expect(viewAt(document.opensAtMs)).toMatchObject({ counter: 5 });
});
