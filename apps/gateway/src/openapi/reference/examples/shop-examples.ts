import type { Examples } from './example.js';
import {
  accountId,
  at,
  exportId,
  itemId,
  order,
  orderDocument,
  orderedAt,
  orderId,
  pageOf,
  pair,
  paidAt,
  payBy,
  paymentId,
  price,
  reviewId,
  saleId,
  shopOrderNumber,
  title,
  voucher,
} from './story.js';

const orderExport = {
  id: exportId,
  format: 'csv',
  state: 'DONE',
  filters: { saleId, delivery: 'open' },
  since: null,
  orders: 500,
  ordersExpected: 500,
  rows: 500,
  problem: null,
  createdAt: at('11:15:00'),
  finishedAt: at('11:15:02'),
  expiresAt: '2030-11-28T11:15:02.000Z',
};
const reviewOf = (status: string) => ({
  id: reviewId,
  saleId,
  version: 'b7e20c4f',
  orders: [orderId, '5Fq.Xw7nB4qLc9TzK1mVr5HdYg'].map((id) => ({ id, status })),
});

const { code, saleId: _sale, ...atCounter } = voucher;
const atTill = at('15:30:00');

export const shopExamples: Examples = {
  placeShopOrder: {
    request: {
      saleId,
      customer: { id: accountId, ip: '203.0.113.7' },
      items: [{ skuId: pair.skuId, quantity: 1 }],
      maxTotal: price,
    },
    response: { ...order, shopOrderNumber, state: 'ORDERED', payBy, updatedAt: orderedAt },
  },
  confirmShopOrder: { request: { paid: price }, response: { ...order, shopOrderNumber } },
  releaseShopOrder: { response: { orderNumber: shopOrderNumber, state: 'RELEASED' } },
  refundShopOrder: {
    request: { refundId: 'NS-R-771', items: [{ skuId: pair.skuId, quantity: 1 }], units: 'sell' },
    response: { orderId, paymentId, state: 'RELEASED', money: 'REFUNDED', refunds: [] },
  },
  getShopOrder: { response: { ...orderDocument, shopOrderNumber } },

  listSoldOrders: { response: pageOf(orderDocument) },
  getStaffOrder: { response: orderDocument },
  listSaleOrders: { response: pageOf({ ...order, accountId }) },
  countSoldItems: {
    response: {
      saleId,
      items: [itemId, `${saleId}-2`].map((id) => ({ itemId: id, sold: 250, open: 250, refunded: 0 })),
    },
  },
  getWithdrawal: { response: { saleId, open: 0, refunding: 12, closed: 488, total: 500, done: false } },
  listOrderMails: {
    response: {
      items: [{ kind: 'paid', saleId, saleTitle: title, state: 'sent', sentAt: paidAt, canSendAgain: true }],
      byMail: true,
      address: accountId,
    },
  },

  startShopCheckout: {
    request: { accountId, holdSeconds: 300 },
    response: { ...order, state: 'ORDERED', payBy, updatedAt: at('10:01:30') },
  },
  reportMoney: {
    request: { state: 'captured', reference: 'NS-10482' },
    response: { orderId, paymentId, state: 'PAID', money: 'CAPTURED', refunds: [] },
  },
  cancelBuyersOrder: {
    request: { reason: 'The card was declined at our checkout.', paymentFailed: true },
    response: { id: orderId, state: 'RELEASED' },
  },

  moveParcels: {
    parameters: { ParcelStep: 'shipped' },
    request: { parcels: [{ orderId, carrier: 'DHL', trackingNumber: '00340434161094015902' }] },
    response: { received: 1, added: 1, duplicates: 0, invalid: 0, errors: [] },
  },
  startOrderExport: {
    request: { format: 'csv', saleId, delivery: 'open' },
    response: { ...orderExport, state: 'WAITING', orders: 0, rows: 0, finishedAt: null, expiresAt: null },
  },
  listOrderExports: { response: pageOf(orderExport) },
  getOrderExport: { response: orderExport },
  downloadOrderExport: {
    title: 'The first columns',
    response: `order,reference,sale,sku,item,quantity,price,amount\n${orderId},,${title},AURORA-42,Aurora Runner (42),1,180.00,180.00\n`,
  },
  listHouseholdReviews: { response: { ...pageOf(reviewOf('held')), total: 1 } },
  getHouseholdReview: { response: reviewOf('held') },
  releaseHouseholdReview: {
    request: { version: 'b7e20c4f' },
    response: { ...reviewOf('released'), version: '41d9a6e3' },
  },

  handOverOrder: {
    request: { reference: 'till-2-0417' },
    response: { orderId, state: 'FULFILLED', amount: price, handedOverAt: atTill },
  },
  lookUpCode: { request: { code }, response: { state: 'valid', ...atCounter } },
  redeemAtTill: {
    request: { codes: [code], reference: 'till-2-0418' },
    response: { redeemedAt: atTill, codes: [atCounter] },
  },
  redeemCodes: {
    parameters: { OrderId: voucher.orderId },
    request: { codes: [code] },
    response: { orderId: voucher.orderId, redeemed: 1, left: 0, redeemedAt: atTill },
  },
};
