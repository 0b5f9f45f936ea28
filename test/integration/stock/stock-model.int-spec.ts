import { laneAccount, stockAccount, type MessageBody, type Reservation, type TakeBack } from '@floodgate/contracts';
import { testUrl } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Redis } from 'ioredis';
import { PostgresRecordsStore } from '../../../apps/order/src/records/reconcile/postgres-records.store.js';
import { SyncRowStore } from '../../../apps/order/src/records/reconcile/sync-row.store.js';
import { changeId, StockChangeStore } from '../../../apps/order/src/stock/stock-change/stock-change.store.js';
import { StockRecorder } from '../../../apps/order/src/stock/stock-change/stock-recorder.js';
import { isTransfer, TransferRecorder } from '../../../apps/order/src/stock/stock-change/transfer-recorder.js';
import { PurchaseFixture } from '../../../apps/order/src/support/purchase-fixture.js';
import type { ReserveAttempt } from '../../../apps/seckill/src/stock/stock.store.js';
import { LaneFixture } from '../../../apps/seckill/src/support/lane-fixture.js';
import { connectRedis } from '../../../apps/seckill/src/support/private-redis.js';
import * as fc from 'fast-check';

jest.setTimeout(180_000);

const quota = 8;
const lanes = 2;
const actor = 'operator';

let at: PurchaseFixture;
let redis: Redis;
let recorder: StockRecorder;
let transfers: TransferRecorder;
let changes: StockChangeStore;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  redis = await connectRedis(testUrl('TEST_REDIS_URL'));
  changes = at.get(StockChangeStore);
  recorder = at.get(StockRecorder);
  transfers = at.get(TransferRecorder);
});
afterAll(async () => {
  await redis.quit();
  await at.drop();
});

/**
 * A sale with the real Lua scripts and Postgres transactions. The test itself delivers the messages between them: late, repeated,
 * and in any order.
 */
class TestSale {
  readonly lanes: readonly LaneFixture[];
  readonly records = new PostgresRecordsStore(at.database);
  readonly acknowledged = new Map<string, number>();
  private readonly orders = new Map<string, Reservation & { lane: number }>();
  private readonly takeBacks = new Map<string, TakeBack & { lane: number }>();
  /** Number of delivered outbox messages. */
  private delivered = 0;

  constructor(readonly saleId: string) {
    this.lanes = Array.from({ length: lanes }, (_, lane) => new LaneFixture(redis, saleId, lane));
  }

  async load(lane: number): Promise<void> {
    const load = (await at.sales.laneLoads(at.database, [{ saleId: this.saleId, lane }]))[0]!;
    const { rows } = await new SyncRowStore(at.database).page(this.saleId, lane, null, 1_000);
    await this.lanes[lane]!.load({ ...load, epoch: this.lanes[lane]!.epoch + 1, opensAtMs: 0, closesAtMs: 4e12 }, rows);
  }

  async reserve(buyer: number, key: number, quantity: number): Promise<void> {
    const lane = buyer % lanes;
    const attempt = this.lanes[lane]!.attempt(`buyer-${buyer}`, `k${key}`, [[1, quantity]]);
    const { results, unconfirmed } = await this.lanes[lane]!.decide(attempt);
    if (results[0]!.word !== 'reserved') return;
    this.acknowledged.set(attempt.rid, quantity);
    this.orders.set(attempt.rid, { lane, ...unconfirmed[0]! });
  }

  async hold(lane: number, key: number, quantity: number): Promise<void> {
    const rid = changeId(this.saleId, this.item, 'ab'.repeat(16), actor, `k${key}-${lane}`);
    const row = await changes.request({
      saleId: this.saleId,
      rid,
      lane,
      itemId: this.item,
      delta: -quantity,
      accountId: actor,
      reason: 'test',
    });
    if (row.delta !== -quantity || row.state === 'BOOKED' || row.state === 'REJECTED') return;
    if ((await this.take(lane, rid, stockAccount, quantity)) === 'sold-out') await changes.refuse(this.saleId, rid);
  }

