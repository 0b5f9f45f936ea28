import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** Sales are copied once and their items never change, so a cached result stays valid. The limit only bounds memory. */
const salesKeptMax = 1_000;

/** Which items are vouchers, so that their orders need codes. Cached, because every payment asks for it. */
@Injectable()
export class VoucherItems {
  private readonly known = new Map<string, ReadonlySet<string>>();

  constructor(private readonly database: Database) {}

  async ofSale(saleId: string, from: Transaction | Database = this.database): Promise<ReadonlySet<string>> {
    const known = this.known.get(saleId);
    if (known) return known;
    const rows = await from.query<{ itemId: string; kind: string }>({
      name: 'voucher-items',
      text: 'SELECT item_id AS "itemId", kind FROM sale_item WHERE sale_id = $1',
      values: [saleId],
    });
    const vouchers = new Set(rows.filter(({ kind }) => kind === 'voucher').map(({ itemId }) => itemId));
    // No items: the sale has not been copied yet.
    if (rows.length === 0) return vouchers;
    if (this.known.size >= salesKeptMax) this.known.clear();
    this.known.set(saleId, vouchers);
    return vouchers;
  }
}
