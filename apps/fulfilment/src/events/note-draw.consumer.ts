import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleNewsStore } from './sale-news.store.js';

/** Tells merchants' systems that a raffle is drawn. */
@Controller()
export class NoteDrawConsumer {
  constructor(private readonly sales: SaleNewsStore) {}

  @Consume('fulfilment.note-draw')
  async note(messages: DeliveryOf<'fulfilment.note-draw'>[]): Promise<void> {
    for (const { body } of messages) await this.sales.tellDraw(body.saleId);
  }
}
