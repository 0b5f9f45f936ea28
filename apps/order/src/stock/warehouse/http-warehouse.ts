import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { WarehouseBlockStore } from './warehouse-block.store.js';
import { Warehouse } from './warehouse.js';

/**
 * Gets the real units from an outside system. They are requested in blocks when a sale is approved, at least ten
 * minutes before it opens. Orders take units from the blocks, so no transaction waits for the outside system.
 */
@Injectable()
export class HttpWarehouse extends Warehouse {
  readonly delivers = true;

  constructor(private readonly blocks: WarehouseBlockStore) {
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
    return [...(await this.blocks.requested(tx, merchantId, skuIds)).keys()];
  }
}
