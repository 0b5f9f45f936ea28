import { personKeyInSaleSql, type ChargeTerms } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { chargeTermsSql } from '../../common/charges-sql.js';
import {
  capturedInStatementSql,
  moneySql,
  payingPaymentSql,
  returnedInStatementSql,
} from '../../purchase/money/payment-money.js';
import { isBurnedSql, isSettled, soldStatesSql, type OrderState } from '../../purchase/order/order-transitions.js';
import { keptUnitsSql, refundedUnitsSql } from '../../purchase/order/refunded-units.js';
import { chargeErrors } from './charge-errors.js';
import { excessSql } from './excess-sql.js';
import { pendingGrantsSql } from './pending-grants-sql.js';
import { redisAllotmentSql } from '../../stock/ledger/redis-allotments.js';

/** One item over all lanes: the counters, and the same numbers calculated from the ledger and from the orders. */
export interface ItemRecord {
  itemId: string;
  quota: number;
  allotment: number;
  held: number;
  sold: number;
  burned: number;
  ledger: { allotment: number; held: number; sold: number; burned: number };
  orders: { held: number; sold: number };
  /** Units that went to a later session, and are no longer in `quota`. */
  passedOn?: number;
  isPulled?: boolean;
}

export interface FreeUnits {
  lane: number;
  itemId: string;
  free: number;
}

/** A reservation whose order and ledger entries contradict each other. */
export interface Contradiction {
  rid: string;
  itemId: string;
  kind: 'duplicated' | 'unexplained';
  what: string;
}

interface PaidOrder {
  rid: string;
  state: OrderState;
  /** The price, or late money that was more than the price. */
  amount: number;
  /** The payment in our rows that pays the order, or null; and the order id that the provider has for it. */
  paymentId: string | null;
  openedFor: string | null;
  /** The parts of its money that the provider has returned, and those that it still has to return. */
  returned: number;
  owed: number;
}

/** All records of a sale in Postgres, from one snapshot. */
export interface PostgresRecords {
  asOf: Date;
  items: ItemRecord[];
  free: FreeUnits[];
  contradictions: Contradiction[];
  /** Units that exist twice: they were delivered and freed, or two sessions have them. */
  excess: { units: number; text: string }[];
  /** Other contradictions, for people. */
  errors: string[];
  /**
   * Whether each reservation holds units. When an operator removes units, they are reserved too; after the decision
   * about the removal, that reservation holds none.
   */
  holds: Map<string, boolean>;
  /** The number of orders that are neither paid nor closed. */
  unsettled: number;
  paid: PaidOrder[];
  payments: { captured: number; refunded: number; partlyRefunded: number };
  /** Payments without money that the poller still asks about. If a provider has captured one, its webhook is only late. */
  polled: Set<string>;
  /** Payments whose money is being refunded or moved to a new order, or was given back outside of the provider. */
  underWay: Set<string>;
  /** Money at the provider that needs no order, by payment: staff returned it in another way, or the bank reversed its chargeback. */
  explained: Map<string, number>;
  settling: {
    grants: number;
    outbox: number;
    closing: number;
    refunding: number;
    refunds: number;
    reacquiring: number;
    codes: number;
    stuck: number;
  };
}

/** One reservation's entries of one item, summed by kind. */
const operations = `
  SELECT operation_id, item_id, count(DISTINCT lane) AS lanes,
    sum(quantity) FILTER (WHERE entry = 'HOLD') AS hold, sum(quantity) FILTER (WHERE entry = 'SELL') AS sell,
    coalesce(sum(quantity) FILTER (WHERE entry = 'RELEASE'), 0) AS released,
      coalesce(sum(quantity) FILTER (WHERE entry = 'BURN'), 0) AS burned
  FROM ledger WHERE sale_id = $1 AND entry IN ('HOLD', 'SELL', 'RELEASE', 'BURN') GROUP BY operation_id, item_id`;
const orderItems = `
  SELECT o.rid, o.state, i."itemId" AS item_id, i.quantity,
    ${refundedUnitsSql('i."itemId"', 'freed')} AS freed, ${refundedUnitsSql('i."itemId"', 'writtenOff')} AS written_off
  FROM orders o CROSS JOIN LATERAL jsonb_to_recordset(o.items) AS i("itemId" text, quantity int) WHERE o.sale_id = $1`;

