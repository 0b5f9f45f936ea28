import type { LaneLoad, ResponseOf } from '@floodgate/contracts';
import { createLogger, errorText, RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { StockStore } from '../stock/stock.store.js';
import { LaneRegistry } from './lane-registry.js';

export type OrderedLane = ResponseOf<'list-lane-states'>['lanes'][number];

const listTimeoutMs = 2_000;

/**
 * Requests the list of all lanes and their epochs from the order service, which reads them from Postgres. Redis may have lost some lanes.
 */
@Injectable()
export class LaneList {
  /**
   * Whether the order service has answered since the start. Before the first response, there may be lanes that this process does not know.
   */
  known = false;
  private readonly logger = createLogger('lane-list');
  private underWay: Promise<OrderedLane[]> | null = null;

  constructor(
    private readonly client: RequestClient,
    private readonly lanes: LaneRegistry,
    private readonly stock: StockStore,
  ) {}

  /** Requests the list and applies it. @throws RequestError */
  request(): Promise<OrderedLane[]> {
    this.underWay ??= this.fetchNow().finally(() => {
      this.underWay = null;
    });
    return this.underWay;
  }

  /** As {@link request}, but ignores errors: the list is requested again soon. */
  refresh(onListed?: () => void): void {
    this.request().then(onListed, (error: unknown) => this.logger.debug(errorText(error)));
  }

  /** As {@link request}, but returns the current limits and items of these sales' lanes. @throws RequestError */
  async requestLoads(saleIds: string[]): Promise<LaneLoad[]> {
    await this.request();
    return (await this.client.request('list-lanes', { saleIds }, { timeoutMs: listTimeoutMs })).lanes;
  }

  private async fetchNow(): Promise<OrderedLane[]> {
    const { lanes } = await this.client.request('list-lane-states', {}, { timeoutMs: listTimeoutMs });
    const listed = new Set<string>();
    for (const ordered of lanes) {
      const lane = this.lanes.obtain(ordered.saleId, ordered.lane);
      lane.applyOrdered(ordered);
      lane.listed = true;
      listed.add(lane.name);
    }
    // Forgets lanes that are missing in the list, because they were archived. An open lane that was never listed stays: it is newer than
    // the list.
    for (const lane of this.lanes.all())
      if (!listed.has(lane.name) && (lane.listed || !lane.open)) this.lanes.remove(lane);
    this.known = true;
    await this.applyStates(lanes);
    return lanes;
  }

  /** Writes the sale's state to lanes that have missed a change, because it arrived before the lane was loaded or while Redis was down. */
  private async applyStates(lanes: readonly OrderedLane[]): Promise<void> {
    for (const ordered of lanes) {
      const lane = this.lanes.get(ordered.saleId, ordered.lane);
      if (!lane?.present || (lane.view?.version ?? 0) >= ordered.version) continue;
      await this.stock.changeState(lane.keys, ordered).catch((error: unknown) => this.logger.debug(errorText(error))); // if Redis is down, the next list applies the change
    }
  }
}
