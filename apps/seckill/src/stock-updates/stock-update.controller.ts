import type { ResponseOf, RequestOf, LaneUpdate } from '@floodgate/contracts';
import { Answers, createLogger, errorText } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Fence } from '../fence/fence.js';
import { LaneRegistry, type Lane } from '../fence/lane-registry.js';
import { RedisClock } from '../fence/redis-clock.js';
import { admissionsIn, wholeLane } from './lane-changes.js';

/** Returns the whole stock update to a gateway that has just started or has missed a message. */
@Controller()
export class StockUpdateController {
  private readonly logger = createLogger('board');

  constructor(
    private readonly lanes: LaneRegistry,
    private readonly fence: Fence,
    private readonly clock: RedisClock,
  ) {}

  /**
   * `saleIds: null` requests every lane. If Redis is down, the response has the lanes as they were last read, but not selling, and the
   * estimated time of Redis's clock.
   */
  @Answers('get-board')
  async getStockUpdate({
    saleIds,
    known,
    changedSinceMs = 0,
  }: RequestOf<'get-board'>): Promise<ResponseOf<'get-board'>> {
    const lanes = saleIds === null ? this.lanes.all() : await this.lanesOf(saleIds);
    await this.fence.check(lanes).catch((error: unknown) => this.logger.debug(errorText(error)));
    const atMs = this.clock.now();
    const has = admissionsIn(known);
    const changed = new Set(
      lanes.filter(({ changedAtMs }) => changedAtMs >= changedSinceMs).map(({ saleId }) => saleId),
    );
    return {
      atMs,
      lanes: lanes
        .filter(({ saleId }) => changed.has(saleId))
        .map((lane) => wholeLane(lane, atMs, has(lane)))
        .filter((lane): lane is LaneUpdate => lane !== null),
    };
  }

  private async lanesOf(saleIds: readonly string[]): Promise<Lane[]> {
    // If Redis is down, only lanes that this process knows can be returned.
    return (
      await Promise.all(saleIds.map((saleId) => this.fence.findLanes(saleId).catch(() => this.lanes.ofSale(saleId))))
    ).flat();
  }
}
