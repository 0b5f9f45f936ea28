import { createLogger, errorText, Publisher } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { rebuildsRequested } from '../metrics.js';
import { Fence } from './fence.js';
import { LaneList } from './lane-list.js';
import { LaneRegistry, type Lane } from './lane-registry.js';
import { LaneRounds } from './lane-rounds.js';
import { RedisLink } from './redis-link.js';

// How often the list of lanes is requested. It contains lanes that another instance has loaded.
const listEveryMs = 5_000;
const listEveryClosedMs = 1_000;
// After this time the same rebuild is requested again, because a crashed process may have lost the request. A repeated request does no
// harm: the epoch increases only once.
const retryMs = 2_000;

/** Checks all lanes in rounds. If Redis has lost a lane, requests a rebuild until Redis has the lane again. */
@Injectable()
export class LaneWatch {
  /** Whether a round has covered the order service's list of lanes, so that every lane that could sell then was opened. */
  hasCheckedAll = false;
  private readonly logger = createLogger('lane-watch');
  private listedAtMs = Number.NEGATIVE_INFINITY;
  private requested = { seen: '', atMs: 0 };
  private readonly rounds = new LaneRounds();
  private readonly onWake: (() => void)[] = [];

  constructor(
    private readonly link: RedisLink,
    private readonly fence: Fence,
    private readonly list: LaneList,
    private readonly lanes: LaneRegistry,
    private readonly publisher: Publisher,
  ) {
    fence.whenClosed(() => this.wake());
  }

  /** Requests the next round at once. */
  wake(): void {
    for (const listener of this.onWake) listener();
  }

  whenWoken(listener: () => void): void {
    this.onWake.push(listener);
  }

  /** Checks the lanes once. Never throws, because the next round tries again. Takes no longer than the time-outs of Redis's commands. */
  async round(): Promise<void> {
    this.refreshList();
    const coversAll = this.list.known && this.link.up;
    const lanes = this.rounds.next(this.lanes.all());
    // Records before the check which lanes should be loaded, and their epochs. Otherwise a load that ends during the check would look like
    // a loss, and a load that was requested during the check would be requested again.
    const lost = new Map(lanes.map((lane) => [lane, this.believedLoaded(lane) ? lane.orderedEpoch : null]));
    try {
      await this.fence.check(lanes);
    } catch (error) {
      this.logger.debug(errorText(error));
      if (this.lanes.all().some((lane) => lane.open)) this.fence.suspect('redis-silent');
      return;
    } finally {
      // A failed check counts too, because a faulty lane would fail it on every instance.
      this.hasCheckedAll ||= coversAll;
    }
    if (lanes.some((lane) => lane.sound && !lane.open && !lane.away)) this.wake(); // closed again during the check
    const seen = lanes.flatMap((lane) => {
      if (lane.sound || lane.away) return [];
      const epoch = lost.get(lane) ?? (lane.hasWaitedTooLong(performance.now()) ? lane.orderedEpoch : null);
      return epoch === null ? [] : [{ saleId: lane.saleId, lane: lane.lane, epoch }];
    });
    await this.rebuildIfForgotten(seen).catch((error: unknown) => this.logger.debug(errorText(error)));
  }

  private refreshList(): void {
    const now = performance.now();
    const settled = this.list.known && this.lanes.all().every((lane) => lane.open);
    if (now - this.listedAtMs < (settled ? listEveryMs : listEveryClosedMs)) return;
    this.listedAtMs = now;
    // Readiness depends on the round after the first list, so that round starts at once.
    this.list.refresh(this.list.known ? undefined : () => this.wake());
  }

  /**
   * Whether the lane is loaded according to Postgres, or this process has found a fault that Postgres does not know. Only then must this
   * process request a new load.
   */
  private believedLoaded(lane: Lane): boolean {
    return (
      lane.orderedEpoch > 0 && (lane.loadedEpoch >= lane.orderedEpoch || lane.distrustedEpoch >= lane.orderedEpoch)
    );
  }

  private async rebuildIfForgotten(seen: { saleId: string; lane: number; epoch: number }[]): Promise<void> {
    if (seen.length === 0 || !this.link.up) return;
    const name = JSON.stringify(seen);
    if (name === this.requested.seen && performance.now() - this.requested.atMs < retryMs) return;
    this.requested = { seen: name, atMs: performance.now() };
    await this.requestRebuild('redis-forgot', seen);
  }

  /** Requests a new load of these lanes. The order service ignores lanes whose epoch has increased since. @throws PublishError */
  async requestRebuild(reason: string, seen: { saleId: string; lane: number; epoch: number }[]): Promise<void> {
    await this.publisher.publish('rebuild-lanes', { reason, seen });
    rebuildsRequested.inc();
    this.logger.warn({ reason, lanes: seen.length }, 'rebuild requested');
  }
}