@Injectable()
export class PostgresRecordsStore {
  constructor(private readonly database: Database) {}

  /** Empty: no such sale. */
  async lanes(saleId: string): Promise<number[]> {
    const rows = await this.database.query<{ lane: number }>('SELECT lane FROM lane WHERE sale_id = $1 ORDER BY lane', [
      saleId,
    ]);
    return rows.map((row) => row.lane);
  }

  async hasPendingGrants(saleId: string): Promise<boolean> {
    return (await this.database.query(`SELECT WHERE ${pendingGrantsSql} > 0`, [saleId])).length > 0;
  }

  /** What Redis must count as available. */
  free(saleId: string, from: Database | Transaction = this.database): Promise<FreeUnits[]> {
    return from.query<FreeUnits>(
      `SELECT lane, item_id AS "itemId", ${redisAllotmentSql('l')} + written_off - held - sold - burned - kept_for_waitlist AS free
       FROM lane_item l WHERE sale_id = $1 ORDER BY lane, item_id`,
      [saleId],
    );
  }

  /** Null: no such sale. */
  async read(saleId: string): Promise<PostgresRecords | null> {
    return this.database.transaction(
      async (tx) => {
        const items = await this.items(tx, saleId);
        if (items.length === 0) return null;
        const [sale] = await tx.query<ChargeTerms & { now: Date }>(
          `SELECT clock_ms() AS now, ${chargeTermsSql('sale')} FROM sale WHERE sale_id = $1`,
          [saleId],
        );
        const orders = await tx.query<{ rid: string; state: OrderState; holds: boolean }>(
          `SELECT o.rid, o.state, o.state <> 'CLOSED' OR ${isBurnedSql} AS holds FROM orders o WHERE o.sale_id = $1`,
          [saleId],
        );
        const takeBacks = await tx.query<{ rid: string }>(
          `SELECT rid FROM stock_change WHERE sale_id = $1 AND state IN ('BOOKED', 'REJECTED') AND reserved_at IS NOT NULL`,
          [saleId],
        );
        return {
          asOf: sale!.now,
          items,
          free: await this.free(saleId, tx),
          contradictions: await this.contradictions(tx, saleId),
          excess: await tx.query<PostgresRecords['excess'][number]>(excessSql, [saleId]),
          errors: [...(await this.errors(tx, saleId)), ...(await chargeErrors(tx, saleId, sale!))],
          holds: new Map([
            ...orders.map((order): [string, boolean] => [order.rid, order.holds]),
            ...takeBacks.map(({ rid }): [string, boolean] => [rid, false]),
          ]),
          unsettled: orders.filter(({ state }) => !isSettled(state)).length,
          ...(await this.money(tx, saleId)),
          settling: await this.settling(tx, saleId),
        };
      },
      { isolation: 'repeatable read' },
    );
  }

  /** Sums without joins: for a new sale the planner expects one item, and would choose a nested loop over thousands. */
  private async items(tx: Transaction, saleId: string): Promise<ItemRecord[]> {
    return tx.query<ItemRecord>(
      `WITH parts (item_id, item_no, quota, allotment, held, sold, burned, l_allotment, l_held, l_sold, l_burned, o_held, o_sold) AS (
          SELECT item_id, item_no, quota, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0 FROM sale_item WHERE sale_id = $1
          UNION ALL SELECT item_id, NULL, 0, allotment, held, sold, burned, 0, 0, 0, 0, 0, 0 FROM lane_item WHERE sale_id = $1
          UNION ALL SELECT item_id, NULL, 0, 0, 0, 0, 0, 0, coalesce(hold, 0) - coalesce(sell, released + burned),
            CASE WHEN sell IS NULL THEN 0 ELSE sell - released - burned END, burned, 0, 0
            FROM (${operations}) AS ops
          UNION ALL SELECT item_id, NULL, 0, 0, 0, 0, 0, CASE entry WHEN 'STOCK_IN' THEN quantity ELSE -quantity END, 0, 0, 0, 0, 0
            FROM ledger WHERE sale_id = $1 AND entry IN ('STOCK_IN', 'STOCK_OUT')
          UNION ALL SELECT item_id, NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0,
            CASE WHEN state IN ('PENDING', 'CLOSING', 'STUCK') THEN quantity
              ELSE 0 END, CASE WHEN state IN ${soldStatesSql} THEN quantity - freed - written_off ELSE 0 END
            FROM (${orderItems}) AS oi)
       SELECT item_id AS "itemId", sum(quota)::int AS quota, sum(allotment)::int AS allotment, sum(held)::int AS held,
         sum(sold)::int AS sold, sum(burned)::int AS burned,
         json_build_object('allotment', sum(l_allotment), 'held', sum(l_held), 'sold', sum(l_sold), 'burned', sum(l_burned)) AS ledger,
         json_build_object('held', sum(o_held), 'sold', sum(o_sold)) AS orders,
         (SELECT passed_out FROM sale_item i WHERE i.sale_id = $1 AND i.item_id = parts.item_id) AS "passedOn",
         (SELECT pulled_by IS NOT NULL FROM sale_item i WHERE i.sale_id = $1 AND i.item_id = parts.item_id) AS "isPulled"
       FROM parts GROUP BY parts.item_id HAVING count(item_no) > 0 ORDER BY max(item_no)`,
      [saleId],
    );
  }

