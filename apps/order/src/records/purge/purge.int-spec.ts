import type { PurgeHindrance, SaleDocument } from '@floodgate/contracts';
import { sqlState } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { PaymentWebhookHandler } from '../../payment/race/payment-webhook-handler.js';
import { accepted } from '../../support/accepted.js';
import type { OrderHarness, Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { PurgeHarness, type EndedSale } from '../../support/purge-harness.js';

jest.setTimeout(60_000);

let harness: PurgeHarness;
let at: OrderHarness;
beforeAll(async () => {
  harness = await PurgeHarness.start();
  at = harness.at;
}, 60_000);
afterEach(() => {
  at.provider.away = false;
});
afterAll(() => harness.stop());

const sql = (statement: string, ...values: unknown[]) => at.database.query(statement, values);
const paymentOf = async ({ rid }: Placed): Promise<string> =>
  (await at.database.query<{ id: string }>('SELECT payment_id AS id FROM payment WHERE rid = $1', [rid]))[0]!.id;

describe('a purged sale', () => {
  it('has no records left, and its export is still accepted by the verifier', async () => {
    const sale = await harness.ended();
    const before = await harness.tablesWith(sale.saleId);
    // A new table needs a row in the harness, and a step in PurgedRowsStore. Grants are gone before a sale is archived.
    expect(before).toEqual(
      expect.arrayContaining(
        (await harness.tablesBySale()).filter((name) => !['sale_purge', 'queue_grant'].includes(name)),
      ),
    );
    await harness.purge(sale);
    // The Stripe session of an unpaid payment stays, because the payment may still be captured.
    await eventually(async () =>
      expect(await harness.tablesWith(sale.saleId)).toEqual(['sale_purge', 'stripe_session']),
    );
    const race = await harness.ended({ hasEntry: false });
    await harness.purge(race);
    expect(await harness.exports.verify(race.dir)).toMatchObject({
      code: 0,
      text: expect.stringContaining('verified'),
    });
    await eventually(() => {
      expect(at.service.heard).toContainEqual({
        name: 'sale.purged',
        body: { saleId: sale.saleId, atMs: expect.any(Number) },
      });
      expect(at.service.heard).toContainEqual({
        name: 'admin.acted',
        body: expect.objectContaining({ action: 'purge', subject: sale.saleId, accountId: 'o-1' }),
      });
    });
  });

  it('needs no parcel reports for orders that were paid in the shop', async () => {
    const { saleId, rid } = await at.order(await at.sale({ payment: 'shop' }));
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, saleId, [rid]));
    await harness.archive(saleId);
    expect(await harness.outcome({ saleId, ...(await harness.export(saleId)) })).toBe('purging');
  });

  it('leaves the stock of its products as it was', async () => {
    const sale = await harness.ended();
    const skuId = `sku-${sale.saleId}`;
    const stock = async () =>
      at.service.client.request('getInventory', callOf({ path: { skuId }, query: { merchantId: 'm-1' } }));
    await at.service.client.request(
      'setInventory',
      callOf({
        actor: { accountId: 'o', roles: [] },
        path: { skuId },
        query: { merchantId: 'm-1' },
        body: { units: 9 },
      }),
    );
    const again = await at.sale({ items: [{ ...(await document(skuId)), quota: 4 }] }, 4);
    await at.orderIn('PAID', { sale: again });
    const before = await stock();
    expect(before).toMatchObject({ value: { onShelf: 8, setAside: 3, free: 5 } });
    await harness.purge({ ...sale, ...(await harness.export(sale.saleId)) });
    expect(await stock()).toEqual(before);
  });

  it('keeps only the fingerprints of codes that buyers have got, so that they are not sold again', async () => {
    const sale = await harness.ended();
    await harness.purge(sale);
    const codes = await sql(
      `SELECT convert_from(fingerprint, 'UTF8') AS code, length(sealed) AS length, owner FROM merchant_code
       WHERE fingerprint IN (convert_to($1, 'UTF8'), convert_to($2, 'UTF8'))`,
      `${sale.saleId}.used`,
      `${sale.saleId}.free`,
    );
    expect(codes).toEqual([{ code: `${sale.saleId}.used`, length: 0, owner: 'purged' }]);
  });

  it('is proven by an export from the time when waitlist entries still waited', async () => {
    const { saleId } = await harness.ended();
    await sql(
      'INSERT INTO earlier_waitlist SELECT sale_id, entry_id, 0, true FROM queue_entry WHERE sale_id = $1',
      saleId,
    );
    const { proof } = await harness.export(saleId);
    await sql('DELETE FROM queue_entry WHERE sale_id = $1', saleId);
    expect([Object.keys(proof.files), await harness.outcome({ saleId, proof })]).toEqual([
      expect.arrayContaining(['wishes.ndjson']),
      'purging',
    ]);
  });

  it('stays purged if messages about it are repeated', async () => {
    const sale = await harness.ended();
    await harness.purge(sale);
    const { saleId } = sale;
    expect(await harness.outcome({ saleId, proof: null })).toBe('purged');
    expect(await harness.outcome({ saleId, proof: { ...sale.proof, chain: { entries: 1, head: 'x' } } })).toBe(
      'other-export',
    );
    await at.service.publisher.publish('sale.approved', { ...(await template()), saleId });
    await at.service.publisher.publish('sale.changed', { saleId, version: 99, state: 'WITHDRAWN' });
    const later = await at.sale();
    expect(await sql('SELECT sale_id FROM sale WHERE sale_id IN ($1, $2)', saleId, later.saleId)).toEqual([
      { sale_id: later.saleId },
    ]);
  });
});

