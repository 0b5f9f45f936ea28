import { expect, it } from '@jest/globals';
import { readBill } from './wechat-pay-bill.js';

const head =
  '交易时间,公众账号ID,商户号,微信订单号,商户订单号,交易状态,商户退款单号,退款状态,商品名称,商户数据包,订单金额,申请退款金额';
const line = (...values: string[]) =>
  ['2026-12-23 10:00:00', 'wx1', '19', '42', ...values].map((v) => `\`${v}`).join(',');

it('reads payments and refunds from a bill, and leaves out other trades of the merchant', () => {
  const bill = [
    head,
    line('pay-1', 'SUCCESS', '0', '', 'Order, with a comma', 'sale-1.1', '88.80', '0.00'),
    line('pay-2*1', 'REFUND', 'rf*1', 'SUCCESS', 'Order', 'sale-1.2', '0.00', '8.80'),
    line('pay-3', 'REFUND', 'rf*2', 'PROCESSING', 'Order', 'sale-1.3', '0.00', '8.80'),
    line('desk-7', 'SUCCESS', '0', '', 'Coffee', '', '20.00', '0.00'),
    '总交易单数,应结订单总金额',
    '`4,`108.80',
    '',
  ].join('\r\n');
  expect(readBill(bill)).toEqual([
    { paymentId: 'pay-1', orderId: 'sale-1.1', amount: 8_880, refundNo: null, isPending: false },
    { paymentId: 'pay-2', orderId: 'sale-1.2', amount: 880, refundNo: 'rf*1', isPending: false },
    { paymentId: 'pay-3', orderId: 'sale-1.3', amount: 880, refundNo: 'rf*2', isPending: true },
  ]);
});

it('does not take another file for a bill', () => {
  expect(() => readBill('{"code":"SYSTEM_ERROR"}')).toThrow('unknown form');
});

it('does not take an unreadable amount for 0', () => {
  const bill = [head, line('pay-1', 'SUCCESS', '0', '', 'Order', 'sale-1.1', '1,088.80', '0.00')].join('\r\n');
  expect(() => readBill(bill)).toThrow('unreadable amount for pay-1');
});
