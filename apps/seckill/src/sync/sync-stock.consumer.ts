import type { Allotment, Decided, MessageBody, SyncRow } from '@floodgate/contracts';
import { Consume, crashPoint, type DeliveryOf, type Verdict } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { StockBroadcaster } from '../stock-updates/stock-broadcaster.js';
import { Fence } from '../fence/fence.js';
import { LaneRegistry } from '../fence/lane-registry.js';
import { rowsSynced } from '../metrics.js';
import { keysOf } from '../stock/lane-keys.js';
import { RedisServers } from '../stock/redis-servers.js';
import { StockStore } from '../stock/stock.store.js';

type Change = MessageBody<'sync-stock'>;

/** Applies the decisions of Postgres to Redis. */
@Controller()
export class SyncStockConsumer {
  constructor(
    private readonly stock: StockStore,
    private readonly lanes: LaneRegistry,
    private readonly fence: Fence,
    private readonly broadcaster: StockBroadcaster,
    private readonly servers: RedisServers,
  ) {}

  /**
   * Rows and allotments have versions, so a repeated or late message changes nothing. If Redis is down, the consumer pauses. If only one
   * server of a cluster is down, only the messages for its lanes are tried again later.
   */
  @Consume('seckill.sync-stock', { batch: { sizeMax: 64, waitMs: 100 } })
  async sync(deliveries: DeliveryOf<'seckill.sync-stock'>[]): Promise<Verdict[]> {
    const changes = deliveries.map(({ body }) => body);
    const verdicts = new Map<string, Promise<Verdict>>();
    for (const [name, ofLane] of Map.groupBy(changes, laneOf)) verdicts.set(name, this.apply(ofLane));
    return Promise.all(changes.map((change) => verdicts.get(laneOf(change))!));
  }

  /** Applies all changes of one lane from a batch of messages. */
  private async apply(changes: readonly Change[]): Promise<Verdict> {
    const { saleId, lane } = changes[0]!;
    const rows = changes.flatMap((change) => change.rows);
    const allotments = changes.flatMap((change) => change.allotments ?? []);
    try {
      // Updates lanes that got units from this lane first, so that the units are in at least one lane at any time.
      for (const { given } of changes) if (given) await this.syncLane(saleId, given.lane, [], [given.allotment]);
      await this.syncLane(saleId, lane, rows, allotments);
      for (const { decided } of changes) if (decided) await this.noteDecided(saleId, lane, decided);
      return 'done';
    } catch (error) {
      return { failed: await this.servers.confine(error) };
    }
  }

  private async noteDecided(saleId: string, lane: number, decided: Decided): Promise<void> {
    if ((await this.stock.noteDecided(keysOf(saleId, lane), decided)) === 'noted')
      rowsSynced.inc({ outcome: 'noted' }, decided.numbers.length);
  }

  private async syncLane(
    saleId: string,
    number: number,
    rows: readonly SyncRow[],
    allotments: readonly Allotment[],
  ): Promise<void> {
    crashPoint('sync.before-redis');
    const { word, applied, adopted, behind, restocked } = await this.stock.sync(
      keysOf(saleId, number),
      rows,
      allotments,
    );
    crashPoint('sync.after-redis');
    rowsSynced.inc({ outcome: word === 'no-lane' ? 'no-lane' : 'stale' }, rows.length - applied);
    rowsSynced.inc({ outcome: 'applied' }, applied - adopted);
    rowsSynced.inc({ outcome: 'adopted' }, adopted);
    const lane = this.lanes.get(saleId, number);
    if (!lane) return;
    if (applied + restocked > 0) this.broadcaster.touch(lane);
    // Causes a new load of the lane, which reads these changes from Postgres.
    if (word === 'allotment-unknown') this.fence.distrust(lane, lane.epoch, word);
    // Some rows have higher numbers than Redis has given, so Redis has lost reservations.
    if (behind > 0) this.fence.distrust(lane, lane.epoch, 'behind-postgres');
  }
}

const laneOf = ({ saleId, lane }: Change): string => `${saleId}:${lane}`;
