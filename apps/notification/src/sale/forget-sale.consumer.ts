import { Consume, Database, deleteRows, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';

/** Deletes the digests, reminders and raffle mails of a purged sale. */
@Controller()
export class ForgetSaleConsumer {
  constructor(private readonly database: Database) {}

  @Consume('notification.forget-sale')
  async forget(messages: DeliveryOf<'notification.forget-sale'>[]): Promise<void> {
    const saleIds = messages.map(({ body }) => body.saleId);
    await deleteRows(this.database, 'reminder', 'sale_id = ANY($1)', [saleIds]);
    await deleteRows(this.database, 'raffle_mail', 'sale_id = ANY($1)', [saleIds]);
    await this.database.query('DELETE FROM digest WHERE sale_id = ANY($1)', [saleIds]);
    await this.database.query('DELETE FROM digest_sale WHERE sale_id = ANY($1)', [saleIds]);
  }
}
