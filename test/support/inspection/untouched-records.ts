import { Client } from 'pg';

/** `$1`: sales to leave out, `$2`: their SKUs. Webhooks of providers are left out too, because invalid ones are stored as well. */
const records = `
  SELECT 'order' AS of, sale_id || rid AS id, state || version AS is FROM orders.orders WHERE sale_id <> ALL ($1)
  UNION ALL SELECT 'stock', sale_id || item_id, concat_ws('/', allotment, held, sold, burned) FROM orders.lane_item
  WHERE sale_id <> ALL ($1)
  UNION ALL SELECT 'ledger', operation_id || item_id, entry FROM orders.ledger WHERE sale_id <> ALL ($1)
  UNION ALL SELECT 'payment', payment_id, state FROM orders.payment WHERE sale_id <> ALL ($1)
  UNION ALL SELECT 'refund', payment_id, amount::text FROM orders.refund WHERE sale_id <> ALL ($1)
  UNION ALL SELECT 'inventory', sku_id, concat_ws('/', units, gone_before) FROM orders.stock_count WHERE sku_id <> ALL ($2)
  UNION ALL SELECT 'sale', id, state || version FROM promotion.sale WHERE id <> ALL ($1)
  ORDER BY 1, 2, 3`;

/** Reads the records that bad input must not change: sales, orders, units and payments. */
export class UntouchedRecords {
  private constructor(
    private readonly database: Client,
    private readonly leftOut: readonly [saleIds: string[], skuIds: string[]],
  ) {}

  /** Leaves out all existing sales, because sales of earlier test files may still change. */
  static async watch(databaseUrl: string): Promise<UntouchedRecords> {
    const database = new Client({ connectionString: databaseUrl });
    await database.connect();
    const idsOf = async (query: string): Promise<string[]> =>
      (await database.query<{ id: string }>(query)).rows.map(({ id }) => id);
    return new UntouchedRecords(database, [
      await idsOf('SELECT id FROM promotion.sale'),
      await idsOf('SELECT sku_id AS id FROM orders.stock_count UNION SELECT sku_id FROM orders.sale_item'),
    ]);
  }

  async read(): Promise<string> {
    return JSON.stringify((await this.database.query(records, [...this.leftOut])).rows);
  }

  async stop(): Promise<void> {
    await this.database.end();
  }
}
