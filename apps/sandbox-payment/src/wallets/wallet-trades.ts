import { randomBytes } from 'node:crypto';
import { HttpException, Injectable } from '@nestjs/common';
import { PaymentStore, type Payment } from '../database/payment.store.js';
import { CheckoutUrls } from '../checkout/checkout-urls.js';
import { PaymentActions } from '../settlement/payment-actions.js';

export interface NewTrade {
  tradeNo: string;
  orderId: string;
  fen: number;
  noticeUrl: string;
  returnUrl: string | null;
  expiresAtMs: number;
}

/** The trades of the fake providers. They are payments of this provider, so they have the same faults, and buyers use the same page. */
@Injectable()
export class WalletTrades {
  constructor(
    private readonly actions: PaymentActions,
    private readonly payments: PaymentStore,
    private readonly urls: CheckoutUrls,
  ) {}

  /** Opens the trade, or returns the existing one. @returns the address at which the buyer pays; null if the provider refuses it */
  async open({ tradeNo, orderId, fen, noticeUrl, returnUrl, expiresAtMs }: NewTrade): Promise<string | null> {
    const payment = {
      paymentId: tradeNo,
      orderId,
      amount: { amount: fen, currency: 'CNY' },
      callbackUrl: noticeUrl,
      returnUrl,
      secret: randomBytes(24).toString('base64url'),
      createdAtMs: Date.now(),
      expiresAtMs,
    };
    try {
      const opened = await this.actions.open(payment);
      return opened.amount.amount === fen && opened.expiresAtMs === expiresAtMs ? this.urls.of(opened) : null;
    } catch (error) {
      if (error instanceof HttpException && error.getStatus() === 422) return null;
      throw error;
    }
  }

  /** All trades of one of the fake providers. */
  *all(provider: 'alipay' | 'wechat-pay'): Iterable<Payment> {
    for (let after = { orderId: '', paymentId: '' }; ;) {
      const page = this.payments.page('', after, 500);
      yield* page.filter(({ callbackUrl }) => callbackUrl.endsWith(`/${provider}`));
      const last = page.at(-1);
      if (!last || page.length < 500) return;
      after = last;
    }
  }
}
