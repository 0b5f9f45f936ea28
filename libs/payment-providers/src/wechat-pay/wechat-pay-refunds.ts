import { z } from 'zod';
import { RefundFailedError } from '../payment-provider.js';
import { WalletRefusal } from '../wallet/wallet-http.js';
import type { MadeRefund } from '../wallet/wallet-provider.js';
import { FailureLimit } from './failure-limit.js';
import type { WechatPayClient } from './wechat-pay.client.js';

/** The limits of refunds: https://pay.weixin.qq.com/doc/v3/merchant/4013071036 */
const failuresPerSecondMax = 6;
const refundsOfTradeMax = 50;
/** Refusals that no later request can overcome. `NOT_ENOUGH` is none: the merchant can add money to the account. */
const finalRefusals: Readonly<Record<string, string>> = {
  USER_ACCOUNT_ABNORMAL: "the buyer's WeChat account is closed or blocked",
  TRADE_OVERDUE: 'the payment is older than a year',
};

const path = '/v3/refund/domestic/refunds';
const refundSchema = z.object({
  refund_id: z.string(),
  out_trade_no: z.string(),
  status: z.string(),
  create_time: z.iso.datetime({ offset: true }),
  success_time: z.iso.datetime({ offset: true }).nullish(),
  amount: z.object({ refund: z.int(), total: z.int() }),
});
export type WechatRefund = z.infer<typeof refundSchema>;
const states: Readonly<Record<string, MadeRefund['state']>> = { SUCCESS: 'done', ABNORMAL: 'failed', CLOSED: 'failed' };

export const madeRefund = ({ status, amount }: WechatRefund): MadeRefund => ({
  state: states[status] ?? 'waiting',
  amount: amount.refund,
});

export interface NewRefund {
  tradeNo: string;
  refundNo: string;
  /** The amounts of the refund and of the trade, in fen. */
  amount: number;
  total: number;
  noticeUrl: string;
  /** How many refunds the trade has already. */
  earlier: number;
}

/** Requests and reads refunds at WeChat Pay. */
export class WechatPayRefunds {
  readonly failures = new FailureLimit(failuresPerSecondMax);

  constructor(private readonly client: WechatPayClient) {}

  /** Null: there is no refund with this number. WeChat Pay cannot list the refunds of a trade. */
  find(refundNo: string): Promise<WechatRefund | null> {
    return this.client.find(`${path}/${encodeURIComponent(refundNo)}`, refundSchema);
  }

  /** Throws {@link RefundFailedError} if WeChat Pay will never make this refund. */
  async make({ tradeNo, refundNo, amount, total, noticeUrl, earlier }: NewRefund): Promise<WechatRefund> {
    if (earlier >= refundsOfTradeMax)
      throw new RefundFailedError(`wechat-pay makes no more than ${refundsOfTradeMax} refunds of one payment`);
    const content = {
      out_trade_no: tradeNo,
      out_refund_no: refundNo,
      notify_url: noticeUrl,
      amount: { refund: amount, total, currency: 'CNY' },
    };
    try {
      return await this.failures.run(() => this.client.call('later', path, refundSchema, content));
    } catch (error) {
      if (!(error instanceof WalletRefusal) || !Object.hasOwn(finalRefusals, error.code)) throw error;
      throw new RefundFailedError(`${error.message} (${finalRefusals[error.code]})`, { cause: error });
    }
  }
}
