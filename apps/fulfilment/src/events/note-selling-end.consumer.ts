import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleUpdateStore } from './sale-update.store.js';

/** Tells merchants' systems that a sale can no longer sell. */
@Controller()
export class NoteSellingEndConsumer {
  constructor(private readonly sales: SaleUpdateStore) {}

  @Consume('fulfilment.note-selling-end')
  async note(messages: DeliveryOf<'fulfilment.note-selling-end'>[]): Promise<void> {
    for (const { body } of messages) await this.sales.noteSellingEnd(body);
  }
}
