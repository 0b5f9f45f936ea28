import { Outbox, Publisher, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleStore } from '../sale/sale.store.js';

/** Messages about the arming and rebuilding of sales. */
@Injectable()
export class ArmingMessages {
  constructor(
    private readonly sales: SaleStore,
    private readonly outbox: Outbox,
    private readonly publisher: Publisher,
  ) {}

  /**
   * Loads these lanes into Redis with their current epochs. One message for all, so that after a rebuild all lanes open
   * together.
   */
  async load(
    tx: Transaction,
    reason: 'arm' | 'rebuild',
    lanes: readonly { saleId: string; lane: number }[],
  ): Promise<void> {
    const loads = await this.sales.laneLoads(tx, lanes);
    // An archived sale is not loaded any more.
    if (loads.length > 0) await this.outbox.add(tx, 'load-lanes', [{ reason, lanes: loads }]);
  }

  async armed(tx: Transaction, saleId: string): Promise<void> {
    await this.outbox.add(tx, 'sale.armed', [{ saleId }]);
  }

  /** Published directly: the transaction that would write it to the outbox has just failed. */
  async armFailed(saleId: string, error: string): Promise<void> {
    await this.publisher.publish('sale.arm-failed', { saleId, error });
  }
}
