import { Consume, createLogger, errorText, Publisher, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { LaneList, type OrderedLane } from './lane-list.js';
import { LaneLoader, type LaneToLoad } from './lane-loader.js';
import { LaneRegistry } from './lane-registry.js';
import { LaneWatch } from './lane-watch.js';

/** Loads lanes into Redis, when a sale is armed and when Redis has lost data. */
@Controller()
export class LoadLanesConsumer {
  private readonly logger = createLogger('load-lanes');
  /** Sales whose failed arming was reported. The arming is repeated until it succeeds. */
  private readonly failing = new Set<string>();

  constructor(
    private readonly loader: LaneLoader,
    private readonly list: LaneList,
    private readonly lanes: LaneRegistry,
    private readonly watch: LaneWatch,
    private readonly publisher: Publisher,
  ) {}

  @Consume('seckill.load-lanes')
  async load(deliveries: DeliveryOf<'seckill.load-lanes'>[]): Promise<void> {
    for (const { body } of deliveries) {
      const saleIds = new Set(body.lanes.map(({ saleId }) => saleId));
      try {
        await this.loadLanes(body);
        for (const saleId of saleIds) this.failing.delete(saleId);
      } catch (error) {
        if (body.reason === 'arm') await this.reportFailure(saleIds, errorText(error));
        throw await this.loader.servers.confine(error);
      }
    }
  }

  /** Reports a failure once per sale, not with every retry. */
  private async reportFailure(saleIds: ReadonlySet<string>, error: string): Promise<void> {
    for (const saleId of saleIds) {
      if (this.failing.has(saleId)) continue;
      await this.publisher.publish('sale.arm-failed', { saleId, error });
      this.failing.add(saleId);
    }
  }

  private async loadLanes({ reason, lanes }: DeliveryOf<'seckill.load-lanes'>['body']): Promise<void> {
    let ordered = await this.list.request();
    let listed = new Set(ordered.map(nameOf));
    if (!lanes.every((load) => listed.has(nameOf(load)))) {
      // The list may be the response to an earlier request, from before the message was sent. So it is requested again.
      ordered = await this.list.request();
      listed = new Set(ordered.map(nameOf));
    }
    const wanted: LaneToLoad[] = [];
    for (const load of lanes) {
      // The lane was archived after the message was sent. If it were loaded now, its keys would never be deleted.
      if (!listed.has(nameOf(load))) continue;
      const lane = this.lanes.obtain(load.saleId, load.lane);
      lane.applyOrdered({ ...load, loadedEpoch: 0 });
      // If Postgres has a later epoch, this message is outdated, and another one will arrive.
      if (lane.orderedEpoch === load.epoch) wanted.push({ lane, load });
    }
    if (reason === 'arm' && (await this.mustRebuildInstead(wanted, ordered))) return;
    const saleIds = [...new Set(wanted.map(({ lane }) => lane.saleId))];
    const { selling, restarted } = await this.loader.load(reason, wanted, () => this.list.requestLoads(saleIds));
    await this.loader.announce(selling);
    for (const { lane, load } of restarted) lane.distrustedEpoch = Math.max(lane.distrustedEpoch, load.epoch);
    this.logger.info(
      { reason, selling: selling.map(({ lane, load }) => `${lane.name}@${load.epoch}`), restarted: restarted.length },
      'loaded',
    );
    this.watch.wake();
  }

  /**
   * A server that has loaded lanes but not the selling script has restarted. If the script were sent for a new lane, the other lanes would
   * sell too, although Redis may have lost their data. So this method requests a rebuild of all these lanes, with new epochs.
   */
  private async mustRebuildInstead(wanted: readonly LaneToLoad[], ordered: readonly OrderedLane[]): Promise<boolean> {
    if ((await this.loader.unsellable(wanted.map(({ lane }) => lane))).length === 0) return false;
    const loaded = ordered.filter(
      (other) =>
        other.loadedEpoch > 0 && !wanted.some(({ lane }) => lane.saleId === other.saleId && lane.lane === other.lane),
    );
    const others = await this.loader.unsellable(
      loaded.map((other) => ({ ...other, keys: this.lanes.obtain(other.saleId, other.lane).keys })),
    );
    if (others.length === 0) return false;
    const seen = [...others, ...wanted.map(({ load }) => load)].map(({ saleId, lane, epoch }) => ({
      saleId,
      lane,
      epoch,
    }));
    await this.watch.requestRebuild('script-missing', seen);
    return true;
  }
}

const nameOf = ({ saleId, lane }: { saleId: string; lane: number }): string => `${saleId}:${lane}`;
