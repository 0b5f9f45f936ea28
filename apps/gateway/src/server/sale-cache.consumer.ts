import { Controller } from '@nestjs/common';
import type { StockUpdate, MessageBody } from '@floodgate/contracts';
import { BlockList, ConsumeStockUpdates, ConsumeInstance, type InstanceDeliveryOf } from '@floodgate/platform';
import { ExcludedBuyers } from '../admission/excluded-buyers.js';
import { OrderEvents } from '../status/order-events.js';
import { Switches } from '../switches/switches.js';
import { SaleCacheRefresher } from '../sale-cache/sale-cache-refresher.js';
import { Sales } from '../sale-cache/sales.js';

/** Receives stock updates and events. They are only hints: this instance requests later what it has missed. */
@Controller()
export class SaleCacheConsumer {
  constructor(
    private readonly sales: Sales,
    private readonly refresher: SaleCacheRefresher,
    private readonly events: OrderEvents,
    private readonly blockList: BlockList,
    private readonly excluded: ExcludedBuyers,
    private readonly switches: Switches,
  ) {}

  @ConsumeStockUpdates()
  onStockUpdate(message: StockUpdate): void {
    if (message.lines) {
      // These messages carry Postgres's time, so they must not set the platform's clock.
      this.refresher.followQueues(message);
      return;
    }
    if (!this.sales.saleCache.apply(message)) void this.refresher.closeGap();
  }

  @ConsumeInstance('gateway.events')
  onEvents(deliveries: InstanceDeliveryOf<'gateway.events'>[]): void {
    for (const { name, body } of deliveries) {
      if (name === 'sale.approved') this.sales.catalogue.approved(body);
      else if (name === 'sale.changed') this.onSaleChanged(body);
      else if (name === 'block-list.changed') this.blockList.apply(body.entries);
      else if (name === 'exclusions.changed') void this.excluded.catchUp();
      else if (name === 'switches.changed') this.switches.apply(body);
      else if (name === 'stock.changed') this.sales.catalogue.stockChanged(body);
      else if (name === 'sale.archived') this.sales.catalogue.archived(body.saleId);
      else this.events.receive(body);
    }
  }

  private onSaleChanged(change: MessageBody<'sale.changed'>): void {
    if (!this.sales.catalogue.changed(change)) void this.sales.catalogue.refresh();
  }
}