describe('a capture that is reported after its sale was purged', () => {
  const notify = (placed: Placed, paymentId: string, type: string) =>
    at.service.get(PaymentWebhookHandler).handle('sandbox', paymentWebhook(placed, paymentId, type));
  let sale: EndedSale;
  let late: string;
  let paid: string;
  beforeAll(async () => {
    sale = await harness.ended();
    late = await paymentOf(sale.orders.open);
    paid = await paymentOf(sale.orders.paid);
    await harness.purge(sale);
    at.provider.settle(late, 'captured');
  }, 60_000);

  it('is refunded before the webhook is accepted', async () => {
    at.provider.away = true;
    await expect(notify(sale.orders.open, late, 'captured')).rejects.toThrow('is not refunded yet');
    at.provider.away = false;
    expect(await notify(sale.orders.open, late, 'captured')).toBe('refund');
    expect(at.provider.refunds.filter((id) => id.includes(late))).toEqual([`refund.${late}`]);
    expect(await notify(sale.orders.open, late, 'refunded')).toBe('old-news');
  });

  it('is unknown and not refunded if the payment had paid an order before the purge', async () => {
    expect(await notify(sale.orders.paid, paid, 'captured')).toBe('unknown-payment');
    expect(at.provider.payments.get(paid)).toMatchObject({ state: 'captured' });
  });

  it('is no difference in a comparison with the provider, unless it was not refunded', async () => {
    const differing = async () => {
      const { id } = accepted(
        await at.service.client.request('compareSettlement', callOf({ path: { provider: 'sandbox' } }), {
          timeoutMs: 20_000,
        }),
      );
      return eventually(async () => {
        const read = await at.service.client.request(
          'getSettlement',
          callOf({ path: { provider: 'sandbox', id }, query: { limit: 100 } }),
        );
        if (!read.ok || read.value.state === 'running') throw new Error('it still runs');
        return read.value.differences.map(({ paymentId }) => paymentId).filter((id) => id === late || id === paid);
      });
    };
    expect(await differing()).toEqual([]);
    at.provider.settle(late, 'captured');
    expect(await differing()).toEqual([late]);
  });
});

