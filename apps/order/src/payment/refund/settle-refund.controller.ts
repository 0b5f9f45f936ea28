import { accept, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { refundKeyOf } from '@floodgate/payment-providers';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { moneyOf } from '../money-records/payment.store.js';
import { RefundStore } from '../money-records/refund.store.js';
import { ShopMoney } from '../outside/shop-money.js';
import { outsideName } from '../provider/outside-provider.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';

/** Staff settle refunds that the provider refused, that the buyer's bank sent back, or that a shop has made but cannot report. */
@Controller()
export class SettleRefundController {
  constructor(
    private readonly database: Database,
    private readonly refunds: RefundStore,
    private readonly acts: AdminActs,
    private readonly shopMoney: ShopMoney,
    private readonly webhooks: PaymentWebhookHandler,
  ) {}

  @Answers('settleRefund')
  async settle({
    actor,
    path: { id: paymentId },
    body: { by, reason },
  }: RequestOf<'settleRefund'>): Promise<ResponseOf<'settleRefund'>> {
    const settled = await this.database.transaction(async (tx) => {
      const key = refundKeyOf(paymentId);
      const refund = await this.refunds.takeFromStaff(tx, key);
      if (!refund) {
        const found = await this.refunds.find(tx, key);
        return found
          ? refuse('INVALID_TRANSITION', 'refund-not-waiting', { state: found.state })
          : refuse('NOT_FOUND', 'refund-not-found');
      }
      const ofShop = by === 'staff' ? await this.shopMoney.settle(tx, refund) : null;
      if (by === 'staff' && !ofShop) await this.refunds.noteMadeByStaff(tx, key, actor.accountId);
      const state = by === 'staff' ? ('DONE' as const) : refund.state;
      const act = { accountId: actor.accountId, action: 'settle-refund', subject: paymentId, reason };
      await this.acts.note(tx, { ...act, before: { state: 'WAITING' }, after: { state, by } });
      return { view: { paymentId, orderId: refund.rid, amount: moneyOf(refund), state }, ofShop };
    });
    if ('ok' in settled) return settled;
    // After a crash at this point, the refund worker finds the refund in the shop's statement.
    if (settled.ofShop) await this.webhooks.handleRefund(outsideName, settled.ofShop.payment, settled.ofShop.refundId);
    return accept(settled.view);
  }
}
