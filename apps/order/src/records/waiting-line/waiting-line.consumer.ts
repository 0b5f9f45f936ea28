import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers, Consume, Database, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { WaitingLineStore } from './waiting-line.store.js';

/** Records the waiting lines, so that everybody can verify the draw after the sale has left Redis. */
@Controller()
export class WaitingLineConsumer {
  constructor(
    private readonly database: Database,
    private readonly waitingLines: WaitingLineStore,
  ) {}

  @Answers('explain-line')
  async explain({ saleId, accountId }: RequestOf<'explain-line'>): Promise<ResponseOf<'explain-line'>> {
    return { place: await this.waitingLines.explain(this.database, saleId, accountId) };
  }

  @Consume('order.record-line')
  async record([message]: DeliveryOf<'order.record-line'>[]): Promise<void> {
    await this.database.transaction((tx) => this.waitingLines.record(tx, message!.body));
  }
}
