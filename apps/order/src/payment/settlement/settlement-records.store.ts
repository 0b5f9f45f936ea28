import type { MovedMoney, Span } from '@floodgate/payment-providers';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { capturedInStatementSql, moneySql, returnedInStatementSql } from '../../purchase/money/payment-money.js';
import { isRefundedByItemSql } from '../../purchase/order/order-lines-sql.js';
import { soldStatesSql, type OrderState } from '../../purchase/order/order-transitions.js';
import type { OurPayment } from './settlement-differences.js';

/** A payment in our rows and in the provider's records; null where one side has none. */
export interface Pair {
  ours: OurPayment | null;
  theirs: MovedMoney | null;
}

/** A paid order without a payment. */
export interface OrderWithoutMoney {
  saleId: string;
  orderId: string;
  state: OrderState;
  amount: number;
  currency: string;
}

type OurRow = { [K in keyof OurPayment]: OurPayment[K] | null };
interface StagedRow extends OurRow {
  theirId: string;
  theirOrder: string;
  theirCurrency: string;
  captured: number;
  refunded: number;
}

/** `orderId` is the order id that the provider has. Late money may pay a different order. */
const ourColumns = `p.payment_id AS "paymentId", coalesce(p.opened_for, p.rid) AS "orderId", ${capturedInStatementSql}::float8 AS amount, p.currency, p.state, p.pays, o.state AS "orderState",
  CASE WHEN m.parts > 0 THEN ${isRefundedByItemSql} ELSE false END AS "isRefundedByItem",
  ${returnedInStatementSql} AS made, m.waiting AS owed, m."byStaff" AS outside, m.reinstated`;
const ourJoins = `JOIN orders o USING (sale_id, rid) JOIN ${moneySql}`;
const pageSize = 500;

/** Reads our payments together with the staged records of the provider, page by page, so that memory use stays constant. */
@Injectable()
export class SettlementRecordsStore {
  constructor(private readonly database: Database) {}

  /**
   * Every staged payment of the provider, with our payment of the same id and provider. Leaves out the money of purged sales,
   * which was settled before, unless it came later and was not refunded. Leaves out refunded test payments, too.
   */
  async *staged(id: string, provider: string): AsyncIterable<Pair[]> {
    for (let after = ''; ;) {
      const rows = await this.database.query<StagedRow>({
        name: 'settlement-staged',
        text: `SELECT e.payment_id AS "theirId", e.order_id AS "theirOrder", e.currency AS "theirCurrency",
            e.captured::float8 AS captured, e.refunded::float8 AS refunded, ours.*
          FROM settlement_entry e
          LEFT JOIN LATERAL (SELECT ${ourColumns} FROM payment p ${ourJoins} WHERE p.payment_id = e.payment_id
            AND p.provider = $2) AS ours ON true
          WHERE e.settlement_id = $1 AND e.payment_id > $3
            AND NOT EXISTS (SELECT FROM sale_purge g WHERE g.sale_id = split_part(e.order_id, '.', 1)
              AND (e.refunded >= e.captured OR NOT EXISTS (SELECT FROM purged_payment u WHERE u.payment_id = e.payment_id)))
            AND NOT EXISTS (SELECT FROM test_payment t WHERE t.payment_id = e.payment_id AND t.refunded_at IS NOT NULL)
          ORDER BY e.payment_id LIMIT ${pageSize}`,
        values: [id, provider, after],
      });
      yield rows.map(({ theirId, theirOrder, theirCurrency, captured, refunded, ...ours }) => ({
        ours: ours.paymentId === null ? null : (ours as OurPayment),
        theirs: { paymentId: theirId, orderId: theirOrder, currency: theirCurrency, captured, refunded },
      }));
      if (rows.length < pageSize) return;
      after = rows.at(-1)!.theirId;
    }
  }

  /** Payments that were captured or refunded within the span in our records, but are missing in the provider's. */
  async *unlisted(id: string, provider: string, span: Span): AsyncIterable<Pair[]> {
    let after: [time: string, paymentId: string] = [new Date(span.fromMs).toISOString(), ''];
    for (;;) {
      const rows = await this.database.query<OurPayment & { at: string }>({
        name: 'settlement-unlisted',
        text: `SELECT ${ourColumns}, to_char(p.updated_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') AS at
          FROM payment p ${ourJoins}
          WHERE p.provider = $2 AND p.state IN ('CAPTURED', 'REFUNDED')
            AND (p.updated_at, p.payment_id) > ($3::timestamptz, $4) AND p.updated_at < $5::timestamptz
            AND NOT EXISTS (SELECT FROM settlement_entry e WHERE e.settlement_id = $1 AND e.payment_id = p.payment_id)
          ORDER BY p.updated_at, p.payment_id LIMIT ${pageSize}`,
        values: [id, provider, ...after, new Date(span.untilMs).toISOString()],
      });
      yield rows.map(({ at: _at, ...ours }) => ({ ours, theirs: null }));
      const last = rows.at(-1);
      if (!last || rows.length < pageSize) return;
      after = [last.at, last.paymentId];
    }
  }

  /**
   * Orders that were paid within the span but have no payment. Reads only sales that were not archived before the span,
   * because no order of an archived sale can be paid. All orders of some years would take longer than a statement may.
   */
  async *withoutMoney({ fromMs, untilMs }: Span): AsyncIterable<OrderWithoutMoney[]> {
    const from = new Date(fromMs).toISOString();
    const until = new Date(untilMs).toISOString();
    const sales = await this.database.query<{ saleId: string }>({
      name: 'settlement-sales',
      text: 'SELECT sale_id AS "saleId" FROM sale WHERE archived_at IS NULL OR archived_at >= $1 ORDER BY sale_id',
      values: [from],
    });
    for (const { saleId } of sales) yield* this.withoutMoneyIn(saleId, [from, until]);
  }

  private async *withoutMoneyIn(
    saleId: string,
    span: [from: string, until: string],
  ): AsyncIterable<OrderWithoutMoney[]> {
    for (let after = ''; ;) {
      const rows = await this.database.page<OrderWithoutMoney>({
        name: 'settlement-without-money',
        text: `SELECT o.sale_id AS "saleId", o.rid AS "orderId", o.state, o.amount::float8 AS amount, o.currency FROM orders o
          WHERE o.sale_id = $1 AND o.state IN ${soldStatesSql} AND o.amount > 0 AND o.updated_at >= $2 AND o.updated_at < $3 AND o.rid > $4
            AND NOT EXISTS (SELECT FROM payment p WHERE p.sale_id = o.sale_id AND p.rid = o.rid AND p.pays OFFSET 0)
          ORDER BY o.rid LIMIT ${pageSize}`,
        values: [saleId, ...span, after],
      });
      yield rows;
      const last = rows.at(-1);
      if (!last || rows.length < pageSize) return;
      after = last.orderId;
    }
  }

  /** One payment in its present state. */
  async one(provider: string, paymentId: string): Promise<OurPayment | null> {
    const [row] = await this.database.query<OurPayment>({
      name: 'settlement-one',
      text: `SELECT ${ourColumns} FROM payment p ${ourJoins} WHERE p.payment_id = $1 AND p.provider = $2`,
      values: [paymentId, provider],
    });
    return row ?? null;
  }
}