  /** In both directions: every order needs its entries, every entry needs its order, and no entry may exceed the order. */
  private async contradictions(tx: Transaction, saleId: string): Promise<Contradiction[]> {
    return tx.query<Contradiction>(
      `SELECT coalesce(o.rid, l.operation_id) AS rid, coalesce(o.item_id, l.item_id) AS "itemId",
         CASE WHEN o.rid IS NOT NULL AND (l.lanes > 1 OR l.hold > o.quantity OR l.sell > o.quantity) THEN 'duplicated'
           ELSE 'unexplained' END AS kind, format('order %s of %s, held %s, sold %s, released %s, burned %s',
           coalesce(o.state, 'none'), coalesce(o.quantity, 0), coalesce(l.hold, 0), coalesce(l.sell, 0),
             coalesce(l.released, 0), coalesce(l.burned, 0)) AS what
       FROM (${orderItems}) AS o FULL JOIN (${operations}) AS l ON l.operation_id = o.rid AND l.item_id = o.item_id
       WHERE o.rid IS NULL OR coalesce(l.lanes, 1) > 1 OR NOT coalesce(CASE
         WHEN o.state IN ('PENDING', 'CLOSING', 'STUCK') THEN l.hold = o.quantity AND l.sell IS NULL AND l.released + l.burned = 0
         WHEN o.state IN ${soldStatesSql} THEN l.hold = o.quantity AND l.sell = o.quantity AND l.released = o.freed
           AND l.burned = o.written_off
         WHEN l.operation_id IS NULL THEN true
         ELSE l.hold = o.quantity AND coalesce(l.sell, o.quantity) = o.quantity AND l.released + l.burned = o.quantity END, false)
       ORDER BY 1, 2 LIMIT 1000`,
      [saleId],
    );
  }

  private async errors(tx: Transaction, saleId: string): Promise<string[]> {
    const usage = await tx.query<{ text: string }>(
      `WITH ordered AS (SELECT ${personKeyInSaleSql('(SELECT person_rule FROM sale WHERE sale_id = $1)', 'o.account_id')} AS account_id, i."itemId" AS item_id, ${keptUnitsSql} AS quantity
          FROM orders o CROSS JOIN LATERAL jsonb_to_recordset(o.items) AS i("itemId" text, quantity int)
          WHERE o.sale_id = $1 AND (o.state <> 'CLOSED' OR ${isBurnedSql})), counted AS (
          SELECT account_id, item_id, sum(quantity) AS units FROM ordered JOIN sale_item s USING (item_id)
          WHERE s.sale_id = $1 AND s.per_account IS NOT NULL GROUP BY 1, 2
          UNION ALL SELECT account_id, '', sum(quantity) FROM ordered
          WHERE (SELECT per_account FROM sale WHERE sale_id = $1) IS NOT NULL GROUP BY 1)
       SELECT format('an account uses %s of %s by its limit, but its orders hold %s',
         coalesce(u.units, 0), coalesce(nullif(coalesce(u.item_id, c.item_id), ''), 'the sale'), coalesce(c.units, 0)) AS text
       FROM counted c FULL JOIN (SELECT * FROM account_usage WHERE sale_id = $1) AS u ON u.account_id = c.account_id
         AND u.item_id = c.item_id
       WHERE coalesce(u.units, 0) <> coalesce(c.units, 0)
       UNION ALL
       SELECT format('the orders of an account hold %s units of the product of %s, %s are allowed', sum(c.units),
         min(s.item_id), s.product_limit)
       FROM counted c JOIN sale_item s USING (item_id) WHERE s.sale_id = $1 AND s.product_no IS NOT NULL
       GROUP BY c.account_id, s.product_no, s.product_limit HAVING sum(c.units) > s.product_limit
       LIMIT 20`,
      [saleId],
    );
    return usage.map((row) => row.text);
  }

