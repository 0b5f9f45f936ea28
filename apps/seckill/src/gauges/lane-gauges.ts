import { Injectable } from '@nestjs/common';
import { LaneRegistry, type Lane } from '../fence/lane-registry.js';
import { RedisClock } from '../fence/redis-clock.js';
import { decidedWithinMs } from '../stock/stock.store.js';
import {
  decisionLagSeconds,
  redisUnits,
  relayLength,
  relayOldestSeconds,
  admittedRatio,
  unconfirmedOldestSeconds,
} from '../metrics.js';

/** The metrics show a sale until this time after its end. By then, its last orders are paid or closed. */
const shownAfterCloseMs = 3_600_000;
/** The most sales that the metrics show, to limit the number of time series. */
const salesMax = 50;

/** Metrics of the lanes of current sales. The values come from memory, so reading the metrics sends nothing to Redis. */
@Injectable()
export class LaneGauges {
  constructor(
    private readonly lanes: LaneRegistry,
    private readonly clock: RedisClock,
  ) {
    relayLength.read = () => this.live().map((lane) => [{ lane: lane.name }, lane.relay.length]);
    relayOldestSeconds.read = () =>
      this.live().map(({ name, relay }) => [
        { lane: name },
        relay.oldestAtMs === null ? 0 : (performance.now() - relay.oldestAtMs) / 1_000,
      ]);
    unconfirmedOldestSeconds.read = () => [
      [{}, clock.oldestSeconds(lanes.all().map((lane) => lane.unconfirmedSinceMs))],
    ];
    decisionLagSeconds.read = () => [[{}, lanes.behindMs() / 1_000]];
    admittedRatio.read = () => [[{}, Math.max(0, 1 - lanes.behindMs() / decidedWithinMs)]];
    redisUnits.read = () => this.units();
  }

  private *units(): Generator<[{ sale: string; kind: string }, number]> {
    for (const [sale, lanes] of Map.groupBy(this.live(), (lane) => lane.saleId)) {
      // Shows no sum if a lane of the sale is missing, because units would seem to be lost.
      if (lanes.some((lane) => !lane.present)) continue;
      const items = lanes.flatMap((lane) => lane.view?.items ?? []);
      yield [{ sale, kind: 'available' }, items.reduce((sum, item) => sum + Math.max(0, item.available), 0)];
      yield [{ sale, kind: 'unsettled' }, items.reduce((sum, item) => sum + item.unsettled, 0)];
    }
  }

  private live(): Lane[] {
    const closesAt = new Map<string, number>();
    for (const { saleId, ordered } of this.lanes.all()) {
      if (ordered?.state !== 'ARMED' && ordered?.state !== 'PAUSED') continue;
      if (ordered.closesAtMs > this.clock.now() - shownAfterCloseMs) closesAt.set(saleId, ordered.closesAtMs);
    }
    const firstToClose = [...closesAt].sort(([, a], [, b]) => a - b);
    const shown = new Set(firstToClose.slice(0, salesMax).map(([saleId]) => saleId));
    return this.lanes.all().filter((lane) => shown.has(lane.saleId));
  }
}
