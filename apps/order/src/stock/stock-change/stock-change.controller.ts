import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Consume, Database, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { ChangeStock } from './change-stock.js';
import { countUnfillable } from './removed-units-sql.js';
import { StockRecorder } from './stock-recorder.js';
import { isTransfer, TransferRecorder } from './transfer-recorder.js';

/** Changes the stock of a sale: on request of an operator or its merchant, or after Redis has held the units. */
@Controller()
export class StockChangeController {
  constructor(
    private readonly changeStock: ChangeStock,
    private readonly recorder: StockRecorder,
    private readonly transfers: TransferRecorder,
    private readonly database: Database,
  ) {}

  /** Also says how many queue entries can no longer be filled. */
  @Answers('change-stock')
  async change(request: RequestOf<'change-stock'>): Promise<ResponseOf<'change-stock'>> {
    const changed = await this.changeStock.change(request);
    if (!changed.ok) return changed;
    const { saleId, itemId, delta } = request;
    const unfillableEntries = delta < 0 ? await countUnfillable(this.database, saleId, itemId) : 0;
    const change = { ...changed.value.change, ...(unfillableEntries > 0 && { unfillableEntries }) };
    return accept({ ...changed.value, change });
  }

  /**
   * Records units that Redis holds for an operator or for another lane. The request of an operator usually records its
   * units itself; this finishes the work when that process has died.
   */
  @Consume('order.book-take-back')
  async record([message]: DeliveryOf<'order.book-take-back'>[]): Promise<void> {
    const { saleId, lane, takeBacks } = message!.body;
    for (const takeBack of takeBacks) {
      await this.database.transaction(async (tx) => {
        if (isTransfer(takeBack)) await this.transfers.record(tx, saleId, lane, takeBack);
        else await this.recorder.takeBack(tx, saleId, lane, takeBack);
      });
    }
  }
}
