import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { isLive } from '../../../purchase/order/order-lines.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { PurchaseService } from '../../../purchase/place-order/purchase.service.js';
import { lockAllLanes } from '../../../stock/ledger/lane-stock.js';
import { CreditedRefunds } from '../refund/credited-refunds.js';
import { SaleWithdrawalStore, type OpenOrder, type WithdrawnSale } from './sale-withdrawal.store.js';

/** Closes the unpaid orders of a withdrawn sale, and refunds what the paid ones still owe. */
@Injectable()
export class WithdrawOrders {
  constructor(
    private readonly orders: OrderStore,
    private readonly withdrawals: SaleWithdrawalStore,
    private readonly purchaseService: PurchaseService,
    private readonly refunds: CreditedRefunds,
  ) {}

  async withdraw(tx: Transaction, sale: WithdrawnSale, page: readonly OpenOrder[]): Promise<void> {
    const { saleId } = sale;
    const rids = (fits: (order: OpenOrder) => boolean) => page.filter(fits).map((order) => order.rid);
    // A refund by item needs its lane's lock, and lanes are locked before orders.
    if (page.some(isLive)) await lockAllLanes(tx, sale);
    const unpaid = rids(({ state, paying }) => state === 'STUCK' || (state === 'PENDING' && !paying));
    await this.purchaseService.closeOrders(tx, saleId, unpaid, 'sale-withdrawn');
    const beingPaid = rids(({ state, paying }) => state === 'PENDING' && paying);
    await this.orders.startClosing(tx, saleId, beingPaid, 'sale-withdrawn');
    await this.refund(tx, saleId, rids(isLive));
  }

  /** An order ends, unless its buyer has goods or codes. Then only the other goods are refunded. */
  private async refund(tx: Transaction, saleId: string, rids: readonly string[]): Promise<void> {
    if (rids.length === 0) return;
    const orders = (await this.orders.lockAll(tx, saleId, rids)).filter(isLive);
    // An order may have been shipped, or have got its codes, since the job read it.
    const keeping = await this.withdrawals.keeping(tx, saleId, rids);
    const ending = rids.filter((rid) => !keeping.has(rid));
    await this.purchaseService.ending.begin(tx, saleId, ending, 'sale-withdrawn');
    for (const order of orders) if (keeping.has(order.rid)) await this.refunds.ofOwedGoods(tx, order);
  }
}
