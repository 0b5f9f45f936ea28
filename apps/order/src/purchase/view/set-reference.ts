import { accept, hasRight, may, refuse, type Actor, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { VoucherItems } from '../../stock/codes/pool/voucher-items.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import type { OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import { publicState } from '../order/order-transitions.js';
import { reservationView } from './order-views.js';

/** Stores a shop's own reference with an order. The buyer and the merchant of the sale may do this. */
@Controller()
export class SetReference {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly sales: SaleStore,
    private readonly vouchers: VoucherItems,
    private readonly announcer: OrderAnnouncer,
  ) {}

  @Answers('set-reference')
  async set({ actor, rid, reference }: RequestOf<'set-reference'>): Promise<ResponseOf<'set-reference'>> {
    const order = await this.orders.find(rid);
    if (!order || !(await this.mayRefer(actor, order))) return refuse('NOT_FOUND', 'reservation-not-found');
    const [changed] = await this.database.transaction(async (tx) => {
      const rows = await this.orders.setReference(tx, order, reference);
      await this.announcer.changed(tx, rows);
      return rows;
    });
    // A closed order never changes, so it gets no reference.
    return changed
      ? accept(reservationView(changed, await this.vouchers.ofSale(changed.saleId)))
      : refuse('INVALID_TRANSITION', 'released-reservation-has-no-reference', {
          state: publicState('CLOSED', order.payBy),
        });
  }

  private async mayRefer(actor: Actor, order: OrderRow): Promise<boolean> {
    if (hasRight(actor, 'buy') && order.accountId === actor.accountId) return true;
    const sale = await this.sales.find(order.saleId);
    return sale !== null && may(actor, 'sell', sale);
  }
}