describe('a sale is not purged', () => {
  const reasons: Record<PurgeHindrance, string> = {
    'in-redis': 'UPDATE sale_archive SET removed_at = NULL WHERE sale_id = $1',
    'order-open': `INSERT INTO orders (sale_id, rid, lane, account_id, ip_hash, number, items, state, amount, currency,
        pay_by, reserved_at, created_at, updated_at)
      SELECT sale_id, sale_id || '.open', lane, account_id, ip_hash, 0, items, 'PENDING', amount, currency,
        '9999-01-01', reserved_at, created_at, updated_at
      FROM orders WHERE sale_id = $1 LIMIT 1`,
    'payment-open': `UPDATE payment SET state = 'OPEN', next_ask_at = '9999-01-01'
      WHERE payment_id = (SELECT max(payment_id) FROM payment WHERE sale_id = $1)`,
    'refund-under-way': `UPDATE refund SET state = 'WAITING', next_attempt_at = '9999-01-01' WHERE sale_id = $1`,
    'dead-letter-waiting': `UPDATE dead_letter SET state = 'waiting' WHERE sale_id = $1`,
    'codes-missing': `UPDATE code_claim SET state = 'WAITING', next_attempt_at = '9999-01-01' WHERE sale_id = $1`,
    'other-export': `UPDATE payment SET state = 'REFUNDED' WHERE sale_id = $1 AND state = 'CLOSED'`,
  };
  it.each(Object.entries(reasons))('for the reason %s', async (reason, happen) => {
    const sale = await harness.ended();
    await sql(happen, sale.saleId);
    expect(await harness.outcome(sale)).toBe(reason);
    expect(await sql('SELECT FROM sale_purge WHERE sale_id = $1', sale.saleId)).toEqual([]);
  });

  it('while Douyin has not settled a redeemed voucher', async () => {
    const { saleId, orders } = await harness.ended();
    const { rid } = orders.paid;
    await sql(
      `WITH douyin AS (INSERT INTO partner (name, merchant_id, dialect, sku_ids, saved_by) VALUES ($1, 'm-1', 'douyin', '{}', 'm-1')),
         sold AS (INSERT INTO partner_order (partner, order_id, state, quantity, rids, sale_id)
           VALUES ($1, '1', 'ISSUED', 1, ARRAY[$2], $1)),
         redeemed AS (UPDATE code SET state = 'REDEEMED', owner = $2, redeemed_at = now() WHERE owner = $1 || '.used')
       UPDATE orders SET state = 'FULFILLED', version = version + 1 WHERE rid = $2`,
      saleId,
      rid,
    );
    const { proof } = await harness.export(saleId);
    const refusal = { detail: expect.stringContaining('has not settled'), extra: { orders: [rid] } };
    expect(await harness.request({ saleId, proof })).toMatchObject(refusal);
    await sql('UPDATE partner_order SET settled_rids = rids WHERE sale_id = $1', saleId);
    expect(await harness.outcome({ saleId, proof })).toBe('purging');
  });

  it('while an order owes goods, until staff abandon it', async () => {
    const ended = await harness.ended();
    await sql('DELETE FROM old_move WHERE sale_id = $1', ended.saleId);
    const { saleId } = ended;
    const { proof } = await harness.export(saleId);
    expect(await harness.request({ saleId, proof })).toMatchObject({
      extra: { state: 'order-open', orders: [ended.orders.paid.rid] },
    });
    const actor = { accountId: 'o-1', roles: ['operator'] };
    expect(
      await at.service.client.request(
        'purgeSale',
        callOf({ actor, body: proof, path: { id: saleId }, query: { unfinished: 'abandon' } }),
      ),
    ).toMatchObject({
      ok: true,
    });
  });

  it('without an export, or if there is no such sale', async () => {
    const sale = await harness.ended();
    expect(await harness.outcome({ ...sale, proof: null })).toBe('other-export');
    expect(await harness.outcome({ ...sale, saleId: 'Nothing' })).toBe('NOT_FOUND');
  });

  it.each(['ledger_row', 'ledger_chain', 'orders', 'stock_change'])(
    'by a statement that deletes its rows from %s during the purge of another sale',
    async (table) => {
      const { saleId } = await harness.ended();
      // Only orders without a payment can be deleted at all.
      const unpaid = table === 'orders' ? 'AND NOT EXISTS (SELECT FROM payment p WHERE p.rid = t.rid)' : '';
      const deletion = at.database.transaction(async (tx) => {
        await tx.query(`SET LOCAL floodgate.purging = 'on'; GRANT DELETE ON ${table} TO CURRENT_USER`);
        await tx.query(`DELETE FROM ${table} t WHERE sale_id = $1 ${unpaid}`, [saleId]);
      });
      expect(await deletion.then(() => 'deleted', sqlState)).toMatch(/^FG01/);
    },
  );
});

const template = (): Promise<SaleDocument> => at.sale();
const document = async (skuId: string): Promise<SaleDocument['items'][number]> => ({
  ...(await template()).items[0]!,
  skuId,
});
