import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';

/** Which sales are paid when the goods are collected. Cached, because every payment asks for it, and it never changes. */
@Injectable()
export class PickupSales {
  private readonly known = new QuickLRU<string, boolean>({ maxSize: 1_000 });

  constructor(private readonly database: Database) {}

  async has(saleId: string): Promise<boolean> {
    const known = this.known.get(saleId);
    if (known !== undefined) return known;
    const [sale] = await this.database.query<{ isPickup: boolean }>({
      name: 'pickup-sale',
      text: 'SELECT collect_by_ms IS NOT NULL AS "isPickup" FROM sale WHERE sale_id = $1',
      values: [saleId],
    });
    // The sale may not have been copied yet.
    if (sale) this.known.set(saleId, sale.isPickup);
    return sale?.isPickup ?? false;
  }
}
