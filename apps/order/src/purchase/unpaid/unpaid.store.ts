import { personKeyInSale, type PersonRule, type PersonScope, type View } from '@floodgate/contracts';
import { bindPerson, Database, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { countedColumns, countsAsUnpaid, isAbandoned, type CountedOrder } from '../order/abandoned.js';
import { orderColumns, type OrderRow } from '../order/order-row.js';
import { ordersOfPersonSql } from '../order/orders-of-person-sql.js';

export type UnpaidView = View.Schema<'UnpaidReservations'>;

const ruleColumn = '(SELECT person_rule FROM sale WHERE sale_id = o.sale_id) AS "personRule"';
const unpaidSql = `${ordersOfPersonSql(`${orderColumns}, ${countedColumns}, ${ruleColumn}`)} AND (o.paid_at IS NULL OR o.amount = 0)`;
const limitedSales = 'SELECT sale_id AS "saleId", title, unpaid_max AS limit FROM sale WHERE unpaid_max IS NOT NULL';
type LimitedSale = Pick<UnpaidView, 'saleId' | 'title' | 'limit'>;

/**
 * Counts a person's unpaid reservations from the orders: those that are open, and those that the person has abandoned. Redis has the same
 * count, and refuses buyers by it. Postgres never refuses a reservation for it, because that buyer has got a 202.
 */
@Injectable()
export class UnpaidStore {
  constructor(private readonly database: Database) {}

  /** Null if the sale has no limit. */
  async inSale(from: Transaction | Database, saleId: string, accountId: string): Promise<UnpaidView | null> {
    const [sale] = await from.query<LimitedSale>(`${limitedSales} AND sale_id = $1`, [saleId]);
    return sale ? viewOf(sale, await this.ordersOf(from, accountId, saleId)) : null;
  }

  /** The sales that are not over, and in which something counts. */
  async inRunningSales(accountId: string, within?: PersonScope): Promise<UnpaidView[]> {
    const all = await this.ordersOf(this.database, accountId);
    const orders = all.filter(({ saleId }) => !within || within.saleIds.includes(saleId));
    if (orders.length === 0) return [];
    const sales = await this.database.query<LimitedSale>(
      `${limitedSales} AND sale_id = ANY($1) AND state NOT IN ('ENDED', 'WITHDRAWN')
         AND closes_at_ms > extract(epoch FROM clock_timestamp()) * 1000 ORDER BY closes_at_ms, sale_id`,
      [texts(orders.map(({ saleId }) => saleId))],
    );
    return sales.map((sale) => viewOf(sale, orders));
  }

  /** Takes the person's abandoned orders out of the count. Returns those that no other transaction has forgiven. */
  async forgive(tx: Transaction, saleId: string, accountId: string): Promise<CountedOrder[]> {
    const abandoned = (await this.ordersOf(tx, accountId, saleId)).filter(isAbandoned);
    const added = await tx.query<{ rid: string }>(
      'INSERT INTO forgiven_order (sale_id, rid) SELECT $1, unnest($2::text[]) ON CONFLICT DO NOTHING RETURNING rid',
      [saleId, texts(abandoned.map(({ rid }) => rid).sort())],
    );
    return abandoned
      .filter((order) => added.some(({ rid }) => rid === order.rid))
      .map((order) => ({ ...order, isCounted: false }));
  }

  /** The orders that count, of one sale or of all. Each sale's rule says which spellings count together, as in Redis. */
  private async ordersOf(from: Transaction | Database, accountId: string, saleId?: string): Promise<OrderRow[]> {
    const statement =
      saleId === undefined
        ? bindPerson(unpaidSql, { accountId })
        : bindPerson(`${unpaidSql} AND o.sale_id = :saleId`, { accountId, saleId });
    const orders = await from.query<CountedOrder & { personRule: PersonRule }>(...statement);
    return orders
      .filter((order) => personKeyInSale(order, order.accountId) === personKeyInSale(order, accountId))
      .filter(countsAsUnpaid);
  }
}

function viewOf(sale: LimitedSale, orders: readonly OrderRow[]): UnpaidView {
  const counted = orders.filter(({ saleId }) => saleId === sale.saleId);
  const abandoned = counted.filter(isAbandoned).length;
  return { ...sale, open: counted.length - abandoned, abandoned, left: Math.max(0, sale.limit - counted.length) };
}
