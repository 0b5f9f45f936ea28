import { unitsOfWaves, type ResponseOf, type Schema } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { idOfItem, type Sale, type SaleItem } from '../sale.js';
import { allHolders, freeUnits, type UnitsBySku } from './shared-stock.js';
import { StockHoldersStore } from './stock-holders.store.js';

/** The units that the merchant has planned: as before any passed between sessions, and with all waves, also if staff have changed the quota since. */
export const plannedUnits = ({ waves, quota, received = 0, passedOn = 0 }: SaleItem): number =>
  waves ? unitsOfWaves(waves) : Math.max(0, quota - received + passedOn);

/**
 * What a sale has left. Nothing is known to be left of a purged one.
 * @param counted by the order service, which knows a sale only from its arming on
 */
export function leftBySku(sale: Sale, counted: readonly { itemId: string; left: number }[]): UnitsBySku {
  if (sale.purgedAtMs !== undefined) return new Map();
  const byId = new Map(counted.map(({ itemId, left }) => [itemId, left]));
  return new Map(sale.items.map((item) => [item.skuId, byId.get(idOfItem(sale, item)) ?? plannedUnits(item)]));
}

/** Says what became of the units of a sale. The order service counts them from the arming on. */
@Injectable()
export class SaleUnits {
  constructor(
    private readonly client: RequestClient,
    private readonly holders: StockHoldersStore,
  ) {}

  /**
   * One row for each of `sale.items`. Units that another sale of the same stock has sold or holds are not `left`. Null for a purged sale.
   * @throws RequestError if the order service does not answer
   */
  async of(sale: Sale): Promise<Schema<'SaleUnits'>['items'] | null> {
    if (sale.purgedAtMs !== undefined) return null;
    const rows = await this.count(sale);
    const own = leftBySku(sale, rows);
    const shared = await this.leftOfStock(sale, own);
    const counted = new Map(rows.map((row) => [row.itemId, row]));
    return sale.items.map((item) => {
      const itemId = idOfItem(sale, item);
      const left = Math.min(own.get(item.skuId)!, shared.get(item.skuId) ?? Infinity);
      return { itemId, planned: plannedUnits(item), sold: 0, held: 0, ...counted.get(itemId), left };
    });
  }

  /** What would be free if all sales of this sale's stock ended now. */
  private async leftOfStock(sale: Sale, own: UnitsBySku): Promise<UnitsBySku> {
    const holders = await this.holders.find(sale.stockOf ?? sale.id);
    if (holders.takers.length === 0) return own;
    const returned = await Promise.all(
      allHolders(holders).map(
        async (holder) =>
          [holder.id, holder.id === sale.id ? own : leftBySku(holder, await this.count(holder))] as const,
      ),
    );
    return freeUnits(holders, new Map(returned), new Map());
  }

  private async count({ id, isCopied }: Sale): Promise<ResponseOf<'count-units'>['items']> {
    return isCopied ? (await this.client.request('count-units', { saleId: id })).items : [];
  }
}
