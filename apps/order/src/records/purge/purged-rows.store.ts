import { crashPoint, Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { lockQueue } from '../../queue/state/queue-row.js';
import { compactTotals } from '../../stock/inventory/stock-position.store.js';
import { keepUnserved } from '../overview/read-figures.js';

/** Rows per statement. With 50,000 orders the slowest took 0.3 s on a busy machine, and it holds no lock that others wait for. */
const rowsMax = 2_000;

/** One statement that deletes up to {@link rowsMax} rows and returns each of them. `$1`: the sale. */
const rowsOf = (table: string, where: string): string =>
  `DELETE FROM ${table} WHERE ctid = ANY (ARRAY(SELECT t.ctid FROM ${table} t WHERE ${where} LIMIT ${rowsMax})) RETURNING 1`;
const ofSale = (table: string, more = ''): string => rowsOf(table, `t.sale_id = $1${more}`);

const ofPayments = 'EXISTS (SELECT FROM payment p WHERE p.payment_id = t.payment_id AND p.sale_id = $1)';
/** Order ids begin with the sale's id and a dot. In their byte order, a slash is the next character. */
const ofOrders = (column: string): string => `t.${column} >= $1 || '.' AND t.${column} < $1 || '/'`;
const inPools = 'pool_id IN (SELECT pool_id FROM code_pool WHERE sale_id = $1)';

/**
 * Deletes payments. The ids of unpaid payments are kept in `purged_payment` for a while, because a provider may still
 * capture one.
 */
const payments = `WITH gone AS (
    DELETE FROM payment WHERE ctid = ANY (ARRAY(SELECT t.ctid FROM payment t WHERE t.sale_id = $1
      AND NOT EXISTS (SELECT FROM refund r WHERE r.payment_id = t.payment_id)
        AND NOT EXISTS (SELECT FROM reacquisition q WHERE q.payment_id = t.payment_id)
      AND NOT EXISTS (SELECT FROM replaced_payment d WHERE d.payment_id = t.payment_id) LIMIT ${rowsMax}))
    RETURNING payment_id, provider, state),
  kept AS (INSERT INTO purged_payment (payment_id, provider) SELECT payment_id, provider FROM gone
    WHERE state NOT IN ('CAPTURED', 'REFUNDED') ON CONFLICT DO NOTHING)
  SELECT 1 FROM gone`;

const orders = `WITH gone AS (
    DELETE FROM orders WHERE ctid = ANY (ARRAY(SELECT t.ctid FROM orders t WHERE t.sale_id = $1
      AND NOT EXISTS (SELECT FROM payment p WHERE p.sale_id = t.sale_id AND p.rid = t.rid) LIMIT ${rowsMax}))
    RETURNING rid, account_id),
  keys AS (DELETE FROM idempotency_key k USING gone WHERE k.account_id = gone.account_id AND k.subject = gone.rid)
  SELECT 1 FROM gone`;

/**
 * A code that a buyer has got keeps its fingerprint, so that it cannot be imported and sold again. Its text, its item and its buyer
 * are removed.
 */
const usedCodes = `UPDATE code SET sealed = '', owner = 'purged', redeemed_at = NULL WHERE code_id = ANY (ARRAY(
    SELECT code_id FROM code WHERE ${inPools} AND owner <> 'purged' LIMIT ${rowsMax})) RETURNING 1`;
const freeCodes = `DELETE FROM code
  WHERE code_id = ANY (ARRAY(SELECT code_id FROM code WHERE ${inPools} AND state = 'FREE' LIMIT ${rowsMax}))
  RETURNING 1`;

/** These rows are deleted first. Until its order is deleted, a late payment is refunded like any other. */
const withOrders: readonly string[] = [
  ofSale('partner_order'),
  ofSale('shop_order'),
  rowsOf(
    'payment_event',
    `t.received_at >= (SELECT min(created_at) FROM payment WHERE sale_id = $1)
      AND t.received_at < (SELECT max(updated_at) + interval '1 hour' FROM payment WHERE sale_id = $1) AND ${ofPayments}`,
  ),
  rowsOf('replaced_payment', ofPayments),
  ofSale('reported_refund'),
  ofSale('reacquisition', ` AND t.state <> 'WAITING'`),
  rowsOf('refund', `t.state = 'DONE' AND ${ofPayments}`),
  payments,
  orders,
];

/** Deleting entries writes their history and demand, so those tables follow `queue_entry`. */
const ofQueue: readonly string[] = [
  'queue_grant',
  'queue_entry',
  'queue_entry_history',
  'queue_need',
  'queue_demand',
  'earlier_waitlist',
  'queue_round',
  'last_place',
  'queue_place',
  'sale_draw',
  'queue',
].map((table) => ofSale(table));

/**
 * These rows are deleted last, in this sequence: rows before the rows that they refer to, and counters before the
 * chain, because a job would otherwise continue the chain.
 */
const afterOrders: readonly string[] = [
  rowsOf(
    'stripe_session',
    `${ofOrders('order_id')} AND NOT EXISTS (SELECT FROM purged_payment u WHERE u.payment_id = t.payment_id)`,
  ),
  rowsOf('outside_money', ofOrders('order_id')),
  rowsOf('settlement_difference', ofOrders('order_id')),
  usedCodes,
  freeCodes,
  rowsOf('code_import_chunk', `t.${inPools}`),
  rowsOf('sale_export_page', 't.export_id IN (SELECT export_id FROM sale_export WHERE sale_id = $1)'),
  rowsOf('code_event', ofOrders('owner')),
  ...[
    'code_claim',
    'code_pool',
    'account_usage',
    'unseen_order',
    'unemailed_win',
    'payment_reminder',
    'forgiven_order',
    'order_country',
    'move',
    'old_move',
    'buyer_withdrawal',
    'offer_title',
    'offer_item',
    'offer_price',
    'excluded_account',
    'exclusion',
    'raffle',
    'raffle_item',
    'raffle_block',
    'raffle_entry',
    'stock_change',
    'sale_export',
  ].map((table) => ofSale(table)),
  ...ofQueue,
  ofSale('dead_letter', ` AND t.state <> 'waiting'`),
  ...['ledger_sealed', 'lane', 'sale_item', 'sale_archive', 'sale'].map((table) => ofSale(table)),
];

/** Deletes all rows of a sale in this service, except the record that it was purged. */
@Injectable()
export class PurgedRowsStore {
  constructor(private readonly database: Database) {}

  /** False: some rows cannot be deleted yet, or the service stops. */
  async delete(saleId: string, stopping: AbortSignal): Promise<boolean> {
    if (!(await this.runAll(withOrders, saleId, stopping)) || (await this.hasOrders(saleId))) return false;
    await this.takeOutOfCounts(saleId);
    for (const table of ['ledger_chain', 'ledger_batch', 'ledger_row'])
      if (!(await this.repeat(stopping, () => this.deleteLedger(table, saleId)))) return false;
    return this.runAll(afterOrders, saleId, stopping);
  }

  /** Deletes the entries that got nothing. Their requests stay in `queue_entry_history`, under a pseudonym. */
  async deleteWaitingEntries(saleId: string, stopping: AbortSignal): Promise<boolean> {
    await keepUnserved(this.database, saleId);
    return this.repeat(stopping, () =>
      this.database.transaction(async (tx) => {
        await lockQueue(tx, saleId);
        return tx.query(ofSale('queue_entry', ' AND t.rid IS NULL'), [saleId]);
      }),
    );
  }

  private async runAll(statements: readonly string[], saleId: string, stopping: AbortSignal): Promise<boolean> {
    for (const statement of statements)
      if (!(await this.repeat(stopping, () => this.database.query(statement, [saleId])))) return false;
    return true;
  }

  /** Repeats a statement until it has deleted all of its rows. False: the service stops. */
  private async repeat(stopping: AbortSignal, step: () => Promise<unknown[]>): Promise<boolean> {
    while (!stopping.aborted) {
      const rows = await step();
      crashPoint('purge.after-step');
      if (rows.length < rowsMax) return true;
    }
    return false;
  }

  private async hasOrders(saleId: string): Promise<boolean> {
    return (await this.database.query('SELECT FROM orders WHERE sale_id = $1 LIMIT 1', [saleId])).length > 0;
  }

  /**
   * The stock on the shelf is computed from the last count and from the units that sales have sold since. So the units
   * of this sale are removed from both at once.
   */
  private async takeOutOfCounts(saleId: string): Promise<void> {
    await this.database.transaction(async (tx) => {
      await tx.query(
        `SELECT FROM stock_count
         WHERE (merchant_id, sku_id) IN (SELECT s.merchant_id, i.sku_id FROM sale s JOIN sale_item i USING (sale_id)
           WHERE sale_id = $1)
         ORDER BY sku_id FOR UPDATE`,
        [saleId],
      );
      await tx.query(
        `WITH gone AS (DELETE FROM lane_item WHERE sale_id = $1 RETURNING item_id, sold + burned AS units),
           skus AS (SELECT s.merchant_id, i.sku_id, sum(gone.units) AS units FROM gone
             JOIN sale_item i ON i.sale_id = $1 AND i.item_id = gone.item_id
             JOIN sale s ON s.sale_id = $1 GROUP BY s.merchant_id, i.sku_id)
         UPDATE stock_count c SET gone_before = gone_before - skus.units FROM skus
         WHERE c.merchant_id = skus.merchant_id AND c.sku_id = skus.sku_id`,
        [saleId],
      );
      await compactTotals(tx, saleId);
    });
  }

  /**
   * No role has the right to delete ledger entries, not even the owner of the tables. This transaction grants the right
   * to itself, and revokes it before the commit.
   */
  private async deleteLedger(table: string, saleId: string): Promise<unknown[]> {
    return this.database.transaction(async (tx) => {
      // Two transactions cannot change the rights of a table at the same time.
      await tx.query(`SELECT pg_advisory_xact_lock(hashtextextended('purge ' || current_schema(), 0))`);
      await tx.query(`SET LOCAL floodgate.purging = 'on'; GRANT DELETE ON ${table} TO CURRENT_USER`);
      const rows = await tx.query(ofSale(table), [saleId]);
      await tx.query(`REVOKE DELETE ON ${table} FROM CURRENT_USER`);
      return rows;
    });
  }
}
