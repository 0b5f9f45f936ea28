import type { ItemQuantity } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { CodeClaimStore } from '../../stock/codes/pool/code-claim.store.js';
import { MissingCodesStore } from '../../stock/codes/pool/missing-codes.store.js';
import { VoucherItems } from '../../stock/codes/pool/voucher-items.js';
import { CodeOwnerStore } from '../codes/code-owner.store.js';
import type { OrderRow } from '../order/order.row.js';
import type { Purchase, PurchaseWork } from './purchase.js';

/** An order that ends. `rest`: its units that have neither left nor were dropped. */
interface EndingOrder {
  order: OrderRow;
  rest: readonly ItemQuantity[];
}

/**
 * The saga's step `issue codes`. It records which codes a paid order must get (a claim), in the transaction that marks
 * the order as paid, so no claim is lost. CodeIssuer gets the codes later, because the lane is locked during this
 * transaction.
 */
@Injectable()
export class ClaimCodes {
  constructor(
    private readonly claims: CodeClaimStore,
    private readonly owners: CodeOwnerStore,
    private readonly vouchers: VoucherItems,
    private readonly missing: MissingCodesStore,
  ) {}

  async claim({ tx, sale }: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    const vouchers = await this.vouchers.ofSale(sale.saleId, tx);
    if (vouchers.size === 0) return;
    const claims = purchases
      .map(({ order }) => ({ rid: order.rid, items: order.items.filter(({ itemId }) => vouchers.has(itemId)) }))
      .filter(({ items }) => items.length > 0);
    await this.claims.add(tx, sale.saleId, claims);
  }

  /**
   * Takes the codes from refunded orders. They become unusable, because the buyer has seen them, unless the item's
   * policy returns them to the pool.
   * @returns the units of `rest` that cannot be sold again because no code is left for them, by order
   */
  async giveBack(work: PurchaseWork, ending: readonly EndingOrder[]): Promise<Map<string, ItemQuantity[]>> {
    const vouchers = await this.vouchers.ofSale(work.sale.saleId, work.tx);
    if (vouchers.size === 0) return new Map();
    const rids = ending.map(({ order }) => order.rid);
    const refunded = await this.owners.refund(work.tx, rids);
    for (const [owner, codes] of Map.groupBy(refunded, (code) => code.owner)) {
      const event = codes[0]!.now === 'FREE' ? 'returned' : 'burned';
      const codeIds = codes.map(({ codeId }) => codeId);
      await this.owners.record(work.tx, event, { actor: 'system', owner, reason: 'refunded', codeIds });
    }
    return this.withoutCode(work, ending, vouchers);
  }

  private async withoutCode(
    { tx, sale }: PurchaseWork,
    ending: readonly EndingOrder[],
    vouchers: ReadonlySet<string>,
  ): Promise<Map<string, ItemQuantity[]>> {
    const rids = ending.map(({ order }) => order.rid);
    const burned = (await this.owners.ofOwners(tx, rids, true)).filter(({ state }) => state === 'BURNED');
    const lost = Map.groupBy(burned, ({ owner, itemId }) => `${owner}/${itemId}`);
    const losses = ending.flatMap(({ order: { rid, cause }, rest }) => {
      const items = rest.filter(({ itemId }) => vouchers.has(itemId));
      if (cause === 'codes-missing') return [{ rid, items }];
      // A withdrawn sale sells nothing again.
      if (sale.state === 'WITHDRAWN') return [];
      // An order has more codes than units if staff have replaced some.
      const lostOf = ({ itemId, quantity }: ItemQuantity) =>
        Math.min(quantity, lost.get(`${rid}/${itemId}`)?.length ?? 0);
      return [{ rid, items: items.map((item) => ({ ...item, quantity: lostOf(item) })) }];
    });
    return this.missing.ofOrders(tx, sale.saleId, losses);
  }
}