  /** Moves units from a lane to the next one. */
  async move(lane: number, quantity: number): Promise<void> {
    const toLane = (lane + 1) % lanes;
    await this.take(
      lane,
      changeId(this.saleId, this.item, 'ab'.repeat(16), 'platform', `move-${this.takeBacks.size}`),
      laneAccount(toLane),
      quantity,
      { toLane },
    );
  }

  private async take(
    lane: number,
    rid: string,
    accountId: string,
    quantity: number,
    to: { toLane?: number } = {},
  ): Promise<string> {
    const attempt: ReserveAttempt = {
      rid,
      accountId,
      ipHash: '',
      gate: to.toLane === undefined ? 'operator' : 'transfer',
      items: `${this.item}:${quantity}`,
    };
    const { results, unconfirmed } = await this.lanes[lane]!.decide(attempt);
    const { word } = results[0]!;
    if (word === 'reserved') {
      const { number, reservedAtMs } = unconfirmed[0]!;
      this.takeBacks.set(rid, {
        lane,
        rid,
        itemId: this.item,
        quantity,
        number,
        reservedAtMs,
        ...to,
      });
    }
    return word;
  }

  /** Delivers the message of a take-back, which removes units from the sale. It may be delivered again. */
  async record(which: number): Promise<void> {
    const takeBack = [...this.takeBacks.values()][which % Math.max(1, this.takeBacks.size)];
    if (!takeBack) return;
    const { lane, ...message } = takeBack;
    await at.tx(async (tx) =>
      isTransfer(message)
        ? transfers.record(tx, this.saleId, lane, message)
        : recorder.takeBack(tx, this.saleId, lane, message),
    );
  }

  async place(which: number): Promise<void> {
    const reservation = [...this.orders.values()][which % Math.max(1, this.orders.size)];
    if (reservation) await at.place(this.saleId, [reservation, reservation], reservation.lane);
  }

  async add(key: number, units: number): Promise<void> {
    const rid = changeId(this.saleId, this.item, 'ab'.repeat(16), actor, `add-${key}`);
    await at.tx((tx) =>
      recorder.add(
        tx,
        {
          saleId: this.saleId,
          rid,
          lane: 0,
          itemId: this.item,
          delta: units,
          accountId: actor,
          reason: 'test',
        },
        lanes,
      ),
    );
  }

  rid(which: number): string | undefined {
    return [...this.orders.keys()][which % Math.max(1, this.orders.size)];
  }

  /** Delivers messages to Redis: the next two, all new ones in reverse order, or all of them again. */
  async sync(how: 'next' | 'reversed' | 'again'): Promise<void> {
    const published = await at.messages('sync-stock', this.saleId);
    const from = how === 'again' ? 0 : this.delivered;
    const bodies = published.slice(from, how === 'next' ? from + 2 : undefined);
    if (how !== 'again') this.delivered = from + bodies.length;
    for (const body of how === 'reversed' ? bodies.toReversed() : bodies) await this.deliver(body);
  }

  async settle(): Promise<void> {
    for (let which = 0; which < this.orders.size; which++) await this.place(which);
    for (let which = 0; which < this.takeBacks.size; which++) await this.record(which);
    await this.sync('again');
  }

  /** Checks that neither Redis nor Postgres has promised more units than exist. */
  async check(): Promise<void> {
    const { items, free } = (await this.records.read(this.saleId))!;
    const { quota, allotment, held, sold, burned, ledger } = items[0]!;
    expect({ allotment: ledger.allotment, held: ledger.held, sold: ledger.sold, burned: ledger.burned }).toEqual({
      allotment,
      held,
      sold,
      burned,
    });
    expect(quota).toBe(allotment);
    expect(held + sold + burned).toBeLessThanOrEqual(quota);
    for (const lane of this.lanes) {
      const [available] = (await lane.counts())['1']!;
      expect(available).toBeGreaterThanOrEqual(0);
      // Before a sync message arrives, Redis may offer fewer units than Postgres has free, but never more.
      expect(available).toBeLessThanOrEqual(free[lane.lane]!.free);
    }
  }

