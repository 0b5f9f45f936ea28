import { Consume, Database, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { DrawRecordStore } from '../draw/draw-record.store.js';

/** Stores the draws that an earlier release's seckill service reports, so that they can be verified after the sale has left Redis. */
@Controller()
export class RecordLineConsumer {
  constructor(
    private readonly database: Database,
    private readonly draws: DrawRecordStore,
  ) {}

  @Consume('order.record-line')
  async record([message]: DeliveryOf<'order.record-line'>[]): Promise<void> {
    await this.database.transaction((tx) => this.draws.record(tx, message!.body));
  }
}
