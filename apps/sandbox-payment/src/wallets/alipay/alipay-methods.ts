import { Injectable } from '@nestjs/common';
import { PaymentStore, type Payment } from '../../database/payment.store.js';
import { PaymentActions } from '../../settlement/payment-actions.js';
import { RefundRefusals } from '../refund-refusals.js';
import { chinaTime, fenOf, fromChinaTime, yuanOf } from '../wallets.js';
import { AlipayTrades } from './alipay-trades.js';

export type MethodResponse = { code: string; sub_code?: string } & Record<string, unknown>;
type Content = Record<string, string>;
const success = { code: '10000', msg: 'Success' };
const refusal = (code: string): MethodResponse => ({
  code: '40004',
  msg: 'Business Failed',
  sub_code: code,
  sub_msg: '业务处理失败',
});

/** The methods of Alipay's gateway that shops use. */
@Injectable()
export class AlipayMethods {
  constructor(
    private readonly trades: AlipayTrades,
    private readonly actions: PaymentActions,
    private readonly payments: PaymentStore,
    private readonly refusals: RefundRefusals,
  ) {}

  async responseTo(method: string, content: Content): Promise<MethodResponse> {
    if (method === 'alipay.data.bill.sell.query') return this.list(content);
    const tradeNo = content['out_trade_no'] ?? '';
    const refundNo = content['out_request_no'] ?? '';
    const trade = await this.actions.find(tradeNo);
    if (!trade) return refusal('ACQ.TRADE_NOT_EXIST');
    switch (method) {
      case 'alipay.trade.query':
        return { ...success, ...tradeOf(trade) };
      case 'alipay.trade.close': {
        const closed = await this.actions.close(tradeNo);
        return trade.state === 'open' && closed?.state === 'closed' ? success : refusal('ACQ.TRADE_STATUS_ERROR');
      }
      case 'alipay.trade.fastpay.refund.query': {
        const made = this.payments.refundOf(tradeNo, refundNo);
        return made ? { ...success, refund_status: 'REFUND_SUCCESS', refund_amount: yuanOf(made.amount) } : success;
      }
      case 'alipay.trade.refund':
        return this.refund(trade, refundNo, fenOf(content['refund_amount'] ?? '0'));
      default:
        return refusal('isv.invalid-method');
    }
  }

  private async refund(trade: Payment, refundNo: string, fen: number): Promise<MethodResponse> {
    const earlier = this.payments.refundOf(trade.paymentId, refundNo);
    if (earlier && earlier.amount !== fen) return refusal('ACQ.DISCORDANT_REPEAT_REQUEST');
    if (!earlier && trade.state !== 'captured') return refusal('ACQ.TRADE_STATUS_ERROR');
    if (!earlier && fen > trade.amount.amount - trade.returned) return refusal('ACQ.REFUND_AMT_NOT_EQUAL_TOTAL');
    const code = earlier ? null : this.refusals.next(trade.paymentId);
    if (code !== null) return refusal(code);
    const now = await this.actions.refund(trade.paymentId, refundNo, fen);
    return { ...success, fund_change: earlier ? 'N' : 'Y', refund_fee: yuanOf(now?.returned ?? 0) };
  }

  private list(content: Content): MethodResponse {
    const { merchant_order_no: tradeNo, page_no: page = '1', page_size: size = '2000' } = content;
    const [fromMs, untilMs] = [content['start_time'], content['end_time']].map((time) => fromChinaTime(time ?? ''));
    if (!(untilMs! - fromMs! <= 31 * 86_400_000)) return refusal('INVAILID_ARGUMENTS');
    const isWanted = ({ paymentId, createdAtMs }: Payment): boolean =>
      createdAtMs >= fromMs! && createdAtMs < untilMs! && paymentId === (tradeNo ?? paymentId);
    const items = this.trades.all().filter(isWanted);
    const from = (Number(page) - 1) * Number(size);
    const listed = items.slice(from, from + Number(size)).map((one) => itemOf(one, this.trades.subjectOf(one)));
    return { ...success, total_size: String(items.length), detail_list: listed };
  }
}

const isPaid = ({ state }: Payment): boolean => state === 'captured' || state === 'refunded';

function tradeOf(trade: Payment): object {
  const statuses: Partial<Record<Payment['state'], string>> = { open: 'WAIT_BUYER_PAY', captured: 'TRADE_SUCCESS' };
  return {
    out_trade_no: trade.paymentId,
    trade_status: statuses[trade.state] ?? 'TRADE_CLOSED',
    total_amount: yuanOf(trade.amount.amount),
    passback_params: trade.orderId,
    ...(isPaid(trade) ? { send_pay_date: chinaTime(trade.settledAtMs ?? 0) } : {}),
  };
}

const itemOf = (trade: Payment, subject: string): object => ({
  merchant_order_no: trade.paymentId,
  goods_title: subject,
  total_amount: yuanOf(trade.amount.amount),
  refund_amount: yuanOf(trade.returned),
  trade_status: { open: '待付款', captured: '成功' }[trade.state as string] ?? '关闭',
  gmt_create: chinaTime(trade.createdAtMs),
  ...(isPaid(trade) ? { gmt_pay: chinaTime(trade.settledAtMs ?? 0) } : {}),
  ...(trade.refundedAtMs === null ? {} : { gmt_refund: chinaTime(trade.refundedAtMs) }),
});
