import { Injectable } from '@nestjs/common';
import { Fence } from '../fence/fence.js';
import { RecordStore } from '../stock/record.store.js';
import type { ItemStock } from '../waiting-line/claims/claims.js';

/** Reads the present stock of some items in all lanes of a sale. */
@Injectable()
export class SaleStock {
  constructor(
    private readonly fence: Fence,
    private readonly records: RecordStore,
  ) {}

  /** @returns null if a lane does not sell now, so that its stock is unknown. @throws InfrastructureError */
  async read(saleId: string, itemIds: readonly string[]): Promise<Map<string, ItemStock> | null> {
    const lanes = await this.fence.findLanes(saleId);
    if (lanes.length !== lanes[0]?.view?.lanes || !lanes.every(({ open }) => open)) return null;
    const ofLanes = await Promise.all(lanes.map(({ keys }) => this.records.itemsWithLimits(keys, itemIds)));
    return new Map(
      itemIds.map((itemId, at) => {
        const stock: ItemStock = { available: 0, moving: 0, mayReturn: false, limit: ofLanes[0]![at]!.limit };
        for (const { available, unsettled, moving } of ofLanes.map((items) => items[at]!)) {
          stock.available += Math.max(0, available);
          stock.moving += moving;
          stock.mayReturn ||= unsettled > moving;
        }
        return [itemId, stock];
      }),
    );
  }
}
