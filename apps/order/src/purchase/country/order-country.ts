import type { Database, Transaction } from '@floodgate/platform';

/*
 * The country from which the tax of an order follows. Only orders of sales with `countryTaxRates` have one. It has a table of its own,
 * because a buyer can give the address while the order is still queued. It outlives the address, which is deleted after the delivery.
 */

export async function setCountry(
  database: Database,
  saleId: string,
  rid: string,
  country: string | null,
): Promise<void> {
  await (country === null
    ? database.query('DELETE FROM order_country WHERE sale_id = $1 AND rid = $2', [saleId, rid])
    : database.query(
        'INSERT INTO order_country (sale_id, rid, country) VALUES ($1, $2, $3) ON CONFLICT (sale_id, rid) DO UPDATE SET country = $3',
        [saleId, rid, country],
      ));
}

/** An order that replaces another one gets its recipient, and so its country, unless it has its own. */
export async function inheritCountry(tx: Transaction, saleId: string, rid: string, newRid: string): Promise<void> {
  await tx.query(
    `INSERT INTO order_country (sale_id, rid, country) SELECT sale_id, $3, country FROM order_country WHERE sale_id = $1 AND rid = $2
     ON CONFLICT DO NOTHING`,
    [saleId, rid, newRid],
  );
}