  private async money(
    tx: Transaction,
    saleId: string,
  ): Promise<Pick<PostgresRecords, 'paid' | 'payments' | 'polled' | 'underWay' | 'explained'>> {
    const paid = await tx.query<PaidOrder>(
      `SELECT o.rid, o.state, greatest(o.amount, ${capturedInStatementSql}) AS amount, p.payment_id AS "paymentId",
         coalesce(p.opened_for, p.rid) AS "openedFor",
         ${returnedInStatementSql} AS returned, m.waiting AS owed FROM orders o LEFT JOIN ${payingPaymentSql} JOIN ${moneySql}
       WHERE o.sale_id = $1 AND o.state IN ${soldStatesSql} AND o.amount > 0`,
      [saleId],
    );
    const [counted] = await tx.query<PostgresRecords['payments'] & { polled: string[] | null }>(
      `SELECT count(*) FILTER (WHERE state IN ('CAPTURED', 'REFUNDED')) AS captured, count(*) FILTER (WHERE state = 'REFUNDED') AS refunded,
         count(*) FILTER (WHERE state = 'CAPTURED' AND payment_id IN (SELECT payment_id FROM refund
             WHERE sale_id = $1 AND state = 'DONE' AND amount > 0)) AS "partlyRefunded",
         array_agg(payment_id) FILTER (WHERE state NOT IN ('CAPTURED', 'REFUNDED') AND next_ask_at < 'infinity') AS polled
       FROM payment WHERE sale_id = $1`,
      [saleId],
    );
    const { polled, ...payments } = counted!;
    const underWay = await tx.query<{ paymentId: string }>(
      `SELECT payment_id AS "paymentId" FROM refund WHERE sale_id = $1 AND (state = 'WAITING' OR settled_by IS NOT NULL)
       UNION SELECT payment_id FROM reacquisition WHERE sale_id = $1 AND state = 'WAITING'`,
      [saleId],
    );
    const explained = await tx.query<{ paymentId: string; amount: number }>(
      `SELECT p.payment_id AS "paymentId", m."byStaff" + m.reinstated AS amount FROM payment p JOIN ${moneySql}
       WHERE p.payment_id IN (SELECT payment_id FROM refund WHERE sale_id = $1 AND (settled_by IS NOT NULL OR reinstated > 0))`,
      [saleId],
    );
    return {
      paid,
      payments,
      polled: new Set(polled),
      underWay: new Set(underWay.map(({ paymentId }) => paymentId)),
      explained: new Map(explained.map(({ paymentId, amount }) => [paymentId, amount])),
    };
  }

  private async settling(tx: Transaction, saleId: string): Promise<PostgresRecords['settling']> {
    const [row] = await tx.query<PostgresRecords['settling']>(
      `SELECT (SELECT count(*) FROM outbox WHERE strpos(body, '"saleId":"' || $1 || '"') > 0) AS outbox, ${pendingGrantsSql} AS grants,
         count(*) FILTER (WHERE state = 'CLOSING') AS closing, count(*) FILTER (WHERE state = 'REFUNDING') AS refunding,
         (SELECT count(*) FROM refund WHERE sale_id = $1 AND state = 'WAITING') AS refunds,
         (SELECT count(*) FROM reacquisition WHERE sale_id = $1 AND state = 'WAITING') AS reacquiring,
         (SELECT count(*) FROM code_claim WHERE sale_id = $1 AND state = 'WAITING') AS codes,
           count(*) FILTER (WHERE state = 'STUCK') AS stuck
       FROM orders WHERE sale_id = $1`,
      [saleId],
    );
    return row!;
  }
}
