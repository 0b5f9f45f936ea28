import { unitsOfWaves, type Schema } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { idOfItem, type Sale, type SaleItem } from '../sale.js';

/** The units that the merchant has planned: as before any passed between sessions, and with all waves, also if staff have changed the quota since. */
export const plannedUnits = ({ waves, quota, received = 0, passedOn = 0 }: SaleItem): number =>
  waves ? unitsOfWaves(waves) : Math.max(0, quota - received + passedOn);

/** Says what became of the units of a sale. The order service counts them from the arming on. */
@Injectable()
export class SaleUnits {
  constructor(private readonly client: RequestClient) {}

  /**
   * One row for each of `sale.items`. Null for a purged sale.
   * @throws RequestError if the order service does not answer
   */
  async of(sale: Sale): Promise<Schema<'SaleUnits'>['items'] | null> {
    if (sale.purgedAtMs !== undefined) return null;
    const rows = sale.isCopied ? (await this.client.request('count-units', { saleId: sale.id })).items : [];
    const counted = new Map(rows.map((row) => [row.itemId, row]));
    return sale.items.map((item) => {
      const itemId = idOfItem(sale, item);
      const planned = plannedUnits(item);
      return { itemId, planned, sold: 0, held: 0, left: planned, ...counted.get(itemId) };
    });
  }
}