  /** Checks that each lane has equal stock in Redis and Postgres. Call it after all messages were delivered. */
  async checkEqual(): Promise<void> {
    const { items, free } = (await this.records.read(this.saleId))!;
    expect(await Promise.all(this.lanes.map(async (lane) => (await lane.counts())['1']![0]))).toEqual(
      free.map((lane) => lane.free),
    );
    for (const lane of this.lanes) expect((await lane.view()).items).toMatchObject([{ moving: 0 }]);
    const onRecord = await Promise.all(this.lanes.map((lane) => lane.heldOnRecord()));
    expect(onRecord.reduce((sum, held) => sum + (held['1'] ?? 0), 0)).toBe(items[0]!.held + items[0]!.sold);
  }

  private async deliver({ lane, rows, allotments = [], given }: MessageBody<'sync-stock'>): Promise<void> {
    const sync = async ({ stock, keys }: LaneFixture, ...changes: [typeof rows, typeof allotments]) =>
      expect((await stock.sync(keys, ...changes)).word).toBe('synced');
    if (given) await sync(this.lanes[given.lane]!, [], [given.allotment]);
    await sync(this.lanes[lane]!, rows, allotments);
  }

  get item(): string {
    return `${this.saleId}-1`;
  }
}

const small = fc.integer({ min: 1, max: 3 });
const key = fc.nat(3);
const lane = fc.nat(lanes - 1);
const command = fc.oneof(
  { weight: 5, arbitrary: fc.record({ do: fc.constant('reserve' as const), buyer: fc.nat(3), key, units: small }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('hold' as const), lane, key, units: small }) },
  { weight: 4, arbitrary: fc.record({ do: fc.constant('move' as const), lane, units: small }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('add' as const), key, units: fc.constant(2) }) },
  {
    weight: 6,
    arbitrary: fc.record({ do: fc.constantFrom('place', 'book', 'pay', 'cancel', 'refund' as const), of: fc.nat(20) }),
  },
  {
    weight: 5,
    arbitrary: fc.record({
      do: fc.constant('sync' as const),
      how: fc.constantFrom('next', 'reversed', 'again' as const),
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('rebuild' as const), lane }) },
);

it('never promises a unit twice, keeps every promise, and ends with equal stock in Redis and Postgres', async () => {
  const seed = Number(process.env['STOCK_SEED'] ?? 1);
  await fc.assert(
    fc.property(fc.array(command, { minLength: 8, maxLength: 30 }), async (commands) => {
      const sale = new TestSale(await at.sale({ items: [{ quota: quota }], lanes: lanes }));
      for (const { lane } of sale.lanes) await sale.load(lane);
      for (const step of commands) {
        if (step.do === 'reserve') await sale.reserve(step.buyer, step.key, step.units);
        else if (step.do === 'hold') await sale.hold(step.lane, step.key, step.units);
        else if (step.do === 'move') await sale.move(step.lane, step.units);
        else if (step.do === 'add') await sale.add(step.key, step.units);
        else if (step.do === 'sync') await sale.sync(step.how);
        else if (step.do === 'rebuild') await sale.load(step.lane);
        else if (step.do === 'place') await sale.place(step.of);
        else if (step.do === 'book') await sale.record(step.of);
        else {
          const rid = sale.rid(step.of);
          if (rid === undefined) continue;
          if (step.do === 'pay') await at.pay(sale.saleId, rid);
          if (step.do === 'cancel') await at.close(sale.saleId, [rid], 'cancelled-by-buyer');
          if (step.do === 'refund') {
            await at.tx((tx) => at.orders.startRefunding(tx, sale.saleId, [rid], 'sale-withdrawn'));
            await at.close(sale.saleId, [rid], 'sale-withdrawn');
          }
        }
        await sale.check();
      }
      await sale.settle();
      await sale.check();
      await sale.checkEqual();
      // Redis lost no data in this test, so no acknowledged reservation may be rejected.
      for (const rid of sale.acknowledged.keys())
        expect((await at.orders.find(rid))?.reason).not.toBe('order-rejected');
      for (const lane of sale.lanes) await lane.drop();
    }),
    { numRuns: 20, seed },
  );
});
