import {
  returnedBy,
  type Span,
  type WalletPayment,
  type WalletTrade,
  type WalletTrades,
} from '@floodgate/payment-providers';
import { Database, stateIs, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { paymentColumns, paymentOrderOf, type PaymentRow } from '../money-records/payment.store.js';

const tradeSql = `coalesce(p.wallet, '{}')`;

/** Keeps the trades in the column `wallet` of the payments. */
@Injectable()
export class WalletTradeStore implements WalletTrades {
  constructor(private readonly database: Database) {}

  async find(paymentId: string): Promise<WalletPayment | null> {
    return (await this.findAll([paymentId]))[0] ?? null;
  }

  async findAll(paymentIds: readonly string[]): Promise<(WalletPayment | null)[]> {
    const rows = await this.database.query<PaymentRow & { trade: WalletTrade }>({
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

  async begin(paymentId: string, way: string, number: number, before: WalletTrade): Promise<boolean> {
    const rows = await this.database.query({
      name: 'wallet-begin',
      text: `UPDATE payment p SET wallet = ${tradeSql} || jsonb_build_object('way', $2::text, 'number', $3::int)
        WHERE p.payment_id = $1 AND ${stateIs('p.state', 'STARTING', 'OPEN')} AND NOT ${tradeSql} ? 'isClosed'
          AND p.wallet->>'way' IS NOT DISTINCT FROM $4 AND coalesce((p.wallet->>'number')::int, 0) = $5 RETURNING p.payment_id`,
      values: [paymentId, way, number, before.way ?? null, before.number ?? 0],
    });
    return rows.length > 0;
  }

  async close(paymentId: string): Promise<WalletTrade | null> {
    const [row] = await this.database.query<{ trade: WalletTrade }>({
      name: 'wallet-close',
      text: `UPDATE payment p SET wallet = ${tradeSql} || '{"isClosed": true}' WHERE p.payment_id = $1 RETURNING p.wallet AS trade`,
      values: [paymentId],
    });
    return row?.trade ?? null;
  }

  async noteRefund(paymentId: string, id: string, amount: number): Promise<number | null> {
    await this.database.query({
      name: 'wallet-note-refund',
      text: `UPDATE payment p SET wallet = jsonb_set(${tradeSql}, '{refunds}',
          coalesce(p.wallet->'refunds', '[]') || jsonb_build_object('id', $2::text, 'amount', $3::bigint))
        WHERE p.payment_id = $1 AND NOT coalesce(p.wallet->'refunds', '[]') @> jsonb_build_array(jsonb_build_object('id', $2::text))`,
      values: [paymentId, id, amount],
    });
    const refunds = (await this.find(paymentId))?.trade.refunds;
    return refunds ? returnedBy(refunds.slice(0, refunds.findIndex((one) => one.id === id) + 1)) : null;
  }

  async noteReturned(paymentId: string, returned: number): Promise<void> {
    await this.database.query({
      name: 'wallet-note-returned',
      text: `UPDATE payment p SET wallet = ${tradeSql} || jsonb_build_object('returned', $2::bigint)
        WHERE p.payment_id = $1 AND $2 > coalesce((p.wallet->>'returned')::bigint, 0) AND $2 <= p.amount`,
      values: [paymentId, returned],
    });
  }

  async choose(paymentId: string, tradeNo: string): Promise<string> {
    const [row] = await this.database.query<{ tradeNo: string }>({
      name: 'wallet-choose',
      text: `UPDATE payment p SET wallet = jsonb_build_object('tradeNo', $2::text) || p.wallet WHERE p.payment_id = $1
        RETURNING p.wallet->>'tradeNo' AS "tradeNo"`,
      values: [paymentId, tradeNo],
    });
    return row?.tradeNo ?? tradeNo;
  }

  async addSecondCharge(paymentId: string, secondId: string, tradeNo: string): Promise<void> {
    await this.database.query({
      name: 'wallet-add-second-charge',
      text: `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, expires_at, next_ask_at, wallet)
        SELECT $2, p.sale_id, coalesce(p.opened_for, p.rid), p.provider, p.amount, p.currency, 'CLOSED', p.expires_at, clock_timestamp(),
          jsonb_build_object('way', p.wallet->'way', 'isClosed', true, 'tradeNo', $3::text)
        FROM payment p WHERE p.payment_id = $1 ON CONFLICT (payment_id) DO NOTHING`,
      values: [paymentId, secondId, tradeNo],
    });
  }

  async ofOrders(provider: string, orderPrefix: string): Promise<string[]> {
    return this.ids(
      `p.sale_id = split_part($2, '.', 1) AND starts_with(coalesce(p.opened_for, p.rid), $2)`,
      provider,
      orderPrefix,
    );
  }

  async changed(provider: string, { fromMs, untilMs }: Span): Promise<string[]> {
    const times = [fromMs, untilMs].map((ms) => String(ms / 1_000));
    const within = 'p.updated_at >= to_timestamp($2::float8) AND p.updated_at < to_timestamp($3::float8)';
    return [
      ...(await this.ids(`p.state IN ('CAPTURED', 'REFUNDED') AND ${within}`, provider, ...times)),
      ...(await this.ids(`p.state = 'OPEN' AND ${within}`, provider, ...times)),
    ];
  }

  async firstMovedMs(provider: string): Promise<number | null> {
    const [row] = await this.database.query<{ firstMs: number | null }>({
      name: 'wallet-first-moved',
      text: `SELECT (extract(epoch FROM min(updated_at)) * 1000)::float8 AS "firstMs" FROM payment
        WHERE provider = $1 AND state IN ('CAPTURED', 'REFUNDED')`,
      values: [provider],
    });
    return row?.firstMs ?? null;
  }

  async spanOf(provider: string, orderPrefix: string): Promise<Span | null> {
    const [row] = await this.database.query<{ fromMs: number | null; untilMs: number }>({
      name: 'wallet-span',
      text: `SELECT (extract(epoch FROM min(created_at)) * 1000)::float8 AS "fromMs",
          (extract(epoch FROM max(greatest(created_at, expires_at))) * 1000)::float8 AS "untilMs"
        FROM payment WHERE provider = $1 AND sale_id = $2`,
      values: [provider, orderPrefix.split('.')[0]],
    });
    return row && row.fromMs !== null ? { fromMs: row.fromMs, untilMs: row.untilMs } : null;
  }

  private async ids(condition: string, provider: string, ...values: string[]): Promise<string[]> {
    const rows = await this.database.query<{ id: string }>(
      `SELECT p.payment_id AS id FROM payment p WHERE p.provider = $1 AND p.wallet ? 'way' AND ${condition}`,
      [provider, ...values],
    );
    return rows.map(({ id }) => id);
  }
}
