import { personKeyInSale, type ItemQuantity } from '@floodgate/contracts';
import { numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { demandsOf, productCounter, type Demand, type Limits } from './purchase-limits.js';

export interface AccountItems {
  accountId: string;
  items: readonly ItemQuantity[];
}

/**
 * Counts the units that each person (by `personKeyInSale`) has reserved or paid, for items and sales with a limit per account. Postgres can
 * therefore enforce the limits even when Redis has lost its data. The lane's lock also protects these rows, because a
 * person has only one lane in a sale.
 */
@Injectable()
export class AccountUsageStore {
  /** Returns a function that looks up how many units an account has under the counter of a {@link Demand}. */
  async read(
    tx: Pick<Transaction, 'query'>,
    saleId: string,
    limits: Limits,
    attempts: readonly AccountItems[],
  ): Promise<(accountId: string, counter: string) => number> {
    const counted = attempts
      .filter((attempt) => countedUnits(limits, attempt).length > 0)
      .map((attempt) => personKeyInSale(limits, attempt.accountId));
    if (counted.length === 0) return () => 0;
    const rows = await tx.query<{ accountId: string; itemId: string; units: number; productNo: number | null }>({
      name: 'usage-read',
      // LATERAL with OFFSET 0 looks up each account by its key; a plain join makes Postgres read all accounts of a new
      // sale.
      text: `SELECT u.account_id AS "accountId", u.item_id AS "itemId", u.units,
          (SELECT product_no FROM sale_item WHERE sale_id = u.sale_id AND item_id = u.item_id) AS "productNo"
        FROM unnest($2::text[]) AS wanted (account_id)
        JOIN LATERAL (SELECT * FROM account_usage WHERE sale_id = $1 AND account_id = wanted.account_id OFFSET 0) AS u ON true`,
      values: [saleId, texts([...new Set(counted)])],
    });
    const used = new Map(rows.map((row) => [`${row.accountId}/${row.itemId}`, row.units]));
    for (const { accountId, productNo, units } of rows) {
      if (productNo === null) continue;
      const key = `${accountId}/${productCounter(productNo)}`;
      used.set(key, (used.get(key) ?? 0) + units);
    }
    return (accountId, counter) => used.get(`${personKeyInSale(limits, accountId)}/${counter}`) ?? 0;
  }

  /** Adds the units of these attempts to the units of their accounts (`sign` 1), or subtracts them (-1). */
  async move(
    tx: Transaction,
    saleId: string,
    limits: Limits,
    attempts: readonly AccountItems[],
    sign: 1 | -1,
  ): Promise<void> {
    const sums = new Map<string, { accountId: string; itemId: string; units: number }>();
    for (const attempt of attempts) {
      const accountId = personKeyInSale(limits, attempt.accountId);
      for (const { counter: itemId, units } of countedUnits(limits, attempt)) {
        const key = `${accountId}/${itemId}`;
        const sum = sums.get(key) ?? { accountId, itemId, units: 0 };
        sums.set(key, { ...sum, units: sum.units + units });
      }
    }
    if (sums.size === 0) return;
    const rows = [...sums.values()];
    await tx.query({
      name: sign > 0 ? 'usage-add' : 'usage-subtract',
      text:
        sign > 0
          ? `INSERT INTO account_usage AS u (sale_id, account_id, item_id, units) SELECT $1, n.*
            FROM unnest($2::text[], $3::text[], $4::int[]) AS n (account_id, item_id, units)
           ON CONFLICT (sale_id, account_id, item_id) DO UPDATE SET units = u.units + excluded.units`
          : // The sale's id comes from the subquery: with a constant, Postgres reads all accounts of a new sale.
            `UPDATE account_usage u SET units = u.units - n.units
           FROM (SELECT $1::text AS sale_id, *
             FROM unnest($2::text[], $3::text[], $4::int[]) AS m (account_id, item_id, units) OFFSET 0) AS n
           WHERE u.sale_id = n.sale_id AND u.account_id = n.account_id AND u.item_id = n.item_id`,
      values: [
        saleId,
        texts(rows.map((row) => row.accountId)),
        texts(rows.map((row) => row.itemId)),
        numbers(rows.map((row) => row.units)),
      ],
    });
  }
}

/** A product has no row: its units are the sum of the rows of its variants. */
const countedUnits = (limits: Limits, attempt: AccountItems): Demand[] =>
  demandsOf(limits, attempt.items).filter(({ scope }) => scope !== 'product');
