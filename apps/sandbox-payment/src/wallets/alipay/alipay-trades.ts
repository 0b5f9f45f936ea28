import { Injectable } from '@nestjs/common';
import { PaymentStore, type Payment } from '../../database/payment.store.js';
import { WalletTrades } from '../wallet-trades.js';
import { fenOf, fromChinaTime } from '../wallets.js';
import { AlipayTradeStore } from './alipay-trade.store.js';

/** What a request for a payment page says. */
export interface PageRequest {
  out_trade_no: string;
  product_code: string;
  total_amount: string;
  subject: string;
  time_expire: string;
  passback_params: string;
  notify_url: string;
  return_url?: string | undefined;
}

/**
 * Makes the trades of the fake Alipay. Any number of pages may be open for one trade number. The first on which the buyer scans or logs
 * in makes the trade, and pages with other data are then refused (https://developer.aliyun.com/article/707511).
 */
@Injectable()
export class AlipayTrades {
  constructor(
    private readonly store: AlipayTradeStore,
    private readonly payments: PaymentStore,
    private readonly trades: WalletTrades,
  ) {}

  /** Why Alipay shows no page for this request. Null: it shows one. */
  refusalOf({ out_trade_no: tradeNo, product_code: product, subject }: PageRequest): string | null {
    if (!/^\w{1,64}$/.test(tradeNo) || !/^[^/=&]{1,256}$/.test(subject)) return 'INVALID_PARAMETER';
    const trade = this.payments.find(tradeNo);
    if (!trade) return null;
    const made = this.store.dataOf(trade);
    return subject === made.subject && product === (made.product ?? product) ? null : 'CONTEXT_INCONSISTENT';
  }

  /** The buyer scans or logs in. Returns the address at which the buyer pays, or null if the trade is refused. */
  async make(request: PageRequest): Promise<string | null> {
    const { out_trade_no: tradeNo, product_code: product, subject } = request;
    const expiresAtMs = fromChinaTime(request.time_expire);
    if (this.refusalOf(request) !== null || (expiresAtMs <= Date.now() && !this.payments.find(tradeNo))) return null;
    await this.store.add(tradeNo, product, subject);
    return this.trades.open({
      tradeNo,
      orderId: request.passback_params,
      fen: fenOf(request.total_amount),
      noticeUrl: request.notify_url,
      returnUrl: request.return_url ?? null,
      expiresAtMs,
    });
  }

  subjectOf(trade: Payment): string {
    return this.store.dataOf(trade).subject;
  }

  all(): Payment[] {
    return [...this.trades.all('alipay')];
  }
}
