import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Consume, Database, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { CodePoolStore } from '../codes/pool/code-pool.store.js';
import { ChangeStock } from './change-stock.js';
import { StockRecorder } from './stock-recorder.js';
import { isTransfer, TransferRecorder } from './transfer-recorder.js';

/** Changes the stock of a sale: on request of an operator or its merchant, or after Redis has held the units. */
@Controller()
export class StockChangeController {
  constructor(
    private readonly changeStock: ChangeStock,
    private readonly recorder: StockRecorder,
    private readonly transfers: TransferRecorder,
    private readonly codes: CodePoolStore,
    private readonly database: Database,
  ) {}

  /** For a voucher, also says how many codes are missing now. */
  @Answers('change-stock')
  async change(request: RequestOf<'change-stock'>): Promise<ResponseOf<'change-stock'>> {
    const changed = await this.changeStock.change(request);
    if (!changed.ok || changed.value.change.kind !== 'voucher') return changed;
    const { total, burned } = await this.codes.view(request.saleId, request.itemId);
    const codesMissing = Math.max(0, changed.value.change.quota - (total - burned));
    return accept({ ...changed.value, change: { ...changed.value.change, codesMissing } });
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
