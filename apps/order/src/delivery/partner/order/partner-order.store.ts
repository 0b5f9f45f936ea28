import type { Money } from '@floodgate/contracts';
import { Batcher, Database, pauseBetweenBatchesMs, type BatcherOptions, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { moneySql } from '../../../purchase/money/payment-money.js';
import { addTasksSql } from '../../../purchase/order/notify-partner.js';
import { CodeCipher, type SealedCode } from '../../../stock/codes/pool/code-cipher.js';
import type { Change } from './next-step.js';
import {
  inLockOrder,
  keyText,
  keyValues,
  type OrderKey,
  type PartnerOrder,
  type VoucherPlace,
  type Voucher,
} from './partner-order.js';

/** An order as the first call about it creates it. */
export interface NewOrder extends Pick<PartnerOrder, 'partner' | 'orderId' | 'state' | 'skuId' | 'quantity'> {
  reason?: PartnerOrder['reason'];
  place?: VoucherPlace;
  rids: string[];
  paid?: Money | null;
}

type StoredCode = SealedCode & { codeId: number; poolId: number; isRedeemed: boolean };
type Row = Omit<PartnerOrder, 'vouchers'> & { vouchers: (Omit<Voucher, 'codes'> & { codes: StoredCode[] })[] };

const together: BatcherOptions = {
  sizeMax: 256,
  batchesInFlightMax: 1,
  gathers: true,
  paceMs: (tookMs) => pauseBetweenBatchesMs(20, tookMs),
};
const secondsAgo = (column: string): string => `extract(epoch FROM clock_timestamp() - ${column})::float8`;
/** The orders `$1`, `$2`, each looked up by its key. */
const eachOrder = (fence: string): string => `unnest($1::text[], $2::text[]) AS w (partner, order_id)
  JOIN LATERAL (SELECT * FROM partner_order WHERE partner = w.partner AND order_id = w.order_id ${fence}) AS o ON true`;

/** A refund may have returned the first code to its pool, so it is also found by its id. */
const vouchersSql = `SELECT coalesce(json_agg(json_build_object('rid', v.rid, 'alias', v.alias,
    'order', CASE WHEN r.rid IS NOT NULL THEN json_build_object('state', r.state, 'reason', r.reason, 'payByMs',
      extract(epoch FROM r.pay_by) * 1000, 'amount', r.amount, 'currency', r.currency) END,
    'money', (SELECT json_build_object('paymentId', b.payment_id, 'orderId', b.order_id, 'amount', b.amount, 'currency',
        b.currency, 'returned', b.returned,
        'returnedSurplus', b.returned_surplus, 'state', p.state, 'taken', m.taken, 'parts', m.parts, 'isRestReturned',
          m.parts > 0 AND EXISTS (SELECT FROM refund WHERE payment_id = p.payment_id AND NOT is_part
          AND state = 'DONE'))
      FROM outside_money b JOIN LATERAL (SELECT * FROM payment WHERE payment_id = b.payment_id OFFSET 0) AS p ON true JOIN ${moneySql}
      WHERE o.asked_at IS NOT NULL AND b.order_id = v.rid AND b.reference = o.order_id),
    'codes', (SELECT coalesce(json_agg(json_build_object('codeId', code_id, 'poolId', pool_id, 'fingerprint',
        encode(fingerprint, 'hex'), 'keyId', key_id,
        'sealed', encode(sealed, 'hex'), 'isRedeemed', state = 'REDEEMED' AND owner = v.rid)
        ORDER BY owner IS DISTINCT FROM v.rid, state = 'BURNED', code_id = v.code_id), '[]')
      FROM code WHERE r.state IN ('FULFILLED', 'REFUNDING', 'CLOSED') AND (owner = v.rid OR code_id = v.code_id))
  ) ORDER BY v.number), '[]') FROM unnest(o.rids, o.code_ids, o.aliases) WITH ORDINALITY AS v (rid, code_id, alias, number)
    LEFT JOIN LATERAL (SELECT * FROM orders WHERE sale_id = o.sale_id AND rid = v.rid OFFSET 0) AS r ON true`;

/** The orders of partners. Calls that come together share their statements. */
@Injectable()
export class PartnerOrderStore {
  private readonly finder = new Batcher<OrderKey, PartnerOrder | null>(
    (keys) => this.read(this.database, keys),
    together,
  );
  private readonly noter = new Batcher<NewOrder, void>((orders) => this.noteAll(this.database, orders), together);

  constructor(
    private readonly database: Database,
    private readonly cipher: CodeCipher,
  ) {}

  find(key: OrderKey): Promise<PartnerOrder | null> {
    return this.finder.request(key);
  }

  /** Creates the order, unless it exists. An issue of the same vouchers makes a pre-order ISSUING. Such an order gets a task. */
  note(order: NewOrder): Promise<void> {
    return this.noter.request(order);
  }

  /**
   * As {@link note}, in an activity that allows each buyer one session. Refuses the order with `LIMIT_REACHED` if its buyer has an order
   * in another session that is not closed, or is getting one.
   * @param accounts the buyer's account in each session
   */
  async noteInOneSession(order: NewOrder, accounts: readonly string[]): Promise<void> {
    await this.database.transaction(async (tx) => {
      // Two calls for one buyer share at least one account, also if only one of them knows a new session.
      await tx.query('SELECT pg_advisory_xact_lock(hashtextextended(account, 0)) FROM unnest($1::text[]) AS account', [
        accounts,
      ]);
      await this.noteAll(tx, [order]);
      await tx.query(
        `UPDATE partner_order o SET state = CASE o.state WHEN 'ISSUING' THEN 'FAILED' ELSE 'REFUSED' END, reason = 'LIMIT_REACHED'
         WHERE o.partner = $1 AND o.order_id = $2 AND o.state IN ('PRE_ORDERED', 'ISSUING') AND (
           EXISTS (SELECT FROM orders r WHERE r.account_id = ANY($3) AND r.sale_id <> o.sale_id AND r.state <> 'CLOSED')
           OR EXISTS (SELECT FROM partner_order p WHERE p.account_id = ANY($3) AND p.sale_id <> o.sale_id AND p.state = 'ISSUING'))`,
        [order.partner, order.orderId, accounts],
      );
    });
  }

  /** Call it after the lane's lock. Returns the ids of the vouchers' orders. */
  async lock(tx: Transaction, keys: readonly OrderKey[]): Promise<string[]> {
    const rows = await tx.query<{ rids: string[] }>({
      name: 'partner-order-lock',
      text: `SELECT o.rids FROM ${eachOrder('FOR UPDATE')}`,
      values: keyValues(keys),
    });
    return rows.flatMap(({ rids }) => rids);
  }

  /** Returns the orders in the sequence of the keys; null where there is none. */
  async read(from: Transaction | Database, keys: readonly OrderKey[]): Promise<(PartnerOrder | null)[]> {
    const rows = await from.query<Row>({
      name: 'partner-order-read',
      text: `SELECT o.partner, o.order_id AS "orderId", o.state, o.reason, o.sku_id AS "skuId", o.quantity, o.paid,
          CASE WHEN o.sale_id IS NOT NULL THEN json_build_object('saleId', o.sale_id, 'itemId', o.item_id, 'lane',
            o.lane, 'accountId', o.account_id) END AS place,
          ${secondsAgo('o.asked_at')} AS "askedSecondsAgo", ${secondsAgo('o.renewed_at')} AS "renewedSecondsAgo",
          (SELECT version FROM partner_task WHERE partner = o.partner AND order_id = o.order_id) AS "taskVersion",
            (${vouchersSql}) AS vouchers
        FROM ${eachOrder('OFFSET 0')}`,
      values: keyValues(keys),
    });
    const found = new Map(rows.map((row) => [keyText(row), this.decrypted(row)]));
    return keys.map((key) => found.get(keyText(key)) ?? null);
  }

  /** The rows must be locked. */
  async change(tx: Transaction, rows: readonly (OrderKey & NonNullable<Change['row']>)[]): Promise<void> {
    if (rows.length === 0) return;
    await tx.query({
      name: 'partner-order-change',
      text: `UPDATE partner_order t SET state = coalesce(n.state, t.state), reason = n.reason,
          rids = coalesce(n.rids, t.rids), code_ids = coalesce(n."codeIds", t.code_ids),
          aliases = coalesce(n.aliases, t.aliases), renewed_at = CASE WHEN n.rids IS NULL THEN t.renewed_at ELSE clock_timestamp() END
        FROM json_to_recordset($1) AS n (partner text, "orderId" text, state text, reason text, rids text[],
          "codeIds" bigint[], aliases text[])
          JOIN LATERAL (SELECT ctid AS place FROM partner_order WHERE partner = n.partner AND order_id = n."orderId" OFFSET 0) AS o ON true
        WHERE t.ctid = o.place`,
      values: [JSON.stringify(rows)],
    });
  }

  private async noteAll(to: Database | Transaction, orders: readonly NewOrder[]): Promise<void[]> {
    // One statement can change a row only once.
    for (const round of roundsOf(orders))
      await to.query({
        name: 'partner-order-note',
        text: `WITH noted AS (
            INSERT INTO partner_order AS o (partner, order_id, state, reason, sku_id, quantity, sale_id, item_id, lane,
              account_id, rids, paid, asked_at)
            SELECT n.*, CASE WHEN n.state = 'ISSUING' THEN clock_timestamp() END
            FROM json_to_recordset($1) AS n (partner text, "orderId" text, state text, reason text,
              "skuId" text, quantity int, "saleId" text, "itemId" text, lane int, "accountId" text, rids text[], paid jsonb)
            ON CONFLICT (partner, order_id) DO UPDATE SET state = 'ISSUING', reason = NULL, paid = excluded.paid,
              asked_at = clock_timestamp()
              WHERE o.state IN ('PRE_ORDERED', 'REFUSED') AND excluded.state IN ('ISSUING', 'FAILED')
                AND (o.sku_id, o.quantity) = (excluded.sku_id, excluded.quantity)
            RETURNING partner, order_id, state)
          ${addTasksSql(`noted WHERE state = 'ISSUING'`, 'issue')}`,
        values: [JSON.stringify(inLockOrder(round).map(({ place, ...order }) => ({ ...order, ...place })))],
      });
    return orders.map(() => undefined);
  }

  private decrypted({ vouchers, ...order }: Row): PartnerOrder {
    const opened = ({ codeId, isRedeemed, poolId, ...sealed }: StoredCode) => ({
      codeId,
      isRedeemed,
      code: this.cipher.open(poolId, sealed),
    });
    return { ...order, vouchers: vouchers.map((voucher) => ({ ...voucher, codes: voucher.codes.map(opened) })) };
  }
}

/** Splits a batch into rounds in which no order is twice. */
export function roundsOf<T extends OrderKey>(all: readonly T[]): T[][] {
  const rounds: T[][] = [];
  for (const same of Map.groupBy(all, keyText).values())
    for (const [round, one] of same.entries()) (rounds[round] ??= []).push(one);
  return rounds;
}
