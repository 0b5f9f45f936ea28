import { createHash } from 'node:crypto';
import {
  accept,
  codeText,
  merchantOf,
  refuse,
  type ResponseOf,
  type RequestOf,
  type Outcome,
  type Refusal,
} from '@floodgate/contracts';
import { Answers, Database, isoTime, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { orRefusal, Refused } from '../../common/refused.js';
import { holdFieldsOf } from '../../payment/money-records/held-orders.js';
import { CodeOwnerStore } from '../../purchase/codes/code-owner.store.js';
import { CodeReader } from '../../purchase/codes/code-reader.js';
import { IdempotencyKeyStore, type KeyScope } from '../../purchase/idempotency/idempotency-key.store.js';
import { noSuchOrder, type OrderRow } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { MissingCodesStore } from '../../stock/codes/pool/missing-codes.store.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { CodeRedeemer } from './code-redeemer.js';

/**
 * Redeems and replaces the codes of an order. Locks the order's row first, so that concurrent requests for one order
 * are serialized and each is carried out as a whole or not at all.
 */
@Controller()
export class ManageCodes {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly keys: IdempotencyKeyStore,
    private readonly owners: CodeOwnerStore,
    private readonly reader: CodeReader,
    private readonly redeemer: CodeRedeemer,
    private readonly sales: SaleStore,
    private readonly acts: AdminActs,
    private readonly missing: MissingCodesStore,
  ) {}

  /**
   * Redeems all of these codes, or none: NOT_FOUND if one does not belong to the order, INVALID_TRANSITION if one is no
   * longer valid.
   */
  @Answers('redeem-codes')
  async redeem({ actor, rid, codes, ...overrides }: RequestOf<'redeem-codes'>): Promise<ResponseOf<'redeem-codes'>> {
    return this.withOrder(rid, async (tx, order) => {
      const sale = await this.sales.read(tx, order.saleId);
      if (sale?.merchantId !== merchantOf(actor)) return noSuchOrder();
      const found = await this.redeemer.pick(tx, order, codes);
      if ('ok' in found) return found;
      const refused = await this.redeemer.redeem(
        tx,
        actor,
        found.picked.map((code) => ({ order, code })),
        overrides,
      );
      if (refused) return refused.refusal;
      const left = found.owned.filter(({ state }) => state === 'ISSUED').length - found.picked.length;
      return accept({
        orderId: rid,
        redeemed: found.picked.length,
        left,
        redeemedAt: isoTime(sale.readAtMs),
        ...(await holdFieldsOf(tx, [rid]))(rid),
      });
    });
  }

  /**
   * Makes these codes unusable and assigns as many others to the order, all or none; INSUFFICIENT_STOCK if the pool has
   * too few.
   */
  @Answers('reissue-codes')
  async reissue({ actor, rid, key, codes, reason }: RequestOf<'reissue-codes'>): Promise<ResponseOf<'reissue-codes'>> {
    const scope: KeyScope = { accountId: actor.accountId, route: 'reissue-codes', subject: rid, key };
    // Store only a digest of the request: the idempotency record must not show the codes.
    const fingerprint = createHash('sha256')
      .update(JSON.stringify([codes.map(codeText).toSorted(), reason]))
      .digest('base64url');
    return this.withOrder(rid, async (tx, order) => {
      const [bound] = await this.keys.findAll(tx, [scope]);
      if (bound && bound.fingerprint !== fingerprint) return refuse('IDEMPOTENCY_KEY_REUSED', 'key-reused');
      const replaced = bound
        ? (bound.body as { replaced: number }).replaced
        : await this.replace(tx, order, { actor: actor.accountId, codes, reason });
      if (typeof replaced !== 'number') return replaced;
      if (!bound) await this.keys.bind(tx, scope, { fingerprint, status: 200, body: { replaced } });
      return accept({
        replayed: Boolean(bound),
        reissued: {
          orderId: rid,
          replaced,
          codes: (await this.reader.codesOf(order, tx)).map(({ code }) => code),
        },
      });
    });
  }

  private async replace(
    tx: Transaction,
    order: OrderRow,
    { actor, codes, reason }: { actor: string; codes: readonly string[]; reason: string },
  ): Promise<number | Refusal> {
    const found = await this.redeemer.pick(tx, order, codes);
    if ('ok' in found) return found;
    const taken: number[] = [];
    for (const [poolId, old] of Map.groupBy(found.picked, (code) => code.poolId)) {
      const fresh = await this.owners.takeFree(tx, poolId, old.length, order.rid);
      if (fresh === 'short') throw new Refused(refuse('INSUFFICIENT_STOCK', 'free-codes-short'));
      if ((await this.missing.shortage(tx, order.saleId, old[0]!.itemId)) > 0)
        throw new Refused(refuse('INSUFFICIENT_STOCK', 'free-codes-needed'));
      taken.push(...fresh);
    }
    const old = found.picked.map(({ codeId }) => codeId);
    await this.owners.burn(tx, old);
    await this.owners.record(tx, 'reissued', { actor, owner: order.rid, reason, codeIds: [...old, ...taken] });
    const after = { replaced: old.length };
    await this.acts.note(tx, { accountId: actor, action: 'reissue-codes', subject: order.rid, reason, after });
    return old.length;
  }

  private async withOrder<T>(
    rid: string,
    work: (tx: Transaction, order: OrderRow) => Promise<Outcome<T>>,
  ): Promise<Outcome<T>> {
    return orRefusal(() =>
      this.database.transaction(async (tx) => {
        const order = await this.orders.lock(tx, rid);
        return order ? work(tx, order) : noSuchOrder();
      }),
    );
  }
}
