import type { Examples } from './example.js';
import {
  address,
  at,
  onePair,
  order,
  orderId,
  pageOf,
  paidAt,
  payBy,
  paymentId,
  price,
  saleId,
  shop,
  title,
} from './story.js';

const recipient = { orderId, asked: 'address', mayChange: true, recipient: address };
const returnUrl = 'https://northside.example/drop';
const reason = 'They are half a size too small.';

export const orderExamples: Examples = {
  getOrder: { response: order },
  listMyOrders: { response: pageOf(order) },
  getRecipient: { response: recipient },
  setRecipient: { request: address, response: recipient },
  listPaymentProviders: { response: { providers: ['sandbox'] } },
  startPayment: {
    parameters: { IdempotencyKey: `pay-${orderId}` },
    request: { returnUrl, language: 'en' },
    response: {
      paymentId,
      provider: 'sandbox',
      amount: price,
      redirectUrl: `https://pay.example/pay/${paymentId}`,
      expiresAt: payBy,
    },
  },
  checkPayment: { response: { state: 'captured' } },
  // Only Alipay and WeChat Pay use this page, so the price is in yuan.
  usePaymentPage: {
    request: { provider: 'alipay', device: 'phone' },
    response: {
      paymentId,
      provider: 'alipay',
      providers: ['alipay'],
      amount: { amount: 139_900, currency: 'CNY' },
      expiresAt: payBy,
      state: 'open',
      order: 'payable',
      saleId,
      shop: shop.name,
      returnUrl,
      way: { kind: 'address', url: `https://wallet.example/pay/${paymentId}` },
    },
  },
  cancelOrder: { parameters: { IdempotencyKey: `cancel-${orderId}` }, response: { id: orderId, state: 'RELEASED' } },
  getReceipt: {
    response: {
      orderId,
      reference: null,
      saleId,
      saleTitle: title,
      seller: shop,
      paidAt,
      items: order.items,
      amount: price,
      paid: price,
      refunds: [],
      kept: price,
    },
  },
  declareBuyerWithdrawal: {
    parameters: { IdempotencyKey: `withdraw-${orderId}` },
    request: { items: onePair, reason },
    response: {
      buyerWithdrawals: [
        { number: 1, state: 'open', items: onePair, reason, declaredAt: at('18:15:00'), answeredAt: null },
      ],
      withdrawable: [],
    },
  },
};
