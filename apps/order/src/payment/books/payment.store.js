var __decorate =
  (this && this.__decorate) ||
  function (decorators, target, key, desc) {
    var c = arguments.length,
      r = c < 3 ? target : desc === null ? (desc = Object.getOwnPropertyDescriptor(target, key)) : desc,
      d;
    if (typeof Reflect === 'object' && typeof Reflect.decorate === 'function')
      r = Reflect.decorate(decorators, target, key, desc);
    else
      for (var i = decorators.length - 1; i >= 0; i--)
        if ((d = decorators[i])) r = (c < 3 ? d(r) : c > 3 ? d(target, key, r) : d(target, key)) || r;
    return (c > 3 && r && Object.defineProperty(target, key, r), r);
  };
var __metadata =
  (this && this.__metadata) ||
  function (k, v) {
    if (typeof Reflect === 'object' && typeof Reflect.metadata === 'function') return Reflect.metadata(k, v);
  };
import { Database, stateIs, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';
import { livePaymentStates, liveSql } from '../../purchase/money/payment-states.js';
import { descriptionSql } from './payment-description.js';
export const paymentColumns = `p.payment_id AS "paymentId", p.sale_id AS "saleId", p.rid, p.provider, p.amount::float8 AS amount, p.currency, p.state,
  p.redirect_url AS "redirectUrl", p.return_url AS "returnUrl", p.expires_at AS "expiresAt", p.pays, p.opened_for AS "openedFor", p.start_key AS "startKey", p.description`;
export const isLive = ({ state }) => livePaymentStates.includes(state);
export const moneyOf = ({ amount, currency }) => ({ amount, currency });
/** What the provider needs to open this payment. A repeated request gets the same data. */
export const paymentOrderOf = (row) => ({
  paymentId: row.paymentId,
  orderId: row.openedFor ?? row.rid,
  amount: moneyOf(row),
  returnUrl: row.returnUrl,
  expiresAtMs: row.expiresAt.getTime(),
  ...(row.description ? { description: row.description } : {}),
});
/**
 * LATERAL with OFFSET 0 looks up each row by its key. With a plain join, Postgres reads all payments or orders of a new sale, because it expects
 * the sale to have one.
 */
const paymentsOfOrders = `unnest($1::text[], $2::text[]) AS w (sale_id, rid)
        JOIN LATERAL (SELECT * FROM payment WHERE sale_id = w.sale_id AND rid = w.rid OFFSET 0) AS p ON true`;
const paymentsWithOrders = `unnest($1::text[]) AS w (payment_id) JOIN LATERAL (SELECT * FROM payment WHERE payment_id = w.payment_id OFFSET 0) AS p ON true
        JOIN LATERAL (SELECT * FROM orders WHERE sale_id = p.sale_id AND rid = p.rid OFFSET 0) AS o ON true`;
let PaymentStore = class PaymentStore {
  constructor(database) {
    this.database = database;
  }
  /** The payments with these ids, in the same order; null for an unknown id. */
  async findAll(paymentIds) {
    const rows = await this.database.query({
      name: 'payment-find',
      text: `SELECT ${paymentColumns}, o.lane FROM ${paymentsWithOrders}`,
      values: [texts(paymentIds)],
    });
    const found = new Map(rows.map((row) => [row.paymentId, row]));
    return paymentIds.map((paymentId) => found.get(paymentId) ?? null);
  }
  /** Live payments of these orders (of any sale). In a transaction that has locked the orders, they stay live. */
  async liveOf(from, orders) {
    return from.query({
      name: 'payment-live',
      text: `SELECT ${paymentColumns} FROM ${paymentsOfOrders} WHERE ${liveSql}`,
      values: columnsOf(orders, 'saleId', 'rid'),
    });
  }
  /** All payments of these orders. */
  async ofOrders(from, orders) {
    if (orders.length === 0) return [];
    return from.query({
      name: 'payment-of-orders',
      text: `SELECT ${paymentColumns} FROM ${paymentsOfOrders}`,
      values: columnsOf(orders, 'saleId', 'rid'),
    });
  }
  /**
   * Inserts payments before the provider gets the request: after a crash in between there is a row to close. Returns
   * those that were inserted. A payment whose `expiresAt` has passed is not inserted; the database's clock decides,
   * because it also closes orders.
   */
  async insert(tx, rows) {
    if (rows.length === 0) return [];
    const written = await tx.query({
      name: 'payment-insert',
      text: `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, return_url, expires_at, state, description)
        SELECT n.*, 'STARTING', ${descriptionSql}
        FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::bigint[], $6::text[], $7::text[], $8::timestamptz[])
          AS n (payment_id, sale_id, rid, provider, amount, currency, return_url, expires_at)
        WHERE clock_timestamp() < n.expires_at RETURNING payment_id AS "paymentId", description`,
      values: [
        ...columnsOf(rows, 'paymentId', 'saleId', 'rid', 'provider', 'amount', 'currency', 'returnUrl'),
        texts(rows.map((row) => row.expiresAt.toISOString())),
      ],
    });
    const byId = new Map(rows.map((row) => [row.paymentId, row]));
    return written.map((row) => ({ ...byId.get(row.paymentId), ...row }));
  }
  /** STARTING → OPEN. Returns the ids that this call opened; the others were opened by another request or have ended. */
  async opened(tx, payments) {
    if (payments.length === 0) return new Set();
    const rows = await tx.query({
      name: 'payment-opened',
      text: `UPDATE payment p SET state = 'OPEN', redirect_url = n.redirect_url, start_key = n.start_key, updated_at = clock_timestamp()
        FROM unnest($1::text[], $2::text[], $3::text[]) AS n (payment_id, redirect_url, start_key) WHERE p.payment_id = n.payment_id AND ${stateIs('p.state', 'STARTING')} RETURNING p.payment_id AS "paymentId"`,
      values: columnsOf(payments, 'paymentId', 'redirectUrl', 'startKey'),
    });
    return new Set(rows.map((row) => row.paymentId));
  }
  /**
   * Closes a payment that its provider refused to open. The provider has no such payment, so the poller does not ask
   * about it.
   */
  async refused(paymentId) {
    await this.database.query({
      name: 'payment-refused',
      text: `UPDATE payment SET state = 'CLOSED', next_ask_at = 'infinity', updated_at = clock_timestamp() WHERE payment_id = $1 AND ${stateIs('state', 'STARTING')}`,
      values: [paymentId],
    });
  }
  /** Returns the payments that are open or captured, each with its start key. */
  async areOpen(tx, paymentIds) {
    if (paymentIds.length === 0) return new Map();
    const rows = await tx.query({
      name: 'payment-are-open',
      text: `SELECT payment_id AS "paymentId", start_key AS "startKey" FROM payment WHERE payment_id = ANY($1) AND state IN ('OPEN', 'CAPTURED')`,
      values: [texts(paymentIds)],
    });
    return new Map(rows.map((row) => [row.paymentId, row.startKey]));
  }
  /**
   * Reads payments and the states of their orders, by payment id. Call it under the lane's lock: then the result stays
   * correct, except that a payment in STARTING may become OPEN.
   */
  async standings(tx, paymentIds) {
    const rows = await tx.query({
      name: 'payment-standings',
      text: `SELECT p.payment_id AS "paymentId", p.provider, p.state, p.pays, p.rid, o.state AS "orderState", o.reason AS "orderReason",
          CASE WHEN s.archived_at IS NULL THEN s.late_payment ELSE 'refund' END AS "latePayment", s.after_decline AS "afterDecline", s.state = 'WITHDRAWN' AS "saleWithdrawn"
        FROM ${paymentsWithOrders} JOIN LATERAL (SELECT * FROM sale WHERE sale_id = p.sale_id OFFSET 0) AS s ON true`,
      values: [texts(paymentIds)],
    });
    return new Map(rows.map((row) => [row.paymentId, row]));
  }
  /**
   * Changes the states of payments. Throws if a payment has changed since it was read, so that the transaction is
   * repeated.
   */
  async move(tx, moves) {
    if (moves.length === 0) return;
    const rows = await tx.query({
      name: 'payment-move',
      text: `UPDATE payment p SET state = m.next, pays = m.pays::boolean, updated_at = clock_timestamp()
        FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]) AS m (payment_id, seen, next, pays)
        WHERE p.payment_id = m.payment_id AND (p.state = m.seen OR (m.seen = 'STARTING' AND p.state = 'OPEN')) RETURNING p.payment_id`,
      values: columnsOf(moves, 'paymentId', 'from', 'to', 'pays'),
    });
    if (rows.length < moves.length)
      throw new Error(`${moves.length - rows.length} of ${moves.length} payments have changed state meanwhile`);
  }
  /**
   * Assigns captured money that pays no order to another order that costs at most as much. False: there is no such money, and
   * nothing was written.
   */
  async takeOver(tx, paymentId, order) {
    const rows = await tx.query(
      `UPDATE payment SET opened_for = coalesce(opened_for, rid), rid = $2, pays = true, updated_at = clock_timestamp()
       WHERE payment_id = $1 AND state = 'CAPTURED' AND NOT pays AND amount >= $3 AND currency = $4
         AND NOT EXISTS (SELECT FROM refund r WHERE r.payment_id = payment.payment_id) RETURNING payment_id`,
      [paymentId, order.rid, order.amount, order.currency],
    );
    return rows.length > 0;
  }
  /** The names of the providers of a sale's payments. */
  async providersOf(saleId) {
    const rows = await this.database.query({
      name: 'payment-providers',
      text: 'SELECT DISTINCT provider FROM payment WHERE sale_id = $1',
      values: [saleId],
    });
    return rows.map((row) => row.provider);
  }
};
PaymentStore = __decorate([Injectable(), __metadata('design:paramtypes', [Database])], PaymentStore);
export { PaymentStore };
//# sourceMappingURL=payment.store.js.map
