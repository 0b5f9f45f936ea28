import { personKeyInSale, type View } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import { demandsOf, saleCounter, type ItemLimits } from '../steps/purchase-limits.js';

export type LimitLeft = View.Schema<'LimitLeft'>;

/** Tells buyers what they may still buy. It reads the rows by which an order's transaction enforces the limits. */
@Injectable()
export class LimitsLeftStore {
  constructor(private readonly database: Database) {}

  /** The limits of which this person has used a part. */
  async ofBuyer(sale: SaleCopy, accountId: string): Promise<LimitLeft[]> {
    const rows = await this.database.query<ItemLimits & { itemId: string; quantity: number }>(
      {
        name: 'limits-left',
        text: `SELECT item_id AS "itemId", u.units AS quantity, i.per_account AS "perAccount", i.product_no AS "productNo",
         i.product_limit AS "productLimit"
       FROM account_usage u LEFT JOIN sale_item i USING (sale_id, item_id)
       WHERE sale_id = $1 AND u.account_id = $2 AND u.units > 0 ORDER BY i.item_no`,
      },
      [sale.saleId, personKeyInSale(sale, accountId)],
    );
    const byId = new Map(rows.map((row) => [row.itemId, row]));
    const ofItems = demandsOf({ personRule: sale.personRule, perSale: null, ofItem: (id) => byId.get(id) }, rows);
    const limits: LimitLeft[] = ofItems.map(({ scope, itemId, limit, units }) => ({
      scope,
      itemId,
      left: Math.max(0, limit - units),
    }));
    const inSale = byId.get(saleCounter)?.quantity;
    if (inSale && sale.perAccount !== null) limits.push({ scope: 'sale', left: Math.max(0, sale.perAccount - inSale) });
    return limits;
  }
}
