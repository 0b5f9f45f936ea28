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
import { returnedBy } from '@floodgate/payment-providers';
import { Database, stateIs, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { paymentColumns, paymentOrderOf } from '../books/payment.store.js';
const tradeSql = `coalesce(p.wallet, '{}')`;
/** Keeps the trades in the column `wallet` of the payments. */
let WalletTradeStore = class WalletTradeStore {
  constructor(database) {
    this.database = database;
  }
  async find(paymentId) {
    return (await this.findAll([paymentId]))[0] ?? null;
  }
  async findAll(paymentIds) {
    const rows = await this.database.query({
      name: 'wallet-find',
      text: `SELECT ${paymentColumns}, ${tradeSql} AS trade FROM unnest($1::text[]) AS w (payment_id)
        JOIN LATERAL (SELECT * FROM payment WHERE payment_id = w.payment_id OFFSET 0) AS p ON true`,
      values: [texts(paymentIds)],
    });
    const found = new Map(
      rows.map((row) => [
        row.paymentId,
        { order: paymentOrderOf(row), isRefunded: row.state === 'REFUNDED', trade: row.trade },
      ]),
    );
    return paymentIds.map((paymentId) => found.get(paymentId) ?? null);
  }
  async begin(paymentId, way, number, before) {
    const rows = await this.database.query({
      name: 'wallet-begin',
      text: `UPDATE payment p SET wallet = ${tradeSql} || jsonb_build_object('way', $2::text, 'number', $3::int)
        WHERE p.payment_id = $1 AND ${stateIs('p.state', 'STARTING', 'OPEN')} AND NOT ${tradeSql} ? 'isClosed'
          AND p.wallet->>'way' IS NOT DISTINCT FROM $4 AND coalesce((p.wallet->>'number')::int, 0) = $5 RETURNING p.payment_id`,
      values: [paymentId, way, number, before.way ?? null, before.number ?? 0],
    });
    return rows.length > 0;
  }
  async close(paymentId) {
    const [row] = await this.database.query({
      name: 'wallet-close',
      text: `UPDATE payment p SET wallet = ${tradeSql} || '{"isClosed": true}' WHERE p.payment_id = $1 RETURNING p.wallet AS trade`,
      values: [paymentId],
    });
    return row?.trade ?? null;
  }
  async noteRefund(paymentId, id, amount) {
    await this.database.query({
      name: 'wallet-note-refund',
      text: `UPDATE payment p SET wallet = jsonb_set(${tradeSql}, '{refunds}', coalesce(p.wallet->'refunds', '[]') || jsonb_build_object('id', $2::text, 'amount', $3::bigint))
        WHERE p.payment_id = $1 AND NOT coalesce(p.wallet->'refunds', '[]') @> jsonb_build_array(jsonb_build_object('id', $2::text))`,
      values: [paymentId, id, amount],
    });
    const refunds = (await this.find(paymentId))?.trade.refunds;
    return refunds ? returnedBy(refunds.slice(0, refunds.findIndex((one) => one.id === id) + 1)) : null;
  }
  async noteReturned(paymentId, returned) {
    await this.database.query({
      name: 'wallet-note-returned',
      text: `UPDATE payment p SET wallet = ${tradeSql} || jsonb_build_object('returned', $2::bigint)
        WHERE p.payment_id = $1 AND $2 > coalesce((p.wallet->>'returned')::bigint, 0) AND $2 <= p.amount`,
      values: [paymentId, returned],
    });
  }
  async choose(paymentId, tradeNo) {
    const [row] = await this.database.query({
      name: 'wallet-choose',
      text: `UPDATE payment p SET wallet = jsonb_build_object('tradeNo', $2::text) || p.wallet WHERE p.payment_id = $1 RETURNING p.wallet->>'tradeNo' AS "tradeNo"`,
      values: [paymentId, tradeNo],
    });
    return row?.tradeNo ?? tradeNo;
  }
  async addSecondCharge(paymentId, secondId, tradeNo) {
    await this.database.query({
      name: 'wallet-add-second-charge',
      text: `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, expires_at, next_ask_at, wallet)
        SELECT $2, p.sale_id, coalesce(p.opened_for, p.rid), p.provider, p.amount, p.currency, 'CLOSED', p.expires_at, clock_timestamp(),
          jsonb_build_object('way', p.wallet->'way', 'isClosed', true, 'tradeNo', $3::text)
        FROM payment p WHERE p.payment_id = $1 ON CONFLICT (payment_id) DO NOTHING`,
      values: [paymentId, secondId, tradeNo],
    });
  }
  async ofOrders(provider, orderPrefix) {
    return this.ids(
      `p.sale_id = split_part($2, '.', 1) AND starts_with(coalesce(p.opened_for, p.rid), $2)`,
      provider,
      orderPrefix,
    );
  }
  async changed(provider, { fromMs, untilMs }) {
    const times = [fromMs, untilMs].map((ms) => String(ms / 1_000));
    const within = 'p.updated_at >= to_timestamp($2::float8) AND p.updated_at < to_timestamp($3::float8)';
    return [
      ...(await this.ids(`p.state IN ('CAPTURED', 'REFUNDED') AND ${within}`, provider, ...times)),
      ...(await this.ids(`p.state = 'OPEN' AND ${within}`, provider, ...times)),
    ];
  }
  async firstMovedMs(provider) {
    const [row] = await this.database.query({
      name: 'wallet-first-moved',
      text: `SELECT (extract(epoch FROM min(updated_at)) * 1000)::float8 AS "firstMs" FROM payment
        WHERE provider = $1 AND state IN ('CAPTURED', 'REFUNDED')`,
      values: [provider],
    });
    return row?.firstMs ?? null;
  }
  async spanOf(provider, saleId) {
    const [row] = await this.database.query({
      name: 'wallet-span',
      text: `SELECT (extract(epoch FROM min(created_at)) * 1000)::float8 AS "fromMs",
          (extract(epoch FROM max(greatest(created_at, expires_at))) * 1000)::float8 AS "untilMs"
        FROM payment WHERE provider = $1 AND sale_id = $2`,
      values: [provider, saleId],
    });
    return row && row.fromMs !== null ? { fromMs: row.fromMs, untilMs: row.untilMs } : null;
  }
  async ids(condition, provider, ...values) {
    const rows = await this.database.query(
      `SELECT p.payment_id AS id FROM payment p WHERE p.provider = $1 AND p.wallet ? 'way' AND ${condition}`,
      [provider, ...values],
    );
    return rows.map(({ id }) => id);
  }
};
WalletTradeStore = __decorate([Injectable(), __metadata('design:paramtypes', [Database])], WalletTradeStore);
export { WalletTradeStore };
//# sourceMappingURL=wallet-trade.store.js.map
