import { crashPoint, Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { inheritCountry } from '../../purchase/country/order-country.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import type { PaymentStanding } from '../money-records/payment.store.js';
import type { Reacquisition } from '../money-records/reacquisition.store.js';
import { LateMoneyRecords } from './late-money-records.js';

/** `waiting`: the new order is stuck or was created just now; try again later. `ended`: another instance has finished it. */
export type Settled = 'reacquired' | 'refunded' | 'waiting' | 'ended';

/** The two ways to settle late money, each in one transaction: it pays the new order, or it is refunded. */
@Injectable()
export class LateMoney {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly purchaseService: PurchaseService,
    private readonly records: LateMoneyRecords,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** Pays the new order, which must exist, with the late money. Refunds the money if the order cannot use it. */
  async settle(late: Reacquisition): Promise<Settled> {
    return this.commit(late, async (tx, standing) => {
      const [order] = await this.orders.read(tx, late.saleId, [late.newRid]);
      if (!order || order.state === 'STUCK') return 'waiting';
      const refund = (reason: string) => this.records.giveBack(tx, late, standing, reason);
      if (order.state !== 'PENDING' && order.state !== 'CLOSING')
        return refund(`the new order was ${[order.state, order.reason].filter(Boolean).join(' ')}`);
      if (!(await this.records.takeOver(tx, late, order)))
        return refund('the money is less than the new order costs, or not there any more');
      await inheritCountry(tx, late.saleId, late.rid, late.newRid);
      const paid = await this.purchaseService.markPaid(tx, late.saleId, [late.newRid]);
      if (paid.length === 0) throw new Error(`order ${late.newRid} can no longer be paid`);
      // The sale was withdrawn after the units were reserved: the withdrawal may have read the orders before this one
      // was paid.
      if (standing.saleWithdrawn)
        await this.purchaseService.ending.begin(tx, late.saleId, [late.newRid], 'sale-withdrawn');
      const [replaced] = await this.orders.read(tx, late.saleId, [late.rid]);
      await this.announcer.replaced(tx, replaced!, late.newRid);
      return 'reacquired';
    });
  }

  /**
   * Refunds the money, because there will be no new order. `unsure`: the response to an earlier reserve request was lost,
   * so units may be reserved. Then a closed order is written in the new order's place first. If the new order exists
   * already, nothing is refunded, and the result is `waiting`.
   */
  async giveUp(late: Reacquisition, reason: string, unsure: boolean): Promise<Settled> {
    return this.commit(late, async (tx, standing) => {
      if (unsure && (await this.bury(tx, late)) === 'existed') return 'waiting';
      return this.records.giveBack(tx, late, standing, reason);
    });
  }

  private async commit(
    late: Reacquisition,
    work: (tx: Transaction, standing: PaymentStanding) => Promise<Settled>,
  ): Promise<Settled> {
    const settled = await this.database.transaction(async (tx) => {
      // The lane's lock first, as everywhere. While it is held, no webhook changes this payment or the two orders.
      await lockStock(tx, late.saleId, new Map([[late.lane, []]]));
      const standing = await this.records.standing(tx, late);
      if (!standing) return 'ended';
      const result = await work(tx, standing);
      crashPoint('reacquire.before-commit');
      return result;
    });
    crashPoint('reacquire.after-commit');
    return settled;
  }

  private bury(tx: Transaction, late: Reacquisition): Promise<'written' | 'existed'> {
    const { newRid: rid, accountId, ipHash, items, number, reservedAt } = late;
    const reservation = { rid, accountId, ipHash, items, number, reservedAtMs: reservedAt.getTime() };
    return this.purchaseService.tombstone(tx, late.saleId, late.lane, [reservation], 'order-rejected');
  }
}
