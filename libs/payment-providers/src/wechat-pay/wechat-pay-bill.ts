import { ProviderUnavailableError } from '../payment-provider.js';
import { fenOf } from '../wallet/yuan.js';
import { paymentOfTrade } from './wechat-pay-ids.js';

/** A line of the daily bill. `refundNo` is null if the buyer has paid, and set if money went back. */
export interface BillLine {
  paymentId: string;
  orderId: string;
  amount: number;
  refundNo: string | null;
  /** The refund had not succeeded when the bill was written. */
  isPending: boolean;
}

const columns = [
  '商户订单号',
  '商户数据包',
  '交易状态',
  '订单金额',
  '商户退款单号',
  '申请退款金额',
  '退款状态',
] as const;

/**
 * Reads a bill of the type ALL (https://pay.weixin.qq.com/doc/v3/merchant/4013071227): a line with the names of the columns, one for each
 * payment and each refund, and two lines with sums. Each value begins with a backtick, and amounts are in yuan. Leaves out trades of other
 * systems of the merchant. Throws {@link ProviderUnavailableError} if this is no such bill, or if an amount cannot be read.
 */
export function readBill(text: string): BillLine[] {
  const [head = '', ...lines] = text.split(/\r?\n/);
  const names = head.replaceAll('`', '').split(',');
  const places = columns.map((name) => names.indexOf(name));
  if (places.includes(-1)) throw new ProviderUnavailableError('the bill of wechat-pay has an unknown form');
  const end = lines.findIndex((line) => line.replaceAll('`', '').startsWith('总交易单数'));
  return lines.slice(0, end === -1 ? lines.length : end).flatMap((line): BillLine[] => {
    const values = line.replace(/^`/, '').split(',`');
    const [tradeNo, orderId, state, total, refundNo, returned, refundState] = places.map((at) =>
      (values[at] ?? '').trim(),
    );
    const paymentId = paymentOfTrade(tradeNo!);
    if (!paymentId.startsWith('pay-') || (state !== 'SUCCESS' && state !== 'REFUND')) return [];
    const isRefund = state === 'REFUND';
    const amount = fenOf(isRefund ? returned : total);
    if (amount === null)
      throw new ProviderUnavailableError(`the bill of wechat-pay has an unreadable amount for ${tradeNo}`);
    const isPending = isRefund && refundState !== 'SUCCESS';
    return [{ paymentId, orderId: orderId!, amount, refundNo: isRefund ? refundNo! : null, isPending }];
  });
}
