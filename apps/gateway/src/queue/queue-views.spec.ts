import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { drawSeed, seedHash, type QueueSnapshot, type SaleDocument } from '@floodgate/contracts';
import { QueueSnapshots } from '../sale-cache/queue-snapshots.js';
import { SaleCacheRefresher } from '../sale-cache/sale-cache-refresher.js';
import { SaleCacheConsumer } from '../server/sale-cache.consumer.js';
import { Switches } from '../switches/switches.js';
import { callOperation, type Got } from '../testing/contract.js';
import { FakeClient } from '../testing/fake.client.js';
import { aLane, aQueueSnapshot, aSale, bearer, hour, startGateway } from '../testing/gateway-fixture.js';
import { buyer, codeOf, ReservationFixture } from '../testing/reservation-fixture.js';

let fixture: ReservationFixture;
let sale: SaleDocument;
let sales = 0;
let switchVersion = 0;

beforeAll(async () => {
  fixture = await ReservationFixture.start();
});
afterAll(() => fixture.gateway.close());
beforeEach(() => {
  announce({});
  fixture.decide({ word: 'reserved', number: 1, reservedAtMs: 1 });
  setSwitches({});
});

function announce(changes: Partial<SaleDocument>): void {
  sale = fixture.publish(aSale({ saleId: `Queue${++sales}`, ...changes }));
}

function broadcast(changes: Partial<QueueSnapshot> = {}): QueueSnapshot {
  const snapshot = aQueueSnapshot(sale, changes);
  fixture.gateway.app.get(QueueSnapshots).apply([snapshot]);
  return snapshot;
}

/** Three people are waiting, and the best nine ranks have been served. */
const running = (): QueueSnapshot['queue'] => ({
  ...aQueueSnapshot(sale).queue,
  isDrawn: true,
  waiting: 3,
  items: [
    { itemId: `${sale.saleId}-1`, waiting: 1, servedUpToRank: 4 },
    { itemId: `${sale.saleId}-2`, waiting: 2, servedUpToRank: 9 },
  ],
});

const setSwitches = (values: Record<string, boolean | number>): void =>
  fixture.gateway.app.get(Switches).apply({ version: ++switchVersion, values });
const read = (operationId: string): Promise<Got> =>
  callOperation(fixture.gateway.app, operationId, { path: { saleId: sale.saleId } });
const enter = (body?: object): Promise<Got> =>
  callOperation(fixture.gateway.app, 'createEntryToken', {
    path: { saleId: sale.saleId },
    headers: bearer(buyer, 'buyer'),
    body,
  });
const reserve = (entryToken: string): Promise<Got> =>
  fixture.reserve(sale, { body: { entryToken, items: [{ itemId: `${sale.saleId}-1`, quantity: 1 }] } });

describe('the record of a draw', () => {
  it('commits to the seed before anyone joins', async () => {
    const expected = {
      seedHash: seedHash(drawSeed(sale.ridSecret)),
      joined: 0,
      beacon: null,
      digest: null,
      draw: null,
    };
    expect((await read('getSaleLine')).json).toMatchObject(expected);
  });

  it("names the beacon's round and the digest of the entries before the draw, but not the seed", async () => {
    announce({ opensAtMs: Date.now() + hour });
    const round = { chain: 'c1', round: 7 };
    broadcast({ joined: 500, beacon: { ...round, atMs: sale.opensAtMs }, digest: 'd1' });
    const at = new Date(sale.opensAtMs).toISOString();
    const { json } = await read('getSaleLine');
    expect(json).toMatchObject({ joined: 500, beacon: { ...round, at }, digest: 'd1', draw: null });
    expect(JSON.stringify(json)).not.toContain(drawSeed(sale.ridSecret));
  });
});

describe('a direct reservation in a sale with a queue', () => {
  it('is told at once that others come first', async () => {
    broadcast({ queue: running() });
    fixture.decide({ word: 'waits' });
    const { json, headers } = await reserve((await enter()).json.token);
    expect(json).toMatchObject({ code: 'RATE_LIMITED', reason: 'lower-numbers-first', scope: 'sale', counter: 9 });
    expect(headers['retry-after']).toBe('1');
    expect(fixture.client.bodies('reserve').filter(({ saleId }) => saleId === sale.saleId)).toHaveLength(1);
  });

  it('gets a `counter` even from a gateway that has not heard of the queue, because clients recognise the refusal by it', async () => {
    fixture.decide({ word: 'waits' });
    expect((await reserve((await enter()).json.token)).json).toMatchObject({ code: 'RATE_LIMITED', counter: 0 });
  });

  it("can't get a position with its entry token", async () => {
    broadcast({ queue: running() });
    const { json } = await enter({ join: true });
    expect(json).toMatchObject({ code: 'INVALID_REQUEST', errors: [{ path: '/join' }] });
  });
});

describe('a first-come sale', () => {
  it.each<[string, Partial<SaleDocument>]>([
    ['before the opening', { opensAtMs: Date.now() + hour }],
    ['while it is paused', { state: 'PAUSED' }],
  ])('issues short-lived entry tokens %s', async (_, changes) => {
    announce({ firstCome: true, ...changes });
    const { json } = await enter();
    expect(Date.parse(json.expiresAt) - Date.parse(json.now)).toBeLessThanOrEqual(120_000);
  });

  it('accepts an early token once it opens, even if the opening was brought forward', async () => {
    announce({ firstCome: true, opensAtMs: Date.now() + hour });
    const { token } = (await enter()).json;
    expect(codeOf(await reserve(token))).toEqual([425, 'SALE_NOT_OPEN']);
    sale = fixture.publish({ ...sale, version: sale.version + 1, opensAtMs: Date.now() - 1_000 });
    expect((await reserve(token)).status).toBe(202);
  });

  it('issues no tokens once it has ended', async () => {
    announce({ firstCome: true, closesAtMs: Date.now() - 1_000 });
    expect(codeOf(await enter())).toEqual([409, 'SALE_ENDED']);
  });

  it('announces no draw', async () => {
    announce({ firstCome: true, opensAtMs: Date.now() + hour });
    expect((await read('getSale')).json.firstCome).toBe(true);
    const stock = await read('getSaleStock');
    expect([stock.status, stock.json.drawAt]).toEqual([200, undefined]);
  });
});

