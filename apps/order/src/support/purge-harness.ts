import { readFileSync } from 'node:fs';
import path from 'node:path';
import { joinedDigest, type ResponseOf, type PurgeHindrance, type SaleProof } from '@floodgate/contracts';
import { Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import type { OrderHarness } from './order-harness.js';
import { exportableSale, SaleExportHarness, type ExportedOrders } from './sale-export-harness.js';

const pseudonym = 'a'.repeat(32);
const actor = { accountId: 'o-1', roles: ['operator'] };

/** A row for each table that the orders of the harness do not fill. `$1`: the sale. */
const moreRows = [
  `INSERT INTO refund (payment_id, sale_id, rid, amount, currency, reason, state)
     SELECT payment_id, sale_id, rid, amount, currency, 'r', 'DONE' FROM payment WHERE sale_id = $1 AND state = 'REFUNDED'`,
  `INSERT INTO reacquisition (payment_id, sale_id, rid, new_rid, state, reason)
   SELECT payment_id, sale_id, rid, rid, 'REFUNDED', 'r' FROM payment WHERE sale_id = $1 LIMIT 1`,
  `INSERT INTO replaced_payment (payment_id, next_attempt_at) SELECT payment_id, 'infinity' FROM payment WHERE sale_id = $1 LIMIT 1`,
  `INSERT INTO payment_event (provider, event_id, payment_id, type, body, outcome)
   SELECT 'sandbox', 'of ' || payment_id, payment_id, 't', '{}', 'mark-paid' FROM payment WHERE sale_id = $1`,
  `INSERT INTO stripe_session (payment_id, order_id) SELECT payment_id, rid FROM payment WHERE sale_id = $1`,
  `INSERT INTO outside_money (payment_id, order_id, amount, currency, reference, reported_by)
   SELECT payment_id, rid, amount, currency, 'r', 'm-1' FROM payment WHERE sale_id = $1`,
  `INSERT INTO reported_refund (payment_id, key, sale_id, report) VALUES ('shop-' || $1, 'k', $1, '{}')`,
  `INSERT INTO partner_order (partner, order_id, state, quantity, rids, sale_id) VALUES ('p', $1, 'FAILED', 1, '{}', $1)`,
  `INSERT INTO shop_order (order_number, merchant_id, sale_id, rid) VALUES ($1::text, 'm-1', $1, $1 || '.numbered')`,
  `INSERT INTO partner_task (partner, order_id, next_attempt_at) VALUES ('p', $1, 'infinity')`,
  `INSERT INTO dead_letter (id, queue, name, message_id, body, reason, first_error, last_error, attempts, state, sale_id, occurred_at)
     VALUES ('dl-' || $1, 'q', 'n', $1, '', 'r', 'e', 'e', 1, 'discarded', $1, clock_timestamp())`,
  `INSERT INTO stock_change (sale_id, rid, lane, item_id, delta, account_id, reason, state)
   VALUES ($1, $1 || '.change', 0, $1 || '-1', 1, 'o', 'r', 'REJECTED')`,
  `INSERT INTO idempotency_key (account_id, route, subject, key, fingerprint, status, body)
   SELECT account_id, 'cancel-order', rid, 'k', 'f', 200, '{}' FROM orders WHERE sale_id = $1`,
  `INSERT INTO code_merchant (merchant_id) VALUES ('m-1') ON CONFLICT DO NOTHING`,
  `INSERT INTO code_pool (sale_id, item_id, merchant_no) SELECT $1, $1 || '-1', merchant_no FROM code_merchant WHERE merchant_id = 'm-1'`,
  `INSERT INTO merchant_code (merchant_no, pool_id, fingerprint, key_id, sealed, state, owner)
     SELECT merchant_no, pool_id, convert_to(owner, 'UTF8'), 'k1', 'text', CASE WHEN owner = $1 || '.free' THEN 'FREE'
       ELSE 'ISSUED' END, nullif(owner, $1 || '.free')
     FROM code_pool CROSS JOIN unnest(ARRAY[$1 || '.free', $1 || '.used']) AS o (owner) WHERE sale_id = $1`,
  `INSERT INTO code_import_chunk (import_id, chunk, pool_id, actor) SELECT gen_random_uuid(), 1, pool_id, 'm-1'
   FROM code_pool WHERE sale_id = $1`,
  `INSERT INTO code_event (event, actor, owner) VALUES ('redeemed', 'm-1', $1 || '.used')`,
  `INSERT INTO code_claim (sale_id, rid, items, state) SELECT sale_id, rid, '[]', 'ISSUED' FROM orders WHERE sale_id = $1 LIMIT 1`,
  `INSERT INTO attempt_tally VALUES ($1, gen_random_uuid(), 1, '{}', '{}')`,
  `INSERT INTO sale_total VALUES ($1, 0, now(), '1 second')`,
  `INSERT INTO sale_draw (sale_id, joined, digest) VALUES ($1, 1, '${joinedDigest([pseudonym])}')`,
  `INSERT INTO last_place VALUES ($1, $1 || '-1', 1)`,
  `INSERT INTO queue_place (sale_id, pseudonym, in_draw, rank) VALUES ($1, '${pseudonym}', true, 1)`,
  `INSERT INTO queue (sale_id, phase, draw_lead_ms, draw_at_ms) VALUES ($1, 'over', 0, 0)`,
  `INSERT INTO queue_entry (sale_id, account_id, ip_hash, items, pseudonym, rank, since)
   SELECT sale_id, 'waiting', '', items, '${pseudonym}', 1, nextval('queue_clock') FROM orders WHERE sale_id = $1 LIMIT 1`,
  `UPDATE queue_entry SET since = nextval('queue_clock') WHERE sale_id = $1`,
  `INSERT INTO earlier_waitlist VALUES ($1, 0, 0, false)`,
  `INSERT INTO queue_round (sale_id, at_ms, ledger_entries, free, grants) SELECT $1, 0, count(*), '{}', '[]' FROM ledger WHERE sale_id = $1`,
  `INSERT INTO raffle (sale_id, telling, told_until) VALUES ($1, 'over', NULL)`,
  `INSERT INTO offer_title VALUES ($1, 9, now(), 'Sale')`,
  `INSERT INTO offer_item VALUES ($1, $1 || '-1', 9, now(), 'Mug')`,
  `INSERT INTO offer_price VALUES ($1, $1 || '-1', 9, 'infinity', 'infinity', 1)`,
  `WITH added AS (INSERT INTO exclusion (exclusion_id, sale_id, merchant_id, accounts, reason, created_by)
     VALUES (gen_random_uuid(), $1, 'merchant', 1, 'Resells', 'merchant') RETURNING exclusion_id, sale_id)
   INSERT INTO excluded_account SELECT *, 'reseller' FROM added`,
  `INSERT INTO raffle_block VALUES ($1, 'a', 0, '')`,
  `INSERT INTO raffle_item VALUES ($1, $1 || '-1', 1)`,
  `INSERT INTO old_move (sale_id, rid) SELECT sale_id, rid FROM orders WHERE sale_id = $1 AND state = 'PAID'`,
  `INSERT INTO order_country (sale_id, rid, country) SELECT sale_id, rid, 'AT' FROM orders WHERE sale_id = $1`,
  `INSERT INTO unseen_order (sale_id, pseudonym, rid) VALUES ($1, '${pseudonym}', $1 || '.unseen')`,
  `INSERT INTO unemailed_win (sale_id, rid) VALUES ($1, $1 || '.unemailed')`,
  `INSERT INTO payment_reminder (sale_id, rid, check_at) VALUES ($1, $1 || '.unreminded', 'infinity')`,
  `INSERT INTO forgiven_order (sale_id, rid) SELECT sale_id, rid FROM orders WHERE sale_id = $1 AND state = 'CLOSED'`,
  `INSERT INTO move (sale_id, rid, number, item_id, quantity, kind, cause)
     SELECT sale_id, rid, 1, $1 || '-1', 1, 'dropped', 'missing' FROM orders WHERE sale_id = $1 AND state = 'CLOSED'
       AND paid_at IS NOT NULL LIMIT 1`,
  `INSERT INTO queue_entry (sale_id, account_id, ip_hash, items) SELECT sale_id, account_id, '', items
   FROM orders WHERE sale_id = $1 LIMIT 1`,
  `INSERT INTO buyer_withdrawal (sale_id, rid, number, items, answered_at) SELECT sale_id, rid, 1, '[]', now()
   FROM orders WHERE sale_id = $1 AND state = 'PAID'`,
  `INSERT INTO settlement (id, provider, trigger, state) VALUES (md5($1), 'sandbox', 'asked', 'different')`,
  `INSERT INTO settlement_difference (settlement_id, order_id, payment_id, kind, here, there)
   VALUES (md5($1), $1 || '.x', '', 'state', 'h', 't')`,
];

/** The sale is a race, so the verifier refuses its export if it has this row. */
const entryRow = `INSERT INTO raffle_entry (sale_id, pseudonym, account_id, mailbox, item_id, entered_at)
  VALUES ($1, '${pseudonym}', 'a', 'a', $1 || '-1', now())`;

/** A sale that may be purged, and its export. */
export interface EndedSale {
  saleId: string;
  orders: ExportedOrders;
  dir: string;
  proof: SaleProof;
}

/** The order service with ended sales that have left Redis. */
export class PurgeHarness {
  private constructor(readonly exports: SaleExportHarness) {}

  static async start(): Promise<PurgeHarness> {
    return new PurgeHarness(await SaleExportHarness.start());
  }

  get at(): OrderHarness {
    return this.exports.at;
  }

  stop(): Promise<void> {
    return this.exports.stop();
  }

  /** A sale with rows in every table, archived as if it had ended long ago, and exported. */
  async ended({ hasEntry = true } = {}): Promise<EndedSale> {
    const { at } = this;
    const orders = await exportableSale(at);
    const { saleId, rid } = orders.open;
    const { paymentId } = await at.payment(orders.open);
    at.provider.settle(paymentId, 'closed');
    await at.database.transaction(async (tx) => {
      await tx.query(`UPDATE payment SET state = 'CLOSED' WHERE payment_id = $1`, [paymentId]);
      await at.purchaseService.closeOrders(tx, saleId, [rid], 'payment-timeout');
    });
    for (const statement of hasEntry ? [...moreRows, entryRow] : moreRows)
      await at.database.query(statement, statement.includes('$1') ? [saleId] : []);
    await this.archive(saleId);
    return { saleId, orders, ...(await this.export(saleId)) };
  }

  /** Makes a sale look as if it had ended long ago and left Redis. */
  async archive(saleId: string): Promise<void> {
    await this.at.database.query(
      `UPDATE sale SET state = 'ENDED', closes_at_ms = 1, stock_freed = true, archived_at = clock_timestamp() WHERE sale_id = $1`,
      [saleId],
    );
    await this.at.database.query(
      `INSERT INTO sale_archive (sale_id, redis, removed_at) VALUES ($1, '{"available": {}}', clock_timestamp())`,
      [saleId],
    );
  }

  async export(saleId: string): Promise<Pick<EndedSale, 'dir' | 'proof'>> {
    const dir = await this.exports.exported(saleId);
    return { dir, proof: JSON.parse(readFileSync(path.join(dir, 'certificate.json'), 'utf8')) as SaleProof };
  }

  request({
    saleId,
    proof,
  }: Pick<EndedSale, 'saleId'> & { proof: SaleProof | null }): Promise<ResponseOf<'purgeSale'>> {
    return this.at.service.client.request(
      'purgeSale',
      callOf({ actor, path: { id: saleId }, body: proof ?? undefined }),
      {
        timeoutMs: 20_000,
      },
    );
  }

  /** The state of the purge, or why it is refused. */
  async outcome(sale: Pick<EndedSale, 'saleId'> & { proof: SaleProof | null }): Promise<string> {
    const response = await this.request(sale);
    return response.ok
      ? response.value.state
      : ((response.extra?.['state'] as PurgeHindrance | undefined) ?? response.code);
  }

  /** Purges a sale, and waits until nothing is left of it. */
  async purge(sale: EndedSale): Promise<void> {
    await eventually(async () => {
      await this.at.service.get(Jobs).run('purge');
      const state = await this.outcome(sale);
      if (state !== 'purged') throw new Error(`it is ${state}`);
    }, 20_000);
  }

  /** The tables that contain the sale's id anywhere in a row. */
  async tablesWith(saleId: string): Promise<string[]> {
    const tables = await this.at.database.query<{ name: string }>(
      `SELECT table_name AS name FROM information_schema.tables WHERE table_schema = current_schema()
         AND table_type = 'BASE TABLE' ORDER BY 1`,
    );
    const found: string[] = [];
    for (const { name } of tables) {
      const rows = await this.at.database.query(
        `SELECT FROM ${name} t WHERE strpos(to_jsonb(t)::text, $1) > 0 LIMIT 1`,
        [saleId],
      );
      if (rows.length > 0) found.push(name);
    }
    return found;
  }

  /** The tables with a column for the sale. */
  async tablesBySale(): Promise<string[]> {
    const tables = await this.at.database.query<{ name: string }>(
      `SELECT table_name AS name FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
       WHERE table_schema = current_schema() AND column_name = 'sale_id' AND table_type = 'BASE TABLE' ORDER BY 1`,
    );
    return tables.map(({ name }) => name);
  }
}
