import { randomBytes, randomUUID } from 'node:crypto';
import {
  itemId,
  type Actor,
  type ResponseOf,
  type ImportedCode,
  type OrderView,
  type SaleDocument,
} from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { expect } from '@jest/globals';
import { CodeCipher } from '../stock/codes/pool/code-cipher.js';
import { accepted } from './accepted.js';
import { FakePools } from './fake-pools.js';
import { OrderHarness, price, type Placed } from './order-harness.js';

/** The parts of a sale that its codes need; a draft has no more. */
export type CodeSale = Pick<SaleDocument, 'saleId' | 'merchantId' | 'items'>;

export const merchantOf = ({ merchantId }: Pick<SaleDocument, 'merchantId'>): Actor => ({
  accountId: merchantId,
  roles: ['merchant'],
});
export const itemOf = ({ items }: CodeSale): string => items[0]!.itemId;
export const named = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}-${index}`);

/** The order service with a fake for seckill's pools of codes, and sales of one voucher item. */
export class VoucherHarness {
  private constructor(readonly at: OrderHarness) {}

  static async start(): Promise<VoucherHarness> {
    const at = await OrderHarness.start();
    return new VoucherHarness(await at.withSeckill(FakePools));
  }

  stop(): Promise<void> {
    return this.at.stop();
  }

  /** A sale that the order service does not know yet. Its merchant is new unless given. */
  draft(merchantId = `m-${randomUUID()}`): CodeSale {
    const saleId = randomBytes(5).toString('hex');
    const skuId = `sku-${saleId}`;
    const item = { title: 'Voucher', imageUrl: null, kind: 'voucher', price, listPrice: null, quota: 10 } as const;
    return { saleId, merchantId, items: [{ itemId: itemId(saleId, 1), skuId, perAccount: null, ...item }] };
  }

  /** An approved sale with these codes. */
  async sale(codes: readonly ImportedCode[], draft = this.draft()): Promise<SaleDocument> {
    const sale = await this.at.sale({ ...draft });
    if (codes.length > 0) await this.import(sale, codes);
    return sale;
  }

  import(
    sale: CodeSale,
    codes: readonly ImportedCode[],
    again: { importId?: string; chunk?: number } = {},
  ): Promise<ResponseOf<'import-codes'>> {
    return this.at.service.client.request('import-codes', {
      importId: again.importId ?? randomUUID(),
      chunk: again.chunk ?? 0,
      actor: merchantOf(sale),
      saleId: sale.saleId,
      itemId: itemOf(sale),
      codes: [...codes],
    });
  }

  /** Stores codes as earlier releases did: unique only in their pool, with the fingerprint of the unchanged text. */
  async importOld({ saleId, items }: CodeSale, codes: readonly string[]): Promise<void> {
    const cipher = this.at.service.get(CodeCipher);
    const [pool] = await this.at.database.query<{ id: number }>(
      'INSERT INTO code_pool (sale_id, item_id, has_old_codes) VALUES ($1, $2, true) RETURNING pool_id AS id',
      [saleId, items[0]!.itemId],
    );
    for (const { fingerprint, keyId, sealed } of codes.map((code) => cipher.seal(pool!.id, code)))
      await this.at.database.query(
        `INSERT INTO code (pool_id, fingerprint, key_id, sealed) VALUES ($1, decode($2, 'hex'), $3, decode($4, 'hex'))`,
        [pool!.id, fingerprint, keyId, sealed],
      );
  }

  pool(sale: CodeSale): Promise<ResponseOf<'get-code-pool'>> {
    return this.at.service.client.request('get-code-pool', { saleId: sale.saleId, itemId: itemOf(sale) });
  }

  async codeIds({ saleId }: CodeSale): Promise<number[]> {
    const rows = await this.at.database.query<{ id: number }>(
      `SELECT c.code_id::float8 AS id FROM code c JOIN code_pool p USING (pool_id) WHERE p.sale_id = $1 ORDER BY 1`,
      [saleId],
    );
    return rows.map(({ id }) => id);
  }

  /** Deletes all but `kept` of the sale's free codes, as a restore can do while orders are open. */
  async loseCodes({ saleId }: Pick<CodeSale, 'saleId'>, kept = 0): Promise<void> {
    await this.at.database.query(
      `DELETE FROM code WHERE code_id IN (SELECT code_id FROM code JOIN code_pool USING (pool_id)
         WHERE sale_id = $1 AND state = 'FREE' ORDER BY code_id OFFSET $2)`,
      [saleId, kept],
    );
  }

  /** Closes the sale, so that its free units no longer keep their codes. */
  async close({ saleId }: Pick<CodeSale, 'saleId'>): Promise<void> {
    await this.at.database.query(
      'UPDATE sale SET closes_at_ms = extract(epoch FROM now()) * 1000 - 1 WHERE sale_id = $1',
      [saleId],
    );
  }

  /** A paid order of one unit. */
  async paid(sale: SaleDocument): Promise<Placed> {
    return this.pay(await this.at.order(sale));
  }

  async pay(placed: Placed): Promise<Placed> {
    const { paymentId } = await this.at.payment(placed);
    this.at.provider.settle(paymentId, 'captured');
    await this.at.database.transaction(async (tx) => {
      await this.at.purchaseService.markPaid(tx, placed.saleId, [placed.rid]);
      await tx.query(`UPDATE payment SET state = 'CAPTURED', pays = true WHERE payment_id = $1`, [paymentId]);
    });
    return placed;
  }

  /** The order as its buyer sees it. */
  async seen({ rid, accountId }: Placed): Promise<OrderView> {
    return accepted(await this.at.service.client.request('get-order', { rid, accountId }));
  }

  /** Waits until the order has its codes. */
  async fulfilled(placed: Placed): Promise<string[]> {
    return eventually(async () => {
      const order = await this.seen(placed);
      expect(order.state).toBe('FULFILLED');
      return order.codes!;
    }, 20_000);
  }
}
