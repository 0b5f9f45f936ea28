import { Controller } from '@nestjs/common';
import type { Board as BoardMessage, MessageBody } from '@floodgate/contracts';
import { ConsumeBoard, ConsumeInstance, type InstanceDeliveryOf } from '@floodgate/platform';
import { BlockList } from '../entry/block-list.js';
import { OrderNotices } from '../status/order-notices.js';
import { Switches } from '../switches/switches.js';
import { BoardKeeper } from '../board/board-keeper.js';
import { Sales } from '../board/sales.js';

/** Receives board broadcasts and events. They are only hints: this instance requests later what it has missed. */
@Controller()
export class BoardConsumer {
  constructor(
    private readonly sales: Sales,
    private readonly keeper: BoardKeeper,
    private readonly notices: OrderNotices,
    private readonly blockList: BlockList,
    private readonly switches: Switches,
  ) {}

  @ConsumeBoard()
  onBoard(message: BoardMessage): void {
    if (message.lines) {
      this.sales.board.see(message.atMs);
      this.keeper.waitingLines.apply(message.lines);
      return;
    }
    if (!this.sales.board.apply(message)) void this.keeper.closeGap();
  }

  @ConsumeInstance('gateway.events')
  onEvents(deliveries: InstanceDeliveryOf<'gateway.events'>[]): void {
    for (const { name, body } of deliveries) {
      if (name === 'sale.approved') this.sales.catalogue.approved(body);
      else if (name === 'sale.changed') this.onSaleChanged(body);
      else if (name === 'block-list.changed') this.blockList.apply(body.entries);
      else if (name === 'switches.changed') this.switches.apply(body);
      else if (name === 'stock.changed') this.sales.catalogue.stockChanged(body);
      else if (name === 'sale.archived') this.sales.catalogue.archived(body.saleId);
      else this.notices.receive(body);
    }
  }

  private onSaleChanged(change: MessageBody<'sale.changed'>): void {
    if (!this.sales.catalogue.changed(change)) void this.sales.catalogue.refresh();
  }
}
