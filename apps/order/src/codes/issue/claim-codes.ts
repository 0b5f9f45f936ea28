import type { ItemQuantity } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import type { Purchase, PurchaseWork } from '../../purchase/place-order/purchase.js';
import { CodeClaimStore } from './code-claim.store.js';
import { CodeOwnerStore } from '../code-owner.store.js';
import { MissingCodesStore } from './missing-codes.store.js';
import { VoucherItems } from '../voucher-items.js';

interface LostUnits {
  rid: string;
  missing: ItemQuantity[];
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
   * @returns orders with units that cannot be sold again, because their codes are lost and there are no others
   */
  async giveBack(work: PurchaseWork, purchases: readonly Purchase[]): Promise<LostUnits[]> {
    if (purchases.length === 0 || (await this.vouchers.ofSale(work.sale.saleId, work.tx)).size === 0) return [];
    const rids = purchases.map(({ order }) => order.rid);
    const refunded = await this.owners.refund(work.tx, rids);
    for (const [owner, codes] of Map.groupBy(refunded, (code) => code.owner)) {
      const event = codes[0]!.now === 'FREE' ? 'returned' : 'burned';
      const codeIds = codes.map(({ codeId }) => codeId);
      await this.owners.record(work.tx, event, { actor: 'system', owner, reason: 'refunded', codeIds });
    }
    return this.withoutCode(work, purchases);
  }

  private async withoutCode({ tx, sale }: PurchaseWork, purchases: readonly Purchase[]): Promise<LostUnits[]> {
    // A withdrawn sale sells nothing again. The missing units are recorded already if the order lacked a code, or if staff
    // have written its units off.
    const orders = purchases
      .map(({ order }) => order)
      .filter(({ reason, missing }) => reason !== 'out-of-inventory' && missing === null);
    if (sale.state === 'WITHDRAWN' || orders.length === 0) return [];
    const rids = orders.map(({ rid }) => rid);
    const lost = Map.groupBy(await this.owners.ofOwners(tx, rids, true), ({ owner, itemId }) => `${owner}/${itemId}`);
    const losses = orders.map(({ rid, items }) => ({
      rid,
      // An order has more codes than units if staff have replaced some.
      items: items.map(({ itemId, quantity }) => ({
        itemId,
        quantity: Math.min(quantity, lost.get(`${rid}/${itemId}`)?.length ?? 0),
      })),
    }));
    const missing = await this.missing.ofOrders(tx, sale.saleId, losses);
    return [...missing].flatMap(([rid, units]) => (units.length > 0 ? [{ rid, missing: units }] : []));
  }
}
