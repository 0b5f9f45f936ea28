import { Injectable } from '@nestjs/common';
import type { Delivery, StoredWebhook } from '../../callback/webhook.js';
import { chinaTime, Wallets, yuanOf } from '../wallets.js';
import { AlipayTradeStore } from './alipay-trade.store.js';
import { AlipaySigner } from './alipay-signer.js';

/** Writes the webhooks of the fake Alipay. */
@Injectable()
export class AlipayWebhooks {
  constructor(
    private readonly wallets: Wallets,
    private readonly signer: AlipaySigner,
    private readonly trades: AlipayTradeStore,
  ) {}

  /** `isForged`: the signature does not fit. */
  of(webhook: StoredWebhook, atMs: number, isForged: boolean): Delivery {
    const { appId, sellerId } = this.wallets.known.alipay;
    const { id, type, paymentId, orderId, amount, refund } = webhook;
    const statuses: Record<string, string> = {
      'payment.captured': 'TRADE_SUCCESS',
      'payment.partly-refunded': 'TRADE_SUCCESS',
      'payment.declined': 'TRADE_CLOSED',
      'payment.expired': 'TRADE_CLOSED',
      'payment.refunded': 'TRADE_CLOSED',
    };
    const form = {
      notify_id: id,
      notify_type: 'trade_status_sync',
      notify_time: chinaTime(atMs),
      charset: 'utf-8',
      version: '1.0',
      app_id: appId,
      seller_id: sellerId,
      trade_no: `2026${paymentId.length}${id.replaceAll(/\D/g, '')}`,
      out_trade_no: paymentId,
      subject: this.trades.dataOf(webhook).subject,
      passback_params: orderId,
      trade_status: statuses[type] ?? 'TRADE_DREAMT',
      total_amount: yuanOf(refund?.total ?? amount.amount),
      ...(refund ? { refund_fee: yuanOf(amount.amount), out_biz_no: refund.id, gmt_refund: chinaTime(atMs) } : {}),
    };
    const sign = this.signer.signed(isForged ? `${formText(form)}x` : formText(form));
    return {
      headers: { 'content-type': 'application/x-www-form-urlencoded; text/html; charset=utf-8' },
      body: new URLSearchParams({ ...form, sign_type: 'RSA2', sign }).toString(),
    };
  }
}

/** All fields, sorted by name, as Alipay signs them. */
const formText = (form: Readonly<Record<string, string>>): string =>
  Object.keys(form)
    .sort()
    .map((name) => `${name}=${form[name]}`)
    .join('&');
