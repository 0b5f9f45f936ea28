import { accept, may, type ResponseOf, type RequestOf, type Outcome, type Refusal } from '@floodgate/contracts';
import { ProviderUnavailableError } from '@floodgate/payment-providers';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../../common/admin-acts.js';
import { beingPaid, type OrderRow } from '../../../purchase/order/order-row.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { StaffOrders } from '../../../purchase/staff/staff-orders.js';
import { CheckPayment } from '../../check/check-payment.js';
import { CancelOrder, type Cancelled } from './cancel-order.js';
import type { Access } from './decline-order.js';

@Controller()
export class CancelController {
  constructor(
    private readonly orders: OrderStore,
    private readonly payments: CheckPayment,
    private readonly cancelOrder: CancelOrder,
    private readonly staffOrders: StaffOrders,
    private readonly acts: AdminActs,
  ) {}

  /**
   * Refuses with INVALID_TRANSITION while the payment is being confirmed: closing it would cost the buyer units that are already paid.
   * For other refusals see {@link CancelOrder}.
   */
  @Answers('cancel-order')
  cancel(request: RequestOf<'cancel-order'>): Promise<Outcome<Cancelled>> {
    return this.cancelOwn(request, 'login');
  }

  @Answers('cancel-linked-order')
  cancelThroughLink(request: RequestOf<'cancel-linked-order'>): Promise<Outcome<Cancelled>> {
    return this.cancelOwn({ ...request, reservation: null }, 'link');
  }

  /** Staff cancel an order for a buyer, or a shop's server because the payment in its own checkout has failed. */
  @Answers('cancel-buyers-order')
  async cancelForBuyer(request: RequestOf<'cancel-buyers-order'>): Promise<ResponseOf<'cancel-buyers-order'>> {
    const { actor, rid, reason, dayMax, paymentFailed = actor.key !== undefined } = request;
    const found = await this.staffOrders.find(actor, rid);
    if ('ok' in found) return found;
    const { accountId, state } = found.order;
    // A repeated request gets its response also when the limit is reached.
    const isNew = state === 'PENDING' || state === 'STUCK';
    const tooMany = isNew ? await this.staffOrders.limit.take(actor, found.sale, dayMax) : null;
    if (tooMany) return tooMany;
    let isStarted = false;
    const refusal =
      (await this.whileBeingPaid(found.order)) ??
      (await this.cancelOrder.release(
        { rid, accountId, reservation: null },
        {
          started: async (tx) => {
            isStarted = true;
            await this.acts.note(tx, {
              accountId: actor.accountId,
              action: 'cancel-order',
              subject: rid,
              reason,
              before: { state },
              after: { state: 'CLOSING' },
            });
          },
          cause: paymentFailed ? 'payment-declined' : 'cancelled-by-staff',
          isMerchant: may(actor, 'sell', found.sale),
        },
      ));
    if (isNew && !isStarted) await this.staffOrders.limit.giveBack(actor, found.sale);
    return refusal ?? accept({ id: rid, state: 'RELEASED' });
  }

  private async cancelOwn(request: RequestOf<'cancel-order'>, access: Access): Promise<Outcome<Cancelled>> {
    const order = await this.orders.find(request.rid, request.accountId);
    return (await this.whileBeingPaid(order)) ?? this.cancelOrder.cancel(request, access);
  }

  private async whileBeingPaid(order: OrderRow | null): Promise<Refusal | null> {
    return order?.state === 'PENDING' && (await this.isBeingPaid(order)) ? beingPaid() : null;
  }

  private async isBeingPaid(order: { saleId: string; rid: string }): Promise<boolean> {
    try {
      return (await this.payments.progressOf(order)) === 'confirming';
    } catch (error) {
      // The order then keeps its units until the provider says whether it was paid.
      if (error instanceof ProviderUnavailableError) return false;
      throw error;
    }
  }
}
