import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';

/** Sales are copied once and their items never change, so a cached result stays valid. The limit only bounds memory. */
const salesKeptMax = 1_000;

interface Items {
  vouchers: ReadonlySet<string>;
  taxed: ReadonlySet<string>;
}

/** Which items are vouchers, so that their orders need codes, and which have a tax rate. Cached, because every payment asks for it. */
@Injectable()
export class VoucherItems {
  private readonly known = new QuickLRU<string, Items>({ maxSize: salesKeptMax });

  constructor(private readonly database: Database) {}

  async ofSale(saleId: string, from: Transaction | Database = this.database): Promise<ReadonlySet<string>> {
    return (this.known.get(saleId) ?? (await this.read(saleId, from))).vouchers;
  }

  async withTaxRate(saleId: string, from: Transaction): Promise<ReadonlySet<string>> {
    return (this.known.get(saleId) ?? (await this.read(saleId, from))).taxed;
  }

  private async read(saleId: string, from: Transaction | Database): Promise<Items> {
    const rows = await from.query<{ itemId: string; kind: string; isTaxed: boolean }>({
      name: 'voucher-items',
      text: 'SELECT item_id AS "itemId", kind, tax_rate IS NOT NULL AS "isTaxed" FROM sale_item WHERE sale_id = $1',
      values: [saleId],
    });
    const items = {
      vouchers: new Set(rows.filter(({ kind }) => kind === 'voucher').map(({ itemId }) => itemId)),
      taxed: new Set(rows.filter(({ isTaxed }) => isTaxed).map(({ itemId }) => itemId)),
    };
    // No items: the sale has not been copied yet.
    if (rows.length === 0) return items;
    this.known.set(saleId, items);
    return items;
  }
}
