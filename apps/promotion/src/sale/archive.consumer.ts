import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { ArchiveStore } from './archive.store.js';

/** Records which sales are archived, for the list that gateways read, and which are purged. An archived rehearsal is deleted. */
@Controller()
export class ArchiveConsumer {
  constructor(private readonly archive: ArchiveStore) {}

  @Consume('promotion.note-archived')
  async note(deliveries: DeliveryOf<'promotion.note-archived'>[]): Promise<void> {
    await this.archive.markArchived(deliveries.map(({ body }) => body.saleId));
  }

  @Consume('promotion.forget-sale')
  async forget(deliveries: DeliveryOf<'promotion.forget-sale'>[]): Promise<void> {
    for (const { body } of deliveries) await this.archive.purge(body.saleId, body.atMs);
  }
}
