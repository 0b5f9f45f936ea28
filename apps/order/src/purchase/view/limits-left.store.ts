import { personKeyInSale, type View } from '@floodgate/contracts';
import { Batcher, Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';
import { hiddenLengthSql } from '../../common/hidden-length-sql.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import { demandsOf, saleCounter, type ItemLimits } from '../steps/purchase-limits.js';

export type LimitLeft = View.Schema<'LimitLeft'>;

interface Person {
  saleId: string;
  personKey: string;
}
type Usage = ItemLimits & { itemId: string; quantity: number };

/** Tells buyers what they may still buy. It reads the rows by which an order's transaction enforces the limits. */
@Injectable()
export class LimitsLeftStore {
  private readonly usage = new Batcher((people: Person[]) => this.readUsage(people), {
    sizeMax: 128,
    batchesInFlightMax: 4,
    gathers: true,
  });

  constructor(private readonly database: Database) {}

  /** The limits of which this person has used a part. */
  async ofBuyer(sale: SaleCopy, accountId: string): Promise<LimitLeft[]> {
    const rows = await this.usage.request({ saleId: sale.saleId, personKey: personKeyInSale(sale, accountId) });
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

  private async readUsage(people: readonly Person[]): Promise<Usage[][]> {
    const rows = await this.database.query<Usage & { nth: number }>({
      name: 'limits-left',
      text: `SELECT w.nth, u.item_id AS "itemId", u.units AS quantity, i.per_account AS "perAccount",
          i.product_no AS "productNo", i.product_limit AS "productLimit"
        FROM unnest(${hiddenLengthSql('$1::text[]')}, $2::text[]) WITH ORDINALITY AS w (sale_id, person_key, nth)
        JOIN LATERAL (SELECT item_id, units FROM account_usage
          WHERE sale_id = w.sale_id AND account_id = w.person_key AND units > 0 OFFSET 0) AS u ON true
        LEFT JOIN LATERAL (SELECT * FROM sale_item WHERE sale_id = w.sale_id AND item_id = u.item_id OFFSET 0) AS i ON true
        ORDER BY i.item_no`,
      values: columnsOf(people, 'saleId', 'personKey'),
    });
    const byPerson = Map.groupBy(rows, ({ nth }) => nth - 1);
    return people.map((_, index) => byPerson.get(index) ?? []);
  }
}
