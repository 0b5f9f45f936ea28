import type { Payment } from '../database/payment.store.js';
import { chinaTime, yuanOf } from './wallets.js';
import { refundNoOf } from './wechat-pay-refund-numbers.js';

export interface MadeRefund {
  tradeNo: string;
  refundId: string;
  amount: number;
  madeAtMs: number;
}

const columns =
  '交易时间,公众账号ID,商户号,特约商户号,设备号,微信订单号,商户订单号,用户标识,交易类型,交易状态,付款银行,货币种类,应结订单金额,代金券金额,微信退款单号,商户退款单号,退款金额,充值券退款金额,退款类型,退款状态,商品名称,商户数据包,手续费,费率,订单金额,申请退款金额,费率备注'.split(
    ',',
  );

/**
 * The bill of a day in China, with its byte-order mark. Null: no money moved. A line keeps the state that its refund had when the bill was
 * written. The fake's buyers pay with bank cards, whose refunds take days, so that state is always PROCESSING.
 */
export function billOf(day: string, trades: readonly Payment[], refunds: readonly MadeRefund[]): Buffer | null {
  const isOfDay = (ms: number | null): boolean => ms !== null && chinaTime(ms).startsWith(day);
  const refundsOf = Map.groupBy(refunds, ({ tradeNo }) => tradeNo);
  const lines = trades.flatMap(({ paymentId, orderId, state, settledAtMs, amount }): Record<string, string>[] => {
    const line = (atMs: number) => ({
      交易时间: chinaTime(atMs),
      商户订单号: paymentId,
      商户数据包: orderId,
      货币种类: 'CNY',
    });
    const isPaid = (state === 'captured' || state === 'refunded') && isOfDay(settledAtMs);
    const paid = { 交易状态: 'SUCCESS', 订单金额: yuanOf(amount.amount), 商户退款单号: '0', 申请退款金额: '0.00' };
    const returned = (refundsOf.get(paymentId) ?? [])
      .filter(({ madeAtMs }) => isOfDay(madeAtMs))
      .map((refund) => ({
        ...line(refund.madeAtMs),
        交易状态: 'REFUND',
        订单金额: '0.00',
        商户退款单号: refundNoOf(paymentId, refund.refundId),
        申请退款金额: yuanOf(refund.amount),
        退款状态: 'PROCESSING',
      }));
    return isPaid ? [{ ...line(settledAtMs!), ...paid }, ...returned] : returned;
  });
  if (lines.length === 0) return null;
  const rows = lines.map((line) => columns.map((name) => `\`${line[name] ?? ''}`).join(','));
  return Buffer.from([`\uFEFF${columns.join(',')}`, ...rows, '总交易单数', `\`${rows.length}`, ''].join('\r\n'));
}
