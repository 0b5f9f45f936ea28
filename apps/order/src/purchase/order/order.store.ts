import {
  chargeKinds,
  saleOfReservation,
  type ChargeKind,
  type EndCause,
  type ReleaseReason,
} from '@floodgate/contracts';
import { Batcher, Database, stateIs, stateIsAny, type Transaction, numbers, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { chargeColumn } from '../../common/charges-sql.js';
import { hiddenLengthSql } from '../../common/hidden-length-sql.js';
import { OrderAnnouncer } from './order-announcer.js';
import {
  orderColumns,
  orderToPayColumns,
  paidColumns,
  type OrderRow,
  type OrderToPay,
  type PaidFields,
} from './order-row.js';
import type { OrderState } from './order-transitions.js';

interface Step {
  saleId: string;
  rids: readonly string[];
  from: readonly OrderState[];
  to: OrderState;
  reason?: ReleaseReason;
  cause?: EndCause | undefined;
  /** For this time, no background job works on these orders. */
  leaseSeconds?: number;
}

/** The charges in the statement that inserts orders. They are its last parameters, and -1 stands for null. */
const charges = {
  columns: chargeKinds.map(chargeColumn).join(', '),
  values: chargeKinds.map((kind) => `nullif(n.${chargeColumn(kind)}, -1)`).join(', '),
  arrays: chargeKinds.map((_, index) => `$${22 + index}::bigint[]`).join(', '),
};

/**
 * Reads, inserts and updates order rows. Each change of state is a compare-and-set that raises the version. These
 * methods do not move units, and only `startRefunding` sends a message: the saga does the rest (place-order/purchase.saga.ts).
 */
@Injectable()
export class OrderStore {
  /** Many buyers read their orders at the same moment; a batch costs one round trip. */
  private readonly finder = new Batcher<{ saleId: string; rid: string }, OrderRow | null>(
    (wanted) => this.findAll(wanted),
    { sizeMax: 256, batchesInFlightMax: 2, gathers: true },
  );

  constructor(
    private readonly database: Database,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** Returns the order, or null. With `accountId`, only an order of that account. */
  async find(rid: string, accountId?: string): Promise<OrderRow | null> {
    const saleId = saleOfReservation(rid);
    if (saleId === null) return null;
    const row = await this.finder.request({ saleId, rid });
    return row && (accountId === undefined || row.accountId === accountId) ? row : null;
  }

  /** Locks the row until the transaction ends. Takes no other lock, so do not use it to move units. */
  async lock(tx: Transaction, rid: string): Promise<OrderRow | null> {
    const saleId = saleOfReservation(rid);
    return saleId === null ? null : ((await this.lockAll(tx, saleId, [rid]))[0] ?? null);
  }

  /** Locks the rows of one sale in the order of their ids. Call it after all other locks. */
  async lockAll(tx: Transaction, saleId: string, rids: readonly string[]): Promise<OrderRow[]> {
    return tx.query<OrderRow>({
      name: 'orders-lock',
      text: `SELECT ${orderColumns} FROM ${eachOf(hiddenLengthSql('$2::text[]'), 'FOR UPDATE')} AS o ON true`,
      values: [saleId, texts(inOrder(rids))],
    });
  }

  /** As {@link lockAll}, but reads only what the start of a payment needs. */
  async lockToPay(tx: Transaction, saleId: string, rids: readonly string[]): Promise<OrderToPay[]> {
    return tx.query<OrderToPay>({
      name: 'orders-lock-to-pay',
      text: `SELECT ${orderToPayColumns} FROM ${eachOf(hiddenLengthSql('$2::text[]'), 'FOR UPDATE')} AS o ON true`,
      values: [saleId, texts(inOrder(rids))],
    });
  }

  /** Reads orders of one sale without locking them. */
  async read(tx: Transaction, saleId: string, rids: readonly string[]): Promise<OrderRow[]> {
    return tx.query<OrderRow>({
      name: 'orders-read',
      text: `SELECT ${orderColumns} FROM ${eachOf(hiddenLengthSql('$2::text[]'), 'OFFSET 0')} AS o ON true`,
      values: [saleId, texts(rids)],
    });
  }

  /**
   * As {@link read}, in a sale whose late payments buy the units again. `replaced` has the closed orders whose late money waits for one
   * of `rids`, by that id.
   */
  async readWithReplaced(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
  ): Promise<{ existing: OrderRow[]; replaced: Map<string, OrderRow> }> {
    const rows = await tx.query<OrderRow & { newRid: string | null }>({
      name: 'orders-read-with-replaced',
      text: `SELECT NULL AS "newRid", ${orderColumns} FROM ${eachOf('$2', 'OFFSET 0')} AS o ON true
        UNION ALL SELECT r.new_rid, ${orderColumns} FROM reacquisition r
          JOIN LATERAL (SELECT * FROM orders WHERE sale_id = r.sale_id AND rid = r.rid OFFSET 0) AS o ON true
        WHERE r.state = 'WAITING' AND r.sale_id = $1 AND r.new_rid = ANY ($2)`,
      values: [saleId, texts(rids)],
    });
    const existing: OrderRow[] = [];
    const replaced = new Map<string, OrderRow>();
    for (const { newRid, ...order } of rows) {
      if (newRid === null) existing.push(order);
      else replaced.set(newRid, order);
    }
    return { existing, replaced };
  }

  /**
   * Inserts new rows (version 1) of one sale, all created at the same time. Throws if one of them exists already. This
   * would be a bug, because the caller has locked the lane and checked the ids. If the row were only skipped, the
   * ledger would record units for an order that does not exist.
   */
  async insert(tx: Transaction, orders: readonly OrderRow[]): Promise<void> {
    const [first] = orders;
    if (!first) return;
    await tx.query({
      name: 'orders-insert',
      text: `INSERT INTO orders (sale_id, currency, created_at, updated_at, rid, lane, account_id, ip_hash, number,
          items, state, reason, amount, pay_by, reserved_at, terms, offered_at, priced_at, cause, max_total, named_at,
          shop_order_number, ${charges.columns})
        SELECT $1, $2, $3, $3, n.rid, n.lane, n.account_id, n.ip_hash, n.number, n.items, n.state, n.reason, n.amount,
          CASE WHEN n.pay_by_ms > 0 THEN to_timestamp(n.pay_by_ms / 1000) END, to_timestamp(n.reserved_at_ms / 1000), n.terms,
          n.offered_at, n.priced_at, n.cause, nullif(n.max_total, -1), n.named_at, n.shop_order_number, ${charges.values}
        FROM unnest($4::text[], $5::int[], $6::text[], $7::text[], $8::bigint[], $9::jsonb[], $10::text[], $11::text[],
          $12::bigint[], $13::float8[], $14::float8[], $15::jsonb[],
            $16::timestamptz[], $17::timestamptz[], $18::text[], $19::bigint[], $20::timestamptz[], $21::text[], ${charges.arrays})
          AS n (rid, lane, account_id, ip_hash, number, items, state, reason, amount, pay_by_ms, reserved_at_ms, terms,
            offered_at, priced_at, cause, max_total, named_at, shop_order_number, ${charges.columns})`,
      values: [
        first.saleId,
        first.currency,
        first.createdAt,
        texts(orders.map((o) => o.rid)),
        numbers(orders.map((o) => o.lane)),
        texts(orders.map((o) => o.accountId)),
        texts(orders.map((o) => o.ipHash)),
        numbers(orders.map((o) => o.number)),
        texts(orders.map((o) => JSON.stringify(o.items))),
        texts(orders.map((o) => o.state)),
        texts(orders.map((o) => o.reason)),
        numbers(orders.map((o) => o.amount)),
        numbers(orders.map((o) => o.payBy?.getTime() ?? 0)),
        numbers(orders.map((o) => o.reservedAt.getTime())),
        // `unnest` fills a shorter array with nulls.
        texts(orders.some((o) => o.terms) ? orders.map((o) => o.terms && JSON.stringify(o.terms)) : []),
        optionalTimes(orders.map((o) => o.offeredAt)),
        optionalTimes(orders.map((o) => o.pricedAt)),
        texts(orders.some((o) => o.cause) ? orders.map((o) => o.cause) : []),
        optionalAmounts(orders, 'maxTotal'),
        optionalTimes(orders.map((o) => o.namedAt)),
        texts(orders.some((o) => o.shopOrderNumber) ? orders.map((o) => o.shopOrderNumber) : []),
        ...chargeKinds.map((kind) => optionalAmounts(orders, kind)),
      ],
    });
  }

  /**
   * PENDING → CLOSING, with the reason for the close. No new payment can start, and the units stay held. Returns the
   * orders that changed; ignores orders in other states.
   * @param leaseSeconds the sweeper does not close these orders during this time, because the caller closes them itself
   */
  async startClosing(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
    reason: ReleaseReason,
    leaseSeconds = 0,
    cause?: EndCause,
  ): Promise<OrderRow[]> {
    return this.move(tx, {
      saleId,
      rids,
      from: ['PENDING'],
      to: 'CLOSING',
      reason,
      leaseSeconds,
      cause,
    });
  }

  /**
   * PAID → FULFILLED: the buyer has received the goods or codes. Returns the orders that changed; the caller announces
   * them (order.fulfilled).
   */
  async fulfil(tx: Transaction, saleId: string, rids: readonly string[]): Promise<OrderRow[]> {
    return this.move(tx, { saleId, rids, from: ['PAID'], to: 'FULFILLED' });
  }

  /**
   * PAID → REFUNDING; FULFILLED → REFUNDING only if `from` contains it. Only for `OrderEnding`. The units stay sold until
   * the payment has been refunded. Returns the orders that changed, and announces them (order.changed), so that they are
   * not delivered.
   */
  async startRefunding(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
    reason: ReleaseReason,
    from: readonly ('PAID' | 'FULFILLED')[] = ['PAID'],
    cause?: EndCause,
  ): Promise<OrderRow[]> {
    const changed = await this.move(tx, { saleId, rids, from, to: 'REFUNDING', reason, cause });
    await this.announcer.changed(tx, changed);
    return changed;
  }

  /**
   * Sets the state CLOSED. An order that has a reason already keeps it. Only for the saga, because this does not give
   * the units back.
   */
  async close(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
    reason: ReleaseReason,
    cause?: EndCause,
  ): Promise<OrderRow[]> {
    return this.move(tx, {
      saleId,
      rids,
      from: ['PENDING', 'CLOSING', 'STUCK', 'REFUNDING'],
      to: 'CLOSED',
      reason,
      cause,
    });
  }

  /** Sets the state PAID. Only for the saga, because this does not count the units as sold. */
  async pay(tx: Transaction, saleId: string, rids: readonly string[]): Promise<PaidFields[]> {
    const step: Step = { saleId, rids, from: ['PENDING', 'CLOSING'], to: 'PAID' };
    return this.move<PaidFields>(tx, step, { name: 'orders-pay', columns: paidColumns });
  }

  /** Gives a new order the shop's reference of the order that it replaces. */
  async inheritReference(tx: Transaction, { saleId, rid }: OrderRow, reference: string | null): Promise<void> {
    if (reference !== null)
      await tx.query('UPDATE orders SET reference = $3 WHERE sale_id = $1 AND rid = $2', [saleId, rid, reference]);
  }

  /** @returns the changed order, or none if it is closed */
  setReference(tx: Transaction, { saleId, rid }: OrderRow, reference: string | null): Promise<OrderRow[]> {
    return tx.query<OrderRow>(
      `UPDATE orders o SET reference = $3 WHERE o.sale_id = $1 AND o.rid = $2 AND o.state <> 'CLOSED' RETURNING ${orderColumns}`,
      [saleId, rid, reference],
    );
  }

  /** STUCK → PENDING: the order is accepted after all, and the buyer can pay until `payBy`. */
  async unpark(tx: Transaction, saleId: string, rids: readonly string[], payBy: Date): Promise<OrderRow[]> {
    if (rids.length === 0) return [];
    return tx.query<OrderRow>(
      `UPDATE orders o SET state = 'PENDING', version = version + 1, updated_at = clock_ms(), pay_by = $3
       WHERE o.sale_id = $1 AND o.rid = ANY($2) AND ${stateIs('o.state', 'STUCK')} RETURNING ${orderColumns}`,
      [saleId, texts(rids), payBy],
    );
  }

  private async move<Row = OrderRow>(
    tx: Transaction,
    step: Step,
    { name, columns } = { name: 'orders-move', columns: orderColumns },
  ): Promise<Row[]> {
    if (step.rids.length === 0) return [];
    return tx.query<Row>({
      name,
      text: `WITH locked AS (SELECT o.sale_id, o.rid FROM ${eachOf('$2', `AND ${stateIsAny('state', '$3')} FOR UPDATE`)} AS o ON true)
        UPDATE orders o SET state = $4, version = o.version + 1, updated_at = clock_ms(),
          reason = CASE WHEN $4 = 'PAID' THEN NULL ELSE coalesce(o.reason, $5) END,
          cause = CASE WHEN $4 = 'PAID' THEN NULL WHEN o.reason IS NULL THEN $7 ELSE o.cause END,
          paid_at = CASE WHEN $4 = 'PAID' THEN clock_ms() ELSE o.paid_at END,
          closing_since = CASE WHEN $4 IN ('CLOSING', 'REFUNDING') THEN clock_ms() WHEN $4 = 'PAID' THEN NULL ELSE o.closing_since END,
          next_attempt_at = CASE WHEN $4 IN ('CLOSING', 'REFUNDING') THEN clock_ms() + make_interval(secs => $6) END, close_attempts = 0
        FROM locked WHERE o.sale_id = locked.sale_id AND o.rid = locked.rid RETURNING ${columns}`,
      values: [
        step.saleId,
        texts(inOrder(step.rids)),
        step.from,
        step.to,
        step.reason ?? null,
        step.leaseSeconds ?? 0,
        step.cause ?? null,
      ],
    });
  }

  /** Returns the rows in the order of `wanted`; null where there is no row. */
  private async findAll(wanted: readonly { saleId: string; rid: string }[]): Promise<(OrderRow | null)[]> {
    const rows = await this.database.query<OrderRow>({
      name: 'orders-find',
      text: `SELECT ${orderColumns} FROM unnest(${hiddenLengthSql('$1::text[]')}, $2::text[]) AS w (sale_id, rid)
        JOIN LATERAL (SELECT * FROM orders WHERE sale_id = w.sale_id AND rid = w.rid OFFSET 0) AS o ON true`,
      values: [texts(wanted.map((one) => one.saleId)), texts(wanted.map((one) => one.rid))],
    });
    const found = new Map(rows.map((row) => [row.rid, row]));
    return wanted.map(({ rid }) => found.get(rid) ?? null);
  }
}

/**
 * Looks up each order of sale `$1` by its key, in the order of the array. With `rid = ANY(...)` Postgres reads the
 * whole sale for every batch, because it expects a new sale to have one order.
 * @param fence SQL that keeps the planner from reading the whole sale here too
 */
const eachOf = (rids: string, fence: string): string =>
  `unnest(${rids}::text[]) AS wanted (rid) JOIN LATERAL (SELECT * FROM orders WHERE sale_id = $1 AND rid = wanted.rid ${fence})`;

/** Empty if no order has such a time, as in a rush. */
const optionalTimes = (times: readonly (Date | null)[]): string =>
  texts(times.some(Boolean) ? times.map((time) => time?.toISOString() ?? null) : []);

/** Empty if no order has this amount. -1 stands for null. */
const optionalAmounts = (orders: readonly OrderRow[], field: ChargeKind | 'maxTotal'): string =>
  numbers(orders.some((o) => o[field] !== null) ? orders.map((o) => o[field] ?? -1) : []);

/** All transactions must lock rows in the same order, or they can deadlock. */
const inOrder = (rids: readonly string[]): string[] => [...new Set(rids)].sort();
