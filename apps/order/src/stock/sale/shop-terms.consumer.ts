import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OfferVersionStore } from '../offer/offer-version.store.js';

/** Stores the terms of each shop. */
@Controller()
export class ShopTermsConsumer {
  constructor(private readonly versions: OfferVersionStore) {}

  @Consume('order.note-terms')
  async note([message]: DeliveryOf<'order.note-terms'>[]): Promise<void> {
    await this.versions.noteTerms(message!.body);
  }
}
