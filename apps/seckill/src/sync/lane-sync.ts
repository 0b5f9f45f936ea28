import type { Allotment, AwaitedLeftovers, Decided, SyncRow } from '@floodgate/contracts';
import { crashPoint } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { StockBroadcaster } from '../stock-updates/stock-broadcaster.js';
import { Fence } from '../fence/fence.js';
import { LaneRegistry } from '../fence/lane-registry.js';
import { rowsSynced } from '../metrics.js';
import { keysOf } from '../stock/lane-keys.js';
import { StockStore } from '../stock/stock.store.js';

/** Writes the decisions of Postgres into one lane, and closes the lane if they show that Redis has lost data. */
@Injectable()
export class LaneSync {
  constructor(
    private readonly stock: StockStore,
    private readonly lanes: LaneRegistry,
    private readonly fence: Fence,
    private readonly broadcaster: StockBroadcaster,
  ) {}

  async noteDecided(saleId: string, lane: number, decided: Decided): Promise<void> {
    if ((await this.stock.noteDecided(keysOf(saleId, lane), decided)) === 'noted')
      rowsSynced.inc({ outcome: 'noted' }, decided.numbers.length);
  }

  async awaitLeftovers(saleId: string, number: number, leftovers: AwaitedLeftovers): Promise<void> {
    const word = await this.stock.awaitLeftovers(keysOf(saleId, number), leftovers);
    const lane = this.lanes.get(saleId, number);
    if (lane && word === 'noted') this.broadcaster.touch(lane);
  }

  async apply(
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
