import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { StockBroadcaster } from '../stock-updates/stock-broadcaster.js';
import { Fence } from '../fence/fence.js';
import { StockStore } from '../stock/stock.store.js';

const lastingStates = new Set<string>(['ARMED', 'PAUSED', 'ENDED', 'WITHDRAWN']);

/** Writes the new state and times to Redis when a sale is paused, resumed, closed, withdrawn or moved, and tells the gateways at once. */
@Controller()
export class ChangeSaleConsumer {
  constructor(
    private readonly stock: StockStore,
    private readonly fence: Fence,
    private readonly broadcaster: StockBroadcaster,
  ) {}

  /**
   * If the sale has no lanes yet, nothing is written, because each load ends by reading the newest state. If Redis is down, the consumer
   * pauses.
   */
  @Consume('seckill.change-sale')
  async change(deliveries: DeliveryOf<'seckill.change-sale'>[]): Promise<void> {
    for (const { body } of deliveries) {
      // An approved sale may be loaded already, as armed, while promotion does not know it yet.
      const state = body.state === 'APPROVED' && body.closesAtMs !== undefined ? 'ARMED' : body.state;
      if (!lastingStates.has(state)) continue;
      for (const lane of await this.fence.findLanes(body.saleId)) {
        if ((await this.stock.changeState(lane.keys, { ...body, state })) === 'changed') this.broadcaster.touch(lane);
      }
    }
  }
}
