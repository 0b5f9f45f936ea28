import { z } from 'zod';
import { RefundFailedError } from '../payment-provider.js';
import { unlessMissing, WalletRefusal } from '../wallet/wallet-http.js';
import type { MadeRefund } from '../wallet/wallet-provider.js';
import { yuanOf } from '../wallet/yuan.js';
import { yuan } from './alipay-responses.js';
import type { AlipayClient } from './alipay.client.js';
import { toAlipayId } from './alipay-ids.js';

/** Refusals after which Alipay's page on `alipay.trade.refund` advises to return the money in another way, with their causes. */
const finalRefusals: Readonly<Record<string, string>> = {
  'ACQ.TRADE_HAS_FINISHED': 'the time for refunds is over',
  'ACQ.TRADE_NOT_ALLOW_REFUND': "the merchant's contract allows no refund of this trade",
  'ACQ.NOT_ALLOW_PARTIAL_REFUND': 'the buyer used a coupon that allows only a whole refund',
  'ACQ.ONLINE_TRADE_VOUCHER_NOT_ALLOW_REFUND': 'the buyer used a coupon that allows no refund',
  'ACQ.BUYER_NOT_EXIST': "the buyer's account is closed",
  'ACQ.CUSTOMER_VALIDATE_ERROR': 'an account is closed or frozen',
  'ACQ.BUYER_ERROR': "the buyer's account is blocked",
  'ACQ.BUYER_ENABLE_STATUS_FORBID': "the buyer's account is blocked",
};

/** Whether Alipay refuses a refund because less is left of the trade. */
export const isTooMuch = (error: unknown): boolean =>
  error instanceof WalletRefusal &&
  (error.code === 'ACQ.REFUND_AMT_NOT_EQUAL_TOTAL' || error.code === 'ACQ.REASON_TRADE_REFUND_FEE_ERR');

/** `refund_fee` is all that was returned of the trade so far. */
const madeSchema = z.object({ fund_change: z.string().optional(), refund_fee: yuan.optional() });
const foundSchema = z
  .object({ refund_status: z.string().optional(), refund_amount: yuan.optional() })
  .refine((found) => found.refund_status !== 'REFUND_SUCCESS' || found.refund_amount !== undefined);

/** Makes and finds refunds at Alipay. */
export class AlipayRefunds {
  constructor(private readonly client: AlipayClient) {}

  /** Null: Alipay has not made this refund. */
  async find(tradeNo: string, refundId: string): Promise<MadeRefund | null> {
    const content = { out_trade_no: tradeNo, out_request_no: toAlipayId(refundId) };
    const found = await this.client
      .call('later', 'alipay.trade.fastpay.refund.query', content, foundSchema)
      .catch(unlessMissing);
    if (found?.refund_status !== 'REFUND_SUCCESS') return null;
    const amount = found.refund_amount!;
    // Only the response to the request says what was returned in all. A repeated request returns no more money.
    const repeated = await this.request(tradeNo, refundId, amount).catch((error: unknown) => {
      if (error instanceof WalletRefusal) return null;
      throw error;
    });
    return { state: 'done', amount, returned: repeated?.refund_fee };
  }

  /** If the request has moved no money, only {@link find} tells whether the refund is made. */
  async make(tradeNo: string, refundId: string, amount: number): Promise<MadeRefund> {
    try {
      const made = await this.request(tradeNo, refundId, amount);
      return { state: made.fund_change === 'Y' ? 'done' : 'waiting', amount, returned: made.refund_fee };
    } catch (error) {
      if (!(error instanceof WalletRefusal) || !Object.hasOwn(finalRefusals, error.code)) throw error;
      throw new RefundFailedError(
        `alipay cannot return the money, because ${finalRefusals[error.code]}: ${error.code}`,
      );
    }
  }

  private request(tradeNo: string, refundId: string, amount: number): Promise<z.infer<typeof madeSchema>> {
    const content = { out_trade_no: tradeNo, out_request_no: toAlipayId(refundId), refund_amount: yuanOf(amount) };
    return this.client.call('later', 'alipay.trade.refund', content, madeSchema);
  }
}
