import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SalePurgeStore } from './sale-purge.store.js';

/** Deletes the digests, reminders and raffle mails of a purged sale. */
@Controller()
export class ForgetSaleConsumer {
  constructor(private readonly purges: SalePurgeStore) {}

  @Consume('notification.forget-sale')
  async forget(messages: DeliveryOf<'notification.forget-sale'>[]): Promise<void> {
    await this.purges.purge(messages.map(({ body }) => body.saleId));
  }
}
