import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OfferVersionStore } from './offer-version.store.js';

/**
 * Stores new versions of words and sellers. It needs no lock and no copy of the sale: orders name their offer by a time, so an order that
 * was made before its version arrived gets it, too.
 */
@Controller()
export class NoteOfferConsumer {
  constructor(private readonly versions: OfferVersionStore) {}

  @Consume('order.note-offer')
  async note([message]: DeliveryOf<'order.note-offer'>[]): Promise<void> {
    if (message!.name === 'sale.reworded') await this.versions.noteWording(message!.body);
    else await this.versions.noteSeller(message!.body);
  }
}