describe('an operator', () => {
  const queues = async () =>
    (await callOperation(fixture.gateway.app, 'listLines', { headers: bearer('me', 'operator') })).json;
  const queue = async () => (await queues()).items.find(({ saleId }: { saleId: string }) => saleId === sale.saleId);

  it('sees how far each queue has got, and since when it has been stalled', async () => {
    const { drawAtMs } = broadcast({ last: 12, stillSinceMs: 1_800_000_000_000, queue: running() });
    expect(await queue()).toMatchObject({
      state: 'calling',
      drawAt: new Date(drawAtMs).toISOString(),
      counter: 9,
      last: 12,
      waiting: 3,
      items: running().items,
      stillSince: '2027-01-15T08:00:00.000Z',
      unitsLeft: 15,
    });
  });

  it('sees whether the queues are throttled or stopped', async () => {
    broadcast();
    expect(await queues()).toMatchObject({ reservationsPerSecond: null, calling: true });
    setSwitches({ 'line.reservations-per-second': 42, 'line.calling': false });
    expect(await queues()).toMatchObject({ reservationsPerSecond: 42, calling: false });
    expect(await queue()).toMatchObject({ state: 'paused' });
  });

  it('sees how many wait for the draw', async () => {
    announce({ opensAtMs: Date.now() + hour });
    broadcast({ joined: 3, queue: { ...running(), isDrawn: false, items: [] } });
    expect(await queue()).toMatchObject({ state: 'joining', waiting: 3, counter: 0, stillSince: null });
  });

  it.each([
    ['sold-out', 3],
    ['over', 0],
  ])('sees a queue without stock as %s while %d units are unpaid', async (state, unpaid) => {
    fixture.publish(sale, {
      items: [
        [`${sale.saleId}-1`, 0, unpaid],
        [`${sale.saleId}-2`, 0, 0],
      ],
    });
    broadcast();
    expect(await queue()).toMatchObject({ state, unitsLeft: 0 });
  });
});

describe('the broadcast of a queue', () => {
  it('shows buyers its progress in the cacheable stock', async () => {
    const draw = { joined: 7, digest: 'ab'.repeat(32), beacon: null };
    const drawAt = new Date(broadcast({ draw, queue: running() }).drawAtMs).toISOString();
    const stock = await read('getSaleStock');
    const { key, joined } = (await read('getSaleLine')).json.draw;
    const { items } = running();
    expect(stock.json.queue).toEqual({ drawAt, isDrawn: true, draw: { key, joined }, waiting: 3, items });
    expect(stock.headers['cache-control']).toContain('public');
  });

  it('is known to a new gateway from its start', async () => {
    const snapshot = aQueueSnapshot(sale, { queue: running() });
    const client = new FakeClient()
      .on('get-board', () => ({ atMs: Date.now(), lanes: [aLane(sale)] }))
      .on('list-sale-queues', () => ({ lines: [snapshot] }));
    const started = await startGateway(client);
    started.catalogue.approved(sale);
    await started.app.get(SaleCacheRefresher).closeGap();
    const { json } = await callOperation(started.app, 'getSaleStock', { path: { saleId: sale.saleId } });
    await started.close();
    expect(json.queue).toMatchObject({ waiting: 3 });
  });

  it('is requested if the gateway has missed it, although the queue has been quiet since', async () => {
    const { app } = fixture.gateway;
    const snapshots = app.get(QueueSnapshots);
    const atMs = Date.now();
    const message = { source: 'quiet', atMs, lanes: [], lines: [] };
    expect([0, 1].map((seq) => snapshots.follow({ ...message, seq }))).toEqual([true, true]);
    fixture.client.on('list-sale-queues', () => ({ lines: [aQueueSnapshot(sale, { atMs: atMs + 1, last: 77 })] }));
    app.get(SaleCacheConsumer).onStockUpdate({ ...message, source: 'unknown', seq: 5 });
    await eventually(() => expect(snapshots.of(sale.saleId)).toMatchObject({ last: 77 }));

    fixture.client.on('list-sale-queues', () => ({ lines: [aQueueSnapshot(sale, { atMs: atMs + 2, last: 78 })] }));
    app.get(SaleCacheConsumer).onStockUpdate({ ...message, seq: 3 });
    await eventually(() => expect(snapshots.of(sale.saleId)).toMatchObject({ last: 78 }));
  });

  it('is ignored if a later one has arrived first', () => {
    broadcast({ atMs: 20, last: 2 });
    broadcast({ atMs: 10, last: 1 });
    expect(fixture.gateway.app.get(QueueSnapshots).of(sale.saleId)).toMatchObject({ last: 2 });
  });

  it("does not set the platform's clock", () => {
    const { app, clock } = fixture.gateway;
    const nowMs = clock.nowMs()!;
    app.get(SaleCacheConsumer).onStockUpdate({ source: 'order', seq: 0, atMs: nowMs + hour, lanes: [], lines: [] });
    expect(clock.nowMs()).toBe(nowMs);
  });
});
