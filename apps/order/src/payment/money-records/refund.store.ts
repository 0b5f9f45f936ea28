import type { ItemQuantity, Money } from '@floodgate/contracts';
import type { RefundKey } from '@floodgate/payment-providers';
import { Database, LeasedRows, neverSql, stateIs, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { moneySql } from '../../purchase/money/payment-money.js';
import type { OrderRef } from './payment.store.js';
import { reviewAgain } from './review-again.js';

export interface WaitingRefund extends RefundKey {
  rid: string;
  provider: string;
  /** In minor units of `currency`. Null: the whole payment. */
  amount: number | null;
  currency: string;
  attempts: number;
  /** How often the buyer's bank has sent this refund back. */
  failures: number;
  /** The buyer's bank has the money until it decides a dispute. */
  isDisputed: boolean;
}

/** `amount` in minor units of `currency`. */
export interface RefundRow extends RefundKey {
  rid: string;
  amount: number;
  currency: string;
  state: 'WAITING' | 'DONE';
}

/** A part of the money of an order. `items`: the units for which it is returned. */
export interface RefundedPart {
  amount: number;
  items: readonly ItemQuantity[] | null;
  /** The part of `amount` that returns the shipping fee. */
  shipping?: number | undefined;
}

const refundColumns = 'payment_id AS "paymentId", number, rid, amount::float8 AS amount, currency, state';

/**
 * Inserts refunds of all money of the payments `p` that no refund returns yet. If a buyer paid nothing, for example because a partner
 * paid all, the refund of 0 still makes the shop take the purchase back.
 * @param payments `p`, joined with `moneySql`, and a WHERE
 */
export const refundRestSql = (reason: string, state: 'WAITING' | 'DONE', payments: string): string =>
  `INSERT INTO refund (payment_id, number, sale_id, rid, amount, currency, reason, state)
    SELECT p.payment_id, m.next, p.sale_id, p.rid, m.taken - m.returned - m.waiting, p.currency, ${reason}, '${state}' FROM ${payments}
      AND (m.returned + m.waiting < m.taken OR m.next = 0)`;

/** All money of the payment is back, although the provider will never say so, because staff have returned some of it. */
export const isSettledSql = 'm."byStaff" > 0 AND m.returned >= m.taken';

/** The values of a column among the waiting refunds, as `found (value)`. It reads one entry of `refund_waiting` for each. */
const distinctSql = (column: string, condition: string): string => `WITH RECURSIVE found (value) AS (
  (SELECT ${column} FROM refund WHERE state = 'WAITING' AND ${condition} ORDER BY ${column} LIMIT 1)
  UNION ALL SELECT next.${column} FROM found, LATERAL (SELECT ${column} FROM refund
    WHERE state = 'WAITING' AND ${condition} AND ${column} > found.value ORDER BY ${column} LIMIT 1) AS next)`;

/** A provider's due refunds. Its sales take turns, so that nobody's refund waits for all those of a cancelled sale. */
const nextOfProviderSql = `${distinctSql('sale_id', 'provider = $3')}
  SELECT r.ctid FROM found, LATERAL (SELECT ctid, row_number() OVER (ORDER BY next_attempt_at) AS turn FROM refund
    WHERE state = 'WAITING' AND provider = $3 AND sale_id = found.value AND next_attempt_at <= statement_timestamp()
    ORDER BY next_attempt_at LIMIT $1) AS r ORDER BY r.turn, random() LIMIT $1`;

/** Refunds: at most one returns the rest of a payment, whatever the number of reasons and notices. */
@Injectable()
export class RefundStore {
  /** The refunds that the provider has not confirmed, grouped by provider. */
  readonly waiting = new LeasedRows<WaitingRefund>(this.database, {
    name: 'refund',
    table: 'refund',
    keepsFinished: true,
    key: { paymentId: 'payment_id', number: 'number' },
    columns: `t.payment_id AS "paymentId", t.number, t.rid, p.provider, CASE WHEN t.amount < p.amount THEN t.amount::float8 END AS amount, t.currency, t.failures,
      EXISTS (SELECT FROM dispute d WHERE d.payment_id = t.payment_id AND d.state = 'open') AS "isDisputed"`,
    joins: 'JOIN payment p USING (payment_id)',
    nextOfGroup: nextOfProviderSql,
    batchMax: 64,
    backOff: { firstSeconds: 1, maxSeconds: 60 },
    failure: 'a refund failed',
    gauges: {
      waiting: ['floodgate_refunds_waiting', 'Refunds that the provider has not confirmed.'],
      oldestSeconds: ['floodgate_refund_oldest_seconds', 'Age of the oldest waiting refund.'],
    },
  });

  constructor(private readonly database: Database) {}

  /**
   * Requests a refund of what is left of each payment, unless there is one already. Returns the ids of the payments
   * whose refund is new.
   */
  async request(tx: Transaction, paymentIds: readonly string[], reason: string): Promise<Set<string>> {
    if (paymentIds.length === 0) return new Set();
    const rows = await tx.query<{ paymentId: string }>({
      name: 'refund-insert',
      text: `${refundRestSql('$2', 'WAITING', `payment p JOIN ${moneySql} WHERE p.payment_id = ANY($1)`)} ON CONFLICT DO NOTHING RETURNING payment_id AS "paymentId"`,
      values: [texts(paymentIds), reason],
    });
    return new Set(rows.map((row) => row.paymentId));
  }

  /**
   * Requests a refund of a part of a payment. Call it under the lane's lock.
   * @param part.isLast nothing is left afterwards, so the caller ends the order
   */
  async requestPart(
    tx: Transaction,
    paymentId: string,
    { amount, items, shipping, isLast }: RefundedPart & { isLast: boolean },
    reason: string,
  ): Promise<RefundKey> {
    const [key] = await tx.query<RefundKey>(
      `INSERT INTO refund (payment_id, number, sale_id, rid, amount, currency, reason, state, is_part, items, shipping)
       SELECT p.payment_id, m.next, p.sale_id, p.rid, $2, p.currency, $3, 'WAITING', $4, $5, $6 FROM payment p
       JOIN ${moneySql} WHERE p.payment_id = $1
       RETURNING payment_id AS "paymentId", number`,
      [paymentId, amount, reason, !isLast, items && JSON.stringify(items), shipping ?? null],
    );
    return key!;
  }

  /**
   * Adds a refund that a shop has already made.
   * @param part.paid what the shop paid back, if that was in another currency
   */
  async addMade(
    tx: Transaction,
    paymentId: string,
    part: RefundedPart & { isLast: boolean; paid: Money | null },
    reason: string,
  ): Promise<RefundKey> {
    const key = await this.requestPart(tx, paymentId, part, reason);
    await tx.query(`UPDATE refund SET state = 'DONE', paid = $3 WHERE payment_id = $1 AND number = $2`, [
      paymentId,
      key.number,
      part.paid && JSON.stringify(part.paid),
    ]);
    return key;
  }

  /** The buyer has got this much of the waiting refunds in another way. The refund numbered `first` shrinks first, then the newest. */
  async shrinkWaiting(tx: Transaction, paymentId: string, by: number, first?: number): Promise<void> {
    const rows = await tx.query<{ number: number; amount: number }>(
      `SELECT number, amount::float8 AS amount FROM refund WHERE payment_id = $1 AND ${stateIs('state', 'WAITING')}
       ORDER BY number = $2 DESC, number DESC`,
      [paymentId, first ?? null],
    );
    for (const { row, share } of spread(by, rows))
      await tx.query(
        `UPDATE refund SET amount = amount - $3, state = CASE WHEN amount = $3 THEN 'DONE' ELSE state END, updated_at = clock_timestamp()
         WHERE payment_id = $1 AND number = $2`,
        [paymentId, row.number, share],
      );
  }

  /** The providers that have waiting refunds, including any that are no longer configured. */
  async providers(): Promise<string[]> {
    const rows = await this.database.query<{ value: string }>({
      name: 'refund-providers',
      text: `${distinctSql('provider', 'true')} SELECT value FROM found`,
    });
    return rows.map(({ value }) => value);
  }

  /** Gives a refund that waits for staff or for a shop back to the refund worker. Null: it does not wait for them. */
  async takeFromStaff(tx: Transaction, { paymentId, number }: RefundKey): Promise<RefundRow | null> {
    const [row] = await tx.query<RefundRow>(
      `UPDATE refund SET failed_at = NULL, attempts = 0, next_attempt_at = clock_timestamp(), updated_at = clock_timestamp()
       WHERE payment_id = $1 AND number = $2 AND ${stateIs('state', 'WAITING')} AND next_attempt_at = ${neverSql}
       RETURNING ${refundColumns}`,
      [paymentId, number],
    );
    return row ?? null;
  }

  /** Records that staff have returned this money without the provider. */
  async noteMadeByStaff(tx: Transaction, { paymentId, number }: RefundKey, accountId: string): Promise<void> {
    await tx.query(`UPDATE refund SET state = 'DONE', settled_by = $3 WHERE payment_id = $1 AND number = $2`, [
      paymentId,
      number,
      accountId,
    ]);
    // A payment that pays an order is marked when the order ends.
    await tx.query(
      `UPDATE payment SET state = 'REFUNDED', updated_at = clock_timestamp() WHERE payment_id = (
         SELECT p.payment_id FROM payment p JOIN ${moneySql} WHERE p.payment_id = $1 AND p.state = 'CAPTURED'
           AND NOT p.pays AND ${isSettledSql})`,
      [paymentId],
    );
    // The lane isn't locked. An order that began to end before this commits would be reviewed without this refund.
    await tx.query(
      'SELECT FROM orders WHERE (sale_id, rid) = (SELECT sale_id, rid FROM payment WHERE payment_id = $1) FOR NO KEY UPDATE',
      [paymentId],
    );
    await reviewAgain(tx, paymentId);
  }

  /** Records that the refund of all but the parts of a payment is made, and returns it. It is created if it was not requested yet. */
  async noteRestMade(tx: Transaction, paymentId: string, reason: string): Promise<RefundRow | null> {
    await this.request(tx, [paymentId], reason);
    const [row] = await tx.query<RefundRow>(
      `UPDATE refund SET state = 'DONE', updated_at = clock_timestamp() WHERE payment_id = $1 AND NOT is_part RETURNING ${refundColumns}`,
      [paymentId],
    );
    return row ?? null;
  }

  /** Stops the requests to the provider. A request that staff demand has a new id there. */
  async leaveToStaff({ paymentId, number }: RefundKey, problem: string): Promise<void> {
    await this.database.query({
      name: 'refund-leave-to-staff',
      text: `UPDATE refund SET failures = failures + 1, failed_at = clock_timestamp(), next_attempt_at = ${neverSql},
          last_error = $3, updated_at = clock_timestamp()
        WHERE payment_id = $1 AND number = $2 AND ${stateIs('state', 'WAITING')}`,
      values: [paymentId, number, problem],
    });
  }

  /** Counts a refusal of the provider. True: there are `refusalsMax` of them now. */
  async countRefusal({ paymentId, number }: RefundKey, refusalsMax: number): Promise<boolean> {
    const [row] = await this.database.query<{ refusals: number }>({
      name: 'refund-count-refusal',
      text: 'UPDATE refund SET refusals = refusals + 1 WHERE payment_id = $1 AND number = $2 RETURNING refusals',
      values: [paymentId, number],
    });
    return (row?.refusals ?? 0) >= refusalsMax;
  }

  /**
   * Stops the requests to the provider after many refusals. The refund keeps its id there: the provider may have accepted an early request
   * whose response was lost, and a new id would return the money twice.
   */
  async leaveRefusedToStaff({ paymentId, number }: RefundKey, problem: string): Promise<void> {
    await this.database.query({
      name: 'refund-leave-refused-to-staff',
      text: `UPDATE refund SET refusals = 0, failed_at = clock_timestamp(), next_attempt_at = ${neverSql},
          last_error = $3, updated_at = clock_timestamp()
        WHERE payment_id = $1 AND number = $2 AND ${stateIs('state', 'WAITING')}`,
      values: [paymentId, number, problem],
    });
  }

  async find(from: Transaction, { paymentId, number }: RefundKey): Promise<RefundRow | null> {
    const [row] = await from.query<RefundRow>(
      `SELECT ${refundColumns} FROM refund WHERE payment_id = $1 AND number = $2`,
      [paymentId, number],
    );
    return row ?? null;
  }

  /** No job takes this refund any more. Returns its order, or null if the refund is made. */
  async leaveToShop(tx: Transaction, { paymentId, number }: RefundKey, why: string): Promise<OrderRef | null> {
    const [row] = await tx.query<OrderRef>({
      name: 'refund-leave-to-shop',
      text: `UPDATE refund SET next_attempt_at = ${neverSql}, last_error = $3, updated_at = clock_timestamp()
        WHERE payment_id = $1 AND number = $2 AND ${stateIs('state', 'WAITING')} RETURNING sale_id AS "saleId", rid`,
      values: [paymentId, number, why],
    });
    return row ?? null;
  }

  /** Number of refunds that the provider has refused for good, or that the buyer's bank has sent back. */
  async failed(): Promise<number> {
    const rows = await this.database.query<{ count: number }>({
      name: 'refund-failed',
      text: `SELECT count(*)::int AS count FROM refund WHERE state = 'WAITING' AND next_attempt_at = ${neverSql} AND failed_at IS NOT NULL`,
    });
    return rows[0]?.count ?? 0;
  }
}

/** Takes `total` from the rows in turn, at most its amount from each. */
export function* spread<R extends { amount: number }>(
  total: number,
  rows: readonly R[],
): Iterable<{ row: R; share: number }> {
  let left = total;
  for (const row of rows) {
    const share = Math.min(left, row.amount);
    left -= share;
    if (share > 0) yield { row, share };
  }
}
