import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleStore } from '../sale.store.js';

/** Records that a sale can no longer sell. */
@Controller()
export class SellingEndConsumer {
  constructor(private readonly sales: SaleStore) {}

  @Consume('promotion.note-selling-end')
  async note(deliveries: DeliveryOf<'promotion.note-selling-end'>[]): Promise<void> {
    for (const { body } of deliveries) await this.sales.noteSellingEnd(body.saleId, body.atMs);
  }
}
