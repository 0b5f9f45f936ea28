import { accept, type Actor, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { DropUnits } from '../../purchase/ending/drop-units.js';
import { isLive } from '../../purchase/order/order-lines.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { minus } from '../../purchase/order/refunded-units.js';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import { StaffOrders, type FoundOrder } from '../../purchase/staff/staff-orders.js';
import { readRefundBasis } from '../closing/refund/refund-basis.js';
import { shopPaymentId } from '../money-records/outside-money.store.js';
import { unitsNamed, unrefundedOf } from './refund-report.js';
import { ReportedRefundStore } from './reported-refund.store.js';

type Refund = RequestOf<'refundShopOrder'>['body'];

/**
 * Takes back the units of a free order, which is sold as soon as it is placed and has no payment. Any money that the shop names is its
 * own, such as a shipping fee, so it is not booked.
 */
@Injectable()
export class FreeOrderRefunds {
  constructor(
    private readonly database: Database,
    private readonly staffOrders: StaffOrders,
    private readonly reports: ReportedRefundStore,
    private readonly units: DropUnits,
    private readonly purchaseService: PurchaseService,
    private readonly acts: AdminActs,
  ) {}

  /** If the process dies before the order is closed, a repeat or the sweeper closes it. */
  async book(actor: Actor, order: OrderRow, refund: Refund): Promise<ResponseOf<'refundShopOrder'>> {
    const { saleId, rid } = order;
    const paymentId = shopPaymentId(rid, '');
    const state = await this.staffOrders.inTurn(rid, async (tx) => {
      const found = await this.staffOrders.lock(tx, actor, rid);
      if ('ok' in found) return found;
      const isNew = isLive(found.order) && (await this.isNew(tx, { saleId, paymentId }, refund));
      return isNew ? this.takeBack(tx, actor, found, refund) : found.order.state;
    });
    if (typeof state !== 'string') return state;
    if (state === 'REFUNDING')
      await this.database.transaction((tx) =>
        this.purchaseService.closeOrders(tx, saleId, [rid], 'cancelled-by-buyer'),
      );
    const shown = state === 'REFUNDING' ? 'RELEASED' : publicState(state, order.payBy);
    return accept({
      orderId: rid,
      paymentId,
      state: shown,
      money: shown === 'RELEASED' ? 'REFUNDED' : 'CAPTURED',
      refunds: [],
    });
  }

  /** Stores the report as booked, so that a repeat takes back no further units. */
  private async isNew(
    tx: Transaction,
    payment: { saleId: string; paymentId: string },
    { refundId, ...report }: Refund,
  ): Promise<boolean> {
    await this.reports.add(tx, payment, report, refundId);
    return (await this.reports.takeUnbooked(tx, payment.paymentId)).length > 0;
  }

  /** Returns the order's new state. */
  private async takeBack(
    tx: Transaction,
    actor: Actor,
    { order, sale }: FoundOrder,
    refund: Refund,
  ): Promise<OrderRow['state']> {
    const { rid, state } = order;
    const basis = await readRefundBasis(tx, order);
    const left = unrefundedOf(basis);
    const isAboutAllUnits = !refund.items && (refund.units !== undefined || !refund.paid);
    const items = isAboutAllUnits ? left : unitsNamed(basis, refund, []);
    if (items.length === 0) return state;
    const areBackInShop = refund.units === 'sell';
    await this.units.refund(tx, rid, {
      items,
      cause: 'refund',
      causeId: null,
      areMissing: !areBackInShop,
      areBackInShop,
    });
    const act = { accountId: actor.accountId, action: 'report-refund', subject: rid, reason: null } as const;
    await this.acts.note(tx, { ...act, before: { state }, after: { items, units: refund.units } });
    if (minus(left, items).length > 0) return state;
    await this.units.ending.begin(tx, sale.saleId, [rid], 'refunded-by-shop', sale.state === 'WITHDRAWN');
    return 'REFUNDING';
  }
}
