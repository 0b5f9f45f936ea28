import type { Refusal } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { OrderRow } from '../../../purchase/order/order-row.js';
import type { FoundOrder } from '../../../purchase/staff/staff-orders.js';
import { RefundCredits } from '../../money-records/refund-credits.js';
import { StartRefund, type StartedRefund } from './start-refund.js';

type RefundRequest = Parameters<StartRefund['start']>[2];

/** Starts refunds as {@link StartRefund} does, and credits them to the withdrawals of their buyers. */
@Injectable()
export class CreditedRefunds {
  constructor(
    private readonly refunds: StartRefund,
    private readonly credits: RefundCredits,
  ) {}

  async start(tx: Transaction, found: FoundOrder, request: RefundRequest): Promise<StartedRefund | Refusal> {
    const started = await this.refunds.start(tx, found, request);
    if ('ok' in started) return started;
    const { items, amount } = request;
    await this.credits.credit(tx, found.order.rid, { refundId: started.refundId, items, plainAmount: amount?.amount });
    return started;
  }

  async ofOwedGoods(tx: Transaction, order: OrderRow): Promise<void> {
    const refund = await this.refunds.ofOwedGoods(tx, order);
    if (refund.items.length > 0) await this.credits.credit(tx, order.rid, refund);
  }
}
