import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { WarehouseBlockStore, type OwnedSku } from './warehouse-block.store.js';
import { Warehouse } from './warehouse.js';

/**
 * Gets the real units from an outside system. They are requested in blocks when a sale is approved, at least ten
 * minutes before it opens. Orders take units from the blocks, so no transaction waits for the outside system.
 */
@Injectable()
export class HttpWarehouse extends Warehouse {
  readonly delivers = true;
  /** SKUs that orders have waited for since `ready` last returned true. */
  private readonly awaited = new Map<string, OwnedSku>();

  constructor(
    private readonly database: Database,
    private readonly blocks: WarehouseBlockStore,
  ) {
    super();
  }

  /** Requests missing units, less those requested already, and gives back units that no sale needs. */
  async balance(tx: Transaction, merchantId: string, stock: readonly { skuId: string; free: number }[]): Promise<void> {
    const uneven = stock.filter(({ free }) => free !== 0);
    if (uneven.length === 0) return;
    const skuIds = uneven.map(({ skuId }) => skuId);
    const requested = await this.blocks.requested(tx, merchantId, skuIds);
    for (const { skuId, free } of uneven) {
      const underWay = requested.get(skuId) ?? 0;
      if (free + underWay < 0) await this.blocks.add(tx, { merchantId, skuId }, 'take', -free - underWay);
      else if (free > 0 && underWay === 0) await this.blocks.giveBack(tx, { merchantId, skuId }, free);
    }
  }

  async undecided(tx: Transaction, merchantId: string, skuIds: readonly string[]): Promise<string[]> {
    const waiting = [...(await this.blocks.requested(tx, merchantId, skuIds)).keys()];
    for (const skuId of waiting) this.awaited.set(`${merchantId}\n${skuId}`, { merchantId, skuId });
    return waiting;
  }

  async ready(): Promise<boolean> {
    for (const [key, { merchantId, skuId }] of this.awaited) {
      if ((await this.blocks.requested(this.database, merchantId, [skuId])).size > 0) return false;
      this.awaited.delete(key);
    }
    return true;
  }
}
