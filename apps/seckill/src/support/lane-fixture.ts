import { randomBytes } from 'node:crypto';
import {
  packItems,
  deriveRid,
  type Attempt,
  type ItemQuantity,
  type LaneLoad,
  type Reservation,
  type SyncRow,
} from '@floodgate/contracts';
import type { Redis } from 'ioredis';
import { StockUpdateStore, type LaneView } from '../stock/stock-update.store.js';
import { keysOf } from '../stock/lane-keys.js';
import { LoadStore } from '../stock/load.store.js';
import { RecordStore } from '../stock/record.store.js';
import { RedisServers } from '../stock/redis-servers.js';
import { RelayStore } from '../stock/relay.store.js';
import {
  StockStore,
  type DecidedBatch,
  type ReserveAttempt,
  type StockResult,
  type BatchReply,
} from '../stock/stock.store.js';

export const newSaleId = (): string => randomBytes(8).toString('hex').slice(0, 10);
const secret = '00'.repeat(32);
const hourMs = 3_600_000;

export const laneLoad = (saleId: string, change: Partial<LaneLoad> = {}): LaneLoad => ({
  saleId,
  lane: 0,
  epoch: 1,
  version: 1,
  state: 'ARMED',
  opensAtMs: Date.now() - hourMs,
  closesAtMs: Date.now() + hourMs,
  perAccount: null,
  perIp: null,
  personRule: 'mailbox',
  items: [
    { itemId: `${saleId}-1`, allotment: 5, perAccount: null },
    { itemId: `${saleId}-2`, allotment: 3, perAccount: null },
  ],
  ...change,
});

/** One lane of a new sale, with all stores that read or change it. */
export class LaneFixture {
  readonly keys;
  readonly stock;
  readonly records;
  readonly loads;
  readonly stockUpdates;
  readonly relay;
  epoch = 0;
  private seen: LaneView | null = null;

  constructor(
    readonly redis: Redis,
    readonly saleId = newSaleId(),
    readonly lane = 0,
  ) {
    this.keys = keysOf(saleId, lane);
    this.stock = new StockStore(redis);
    this.records = new RecordStore(redis);
    this.loads = new LoadStore(redis, new RedisServers(redis));
    this.stockUpdates = new StockUpdateStore(redis);
    this.relay = new RelayStore(redis);
  }

  /**
   * Loads the lane, with these rows from Postgres.
   * @param undecided how many reservations Redis may have lost; their numbers are skipped
   */
  async load(change: Partial<LaneLoad> = {}, rows: readonly SyncRow[] = [], undecided = 0): Promise<void> {
    const lane = laneLoad(this.saleId, { lane: this.lane, epoch: this.epoch + 1, ...change });
    const { word, load } = await this.loads.begin(this.keys, lane);
    if (word !== 'loading') throw new Error(word);
    await this.loads.recount(this.keys, load);
    if (rows.length > 0) await this.stock.sync(this.keys, rows);
    await this.loads.loadSellingScript([this]);
    const opened = await this.loads.open(this.keys, load, lane, undecided);
    if (opened !== 'selling') throw new Error(opened);
    this.epoch = lane.epoch;
  }

  item(number: number): string {
    return `${this.saleId}-${number}`;
  }

  /** `items` as [number of the item, quantity], one of item 1 by default. */
  attempt(
    accountId: string,
    key: string,
    items: [number, number][] = [[1, 1]],
    change: Partial<Attempt> = {},
  ): Attempt {
    const packed = packItems(
      items.map(([number, quantity]): ItemQuantity => ({ itemId: this.item(number), quantity })),
    );
    return {
      rid: deriveRid(this.saleId, secret, accountId, key),
      accountId,
      ipHash: '',
      gate: 'clear',
      items: packed,
      ...change,
    };
  }

  reserve(...attempts: ReserveAttempt[]): Promise<BatchReply> {
    return this.stock.reserve(this.keys, this.epoch, Date.now() + 60_000, attempts);
  }

  /** As {@link reserve}. @throws Error if the attempts were not decided */
  async decide(...attempts: ReserveAttempt[]): Promise<DecidedBatch> {
    const reply = await this.reserve(...attempts);
    if (reply.word !== 'selling') throw new Error(JSON.stringify(reply));
    return reply;
  }

  async results(...attempts: ReserveAttempt[]): Promise<StockResult[]> {
    return (await this.decide(...attempts)).results;
  }

  async words(...attempts: ReserveAttempt[]): Promise<string[]> {
    return (await this.results(...attempts)).map(({ word }) => word);
  }

  /** The lane as the stock update reads it; the stock is read again only after a change. */
  async view(): Promise<LaneView> {
    const { view } = await this.stockUpdates.read(this.keys, { load: '', count: 0, stock: this.seen }, 100_000);
    if (!view) throw new Error('no lane');
    return (this.seen = view);
  }

  /** For each item number: [free units, reserved units that may return]. */
  async counts(): Promise<Record<string, [number, number]>> {
    const { items } = await this.view();
    return Object.fromEntries(
      items.map((item) => [item.itemId.split('-')[1] as string, [item.available, item.unsettled] as [number, number]]),
    );
  }

  /** The row that Postgres sends after it has decided a reservation. */
  row(attempt: Attempt, version: number, fate: 'open' | 'paid' | 'closed', change: Partial<Reservation> = {}): SyncRow {
    const items = attempt.items
      .split(',')
      .map((pair) => ({ itemId: pair.split(':')[0] as string, quantity: Number(pair.split(':')[1]) }));
    return {
      rid: attempt.rid,
      accountId: attempt.accountId,
      ipHash: attempt.ipHash,
      items,
      number: 1,
      reservedAtMs: 1,
      version,
      holds: fate !== 'closed',
      settled: fate !== 'open',
      ...change,
    };
  }

  /** Simulates that this number of reservations has waited for Postgres for `forMs` milliseconds. */
  async fallBehind(forMs: number, reservations: number): Promise<void> {
    await this.redis.hset(this.keys.sale, {
      seq: reservations,
      judgedNumber: 0,
      judgedAtMs: Date.now() - forMs,
      behindSinceMs: Date.now() - forMs,
    });
  }

  sync(...rows: SyncRow[]) {
    return this.stock.sync(this.keys, rows);
  }

  /** The sum of all reserved and sold units in the reservations, by item number. It must always be the allotment minus the free units. */
  async heldOnRecord(): Promise<Record<string, number>> {
    const held: Record<string, number> = {};
    let cursor: string | null = null;
    do {
      const page: Awaited<ReturnType<RecordStore['list']>> = await this.records.list(this.keys, cursor, 1_000);
      for (const { itemId, quantity } of page.rows.filter(({ holds }) => holds).flatMap(({ items }) => items)) {
        const number = itemId.split('-')[1] as string;
        held[number] = (held[number] ?? 0) + quantity;
      }
      cursor = page.cursor;
    } while (cursor !== null);
    return held;
  }

  /** All data of the lane, to show that nothing has changed. */
  async everything(): Promise<unknown> {
    const { keys, redis } = this;
    return Promise.all([
      redis.hgetall(keys.sale),
      redis.hgetall(keys.stock),
      redis.hgetall(keys.resv),
      redis.hgetall(keys.buyer),
      redis.hgetall(keys.ip),
      redis.xrange(keys.relay, '-', '+'),
      redis.lrange(keys.admitted, 0, -1),
    ]);
  }

  async drop(): Promise<void> {
    await this.redis.del(...Object.values(this.keys));
  }
}
