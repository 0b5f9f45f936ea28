import { Database, Job, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderEnding } from '../../purchase/ending/order-ending.js';
import { hasOrderLineSql } from '../../purchase/order/order-lines-sql.js';
import { OrderStore } from '../../purchase/order/order.store.js';

const ordersMax = 500;
const waitsSql = `o.sale_id = $1 AND o.state = 'PAID' AND o.amount = 0 AND NOT ${hasOrderLineSql('l.out > 0')}`;

/**
 * Ends free orders that were not collected in time. They are paid as soon as they exist, so the sweeper does not see
 * them. No index finds them, so the job reads the orders of a sale only when one of them can be due.
 */
@Injectable()
export class UncollectedOrdersJob {
  /** By sale, on the clock of `performance.now()`. */
  private nextLookMs = new Map<string, number>();

  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly ending: OrderEnding,
  ) {}

  @Job({ name: 'uncollected-orders', everyMs: 2_000, watches: ['sale'] })
  async run(): Promise<void> {
    const sales = await this.database.query<{ saleId: string; windowMs: number }>({
      name: 'uncollected-sales',
      text: `SELECT sale_id AS "saleId", payment_window_ms::float8 AS "windowMs" FROM sale
        WHERE archived_at IS NULL AND collect_by_ms <= extract(epoch FROM clock_timestamp()) * 1000`,
    });
    this.nextLookMs = new Map(sales.map(({ saleId }) => [saleId, this.nextLookMs.get(saleId) ?? 0]));
    for (const { saleId, windowMs } of sales) {
      if (this.nextLookMs.get(saleId)! > performance.now()) continue;
      const dueInMs = await this.database.transaction((tx) => this.endDue(tx, saleId));
      // An order that does not exist yet has a whole payment window.
      this.nextLookMs.set(saleId, performance.now() + Math.min(dueInMs, windowMs));
    }
  }

  /** Returns the time until the next order is due. */
  private async endDue(tx: Transaction, saleId: string): Promise<number> {
    const waiting = await tx.query<{ rid: string; dueInMs: number }>(
      `SELECT o.rid, (extract(epoch FROM o.pay_by - clock_timestamp()) * 1000)::float8 AS "dueInMs" FROM orders o
       WHERE ${waitsSql} ORDER BY o.pay_by LIMIT ${ordersMax + 1}`,
      [saleId],
    );
    const due = waiting.flatMap(({ rid, dueInMs }, index) => (dueInMs <= 0 && index < ordersMax ? [rid] : []));
    await this.orders.lockAll(tx, saleId, due);
    // A buyer may have come meanwhile.
    const still = await tx.query<{ rid: string }>(
      `SELECT o.rid FROM orders o WHERE o.rid = ANY ($2::text[]) AND ${waitsSql}`,
      [saleId, due],
    );
    await this.ending.begin(
      tx,
      saleId,
      still.map(({ rid }) => rid),
      'not-collected',
    );
    return waiting[due.length]?.dueInMs ?? Infinity;
  }
}
