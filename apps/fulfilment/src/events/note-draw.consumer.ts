import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleUpdateStore } from './sale-update.store.js';

/** Tells merchants' systems that a raffle is drawn. */
@Controller()
export class NoteDrawConsumer {
  constructor(private readonly sales: SaleUpdateStore) {}

  @Consume('fulfilment.note-draw')
  async note(messages: DeliveryOf<'fulfilment.note-draw'>[]): Promise<void> {
    for (const { body } of messages) await this.sales.publishDraw(body.saleId);
  }
}
