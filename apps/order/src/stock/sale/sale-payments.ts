import type { Schema } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';

type SalePayment = Schema<'SalePayment'>;

/** Where the buyers of each sale pay. Cached, because every payment asks for it, and it never changes. */
@Injectable()
export class SalePayments {
  private readonly known = new QuickLRU<string, SalePayment>({ maxSize: 1_000 });

  constructor(private readonly database: Database) {}

  /** Null if the sale has not been copied yet. */
  async of(saleId: string): Promise<SalePayment | null> {
    const known = this.known.get(saleId);
    if (known) return known;
    const [sale] = await this.database.query<{ payment: SalePayment }>({
      name: 'sale-payment',
      text: `SELECT CASE WHEN is_paid_in_shop THEN 'shop' WHEN collect_by_ms IS NOT NULL THEN 'at-pickup' ELSE 'online' END AS payment
        FROM sale WHERE sale_id = $1`,
      values: [saleId],
    });
    if (sale) this.known.set(saleId, sale.payment);
    return sale?.payment ?? null;
  }
}
