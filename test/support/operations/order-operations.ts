import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { expectStatus, nextPoll, type Api, type Buyer } from '../api.js';
import { eventually } from '../eventually.js';
import type { AdminOperation } from './draft-operations.js';
import { pendingReview } from './household-review.js';

/** The operations that change single orders. */
export const orderOperations: Record<string, AdminOperation> = {
  refundOrder: {
    role: 'operator',
    act: async ({ api }) => {
      const { buyer, id } = await ordered(api);
      await buyer.pay(id);
      const options = { token: api.as('o-test', 'operator'), key: randomUUID() };
      const body = { reason: 'the buyer called', units: 'sell' };
      expectStatus(202, await api.call('POST', `/v1/admin/orders/${id}/refund`, { ...options, body }));
      return id;
    },
    entry: {
      action: 'refund-order',
      reason: 'the buyer called',
      before: { state: 'PAID' },
      after: { state: 'REFUNDING', units: 'sell' },
    },
  },
  confirmShopOrder: {
    role: 'merchant',
    act: (stage) => placedByShop(stage.api, 'confirm'),
    entry: {
      action: 'report-payment',
      before: { state: 'PENDING' },
      after: expect.objectContaining({ payment: expect.stringMatching(/^shop-/) }),
    },
  },
  releaseShopOrder: {
    role: 'merchant',
    act: (stage) => placedByShop(stage.api, 'release'),
    entry: { action: 'cancel-order', before: { state: 'PENDING' }, after: { state: 'CLOSING' } },
  },
  refundShopOrder: {
    role: 'merchant',
    act: (stage) => placedByShop(stage.api, 'confirm', 'refund'),
    entry: {
      action: 'report-refund',
      before: { state: 'FULFILLED' },
      after: expect.objectContaining({ returned: 'all' }),
    },
  },
  startShopCheckout: {
    role: 'merchant',
    act: async ({ api }) => {
      const { buyer, id } = await ordered(api);
      // Longer than the payment window, because the log keeps only the fields that changed.
      const body = { accountId: buyer.accountId, holdSeconds: 900 };
      expectStatus(200, await api.admin('merchant', 'POST', `/orders/${id}/checkout`, body));
      return id;
    },
    entry: { action: 'start-checkout', before: { payBy: expect.any(String) }, after: { payBy: expect.any(String) } },
  },
  extendOrder: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id } = await ordered(api);
      const body = { payBy: new Date(Date.now() + 86_400_000).toISOString(), reason: 'payday is tomorrow' };
      expectStatus(200, await api.admin('merchant', 'POST', `/orders/${id}/extend`, body));
      return id;
    },
    entry: {
      action: 'extend-order',
      reason: 'payday is tomorrow',
      before: { payBy: expect.any(String) },
      after: { payBy: expect.any(String) },
    },
  },
  reportMoney: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id } = await ordered(api);
      const body = { state: 'captured', reference: 'till-7' };
      expectStatus(200, await api.admin('merchant', 'POST', `/orders/${id}/money`, body));
      return id;
    },
    entry: {
      action: 'report-payment',
      before: { state: 'PENDING' },
      after: { reference: 'till-7', payment: expect.stringMatching(/^shop-/) },
    },
  },
  handOverOrder: {
    role: 'merchant',
    act: async ({ api }) => {
      const { buyer, id } = await ordered(api);
      await buyer.pay(id);
      expectStatus(200, await api.admin('merchant', 'POST', `/orders/${id}/handed-over`, { reference: 'till-1' }));
      return id;
    },
    entry: { action: 'hand-over-order', before: { state: 'PAID' }, after: { state: 'FULFILLED' } },
  },
  moveParcels: {
    role: 'merchant',
    act: async ({ api }) => {
      const { buyer, id } = await ordered(api);
      await buyer.pay(id);
      // The list of paid orders follows a moment later.
      for (let added = 0; added === 0; await nextPoll()) {
        const body = { parcels: [{ orderId: id }] };
        ({ added } = expectStatus(200, await api.admin('merchant', 'POST', '/parcels?step=packed', body)));
      }
      return id;
    },
    entry: { action: 'move-parcels', before: null, after: { step: 'packed', orders: 1 } },
  },
  releaseHouseholdReview: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id, version } = await pendingReview(api);
      expectStatus(200, await api.admin('merchant', 'POST', `/household-reviews/${id}/release`, { version }));
      return id;
    },
    entry: { action: 'release-household', before: null, after: { orders: 2 } },
  },
  settleHouseholdReview: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id, saleId, version } = await pendingReview(api);
      const body = { version, keepOrderId: id, reason: 'One home' };
      expectStatus(200, await api.admin('merchant', 'POST', `/household-reviews/${id}/settle`, body));
      return saleId;
    },
    entry: { action: 'exclude', reason: 'One home', after: expect.objectContaining({ accounts: 1, refunds: 1 }) },
  },
  startOrderExport: {
    role: 'operator',
    act: async ({ api }) =>
      expectStatus(202, await api.admin('operator', 'POST', '/order-exports', { format: 'csv' })).id,
    entry: { action: 'export-orders', before: null, after: { format: 'csv', orders: expect.any(Number) } },
  },
  settleBuyerWithdrawal: {
    role: 'operator',
    act: async ({ api }) => {
      const id = await withdrawnFrom(api);
      expectStatus(200, await api.admin('operator', 'POST', `/orders/${id}/buyer-withdrawals/settle`, { number: 1 }));
      return id;
    },
    entry: { action: 'settle-buyer-withdrawal', before: null, after: expect.objectContaining({ number: 1 }) },
  },
  answerBuyerWithdrawal: {
    role: 'operator',
    act: async ({ api }) => {
      const id = await withdrawnFrom(api);
      expectStatus(200, await api.admin('operator', 'POST', `/orders/${id}/buyer-withdrawals/answer`, { number: 1 }));
      return id;
    },
    entry: { action: 'answer-buyer-withdrawal', before: null, after: { number: 1 } },
  },
  resetUnpaidReservations: {
    role: 'operator',
    act: async ({ api }) => {
      const { buyer, saleId, reservationId } = await abandoned(api);
      const body = { saleId, reason: 'the buyer called' };
      expectStatus(
        200,
        await api.admin('operator', 'POST', `/persons/${buyer.accountId}/unpaid-reservations/reset`, body),
      );
      return reservationId;
    },
    entry: { action: 'forgive-unpaid', reason: 'the buyer called', before: null, after: null },
  },
  cancelBuyersOrder: {
    role: 'operator',
    act: async ({ api }) => {
      const { id } = await ordered(api);
      const body = { reason: 'the buyer called' };
      expectStatus(202, await api.admin('operator', 'POST', `/orders/${id}/cancel`, body));
      return id;
    },
    entry: {
      action: 'cancel-order',
      reason: 'the buyer called',
      before: { state: 'PENDING' },
      after: { state: 'CLOSING' },
    },
  },
};

/** Creates a cancelled order in a sale that allows one unpaid reservation. */
export async function abandoned(api: Api): Promise<{ buyer: Buyer; saleId: string; reservationId: string }> {
  const sale = await api.armedSale([{ quota: 1 }], { limits: { unpaidReservations: 1 } });
  const buyer = api.buyer();
  const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
  const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, items));
  expectStatus(202, await buyer.cancel(reservationId));
  return { buyer, saleId: sale.id, reservationId };
}

/** Creates a paid order from which its buyer has withdrawn, in a shop of its own that has terms. */
export async function withdrawnFrom(api: Api): Promise<string> {
  const merchantId = `m-${randomUUID()}`;
  const shop = { name: 'Runners', termsUrl: 'https://runners.example/terms' };
  expectStatus(200, await api.call('PUT', '/v1/admin/shop', { token: api.as(merchantId, 'merchant'), body: shop }));
  const { buyer, id } = await ordered(api, { merchantId });
  await buyer.pay(id);
  const request = { token: api.as(buyer.accountId, 'buyer'), key: randomUUID(), body: {} };
  expectStatus(200, await api.call('POST', `/v1/orders/${id}/buyer-withdrawals`, request));
  return id;
}

/** Creates an order that waits for its payment, in a sale of its own. */
export async function ordered(api: Api, changes: Record<string, unknown> = {}): Promise<{ buyer: Buyer; id: string }> {
  const sale = await api.armedSale([{ quota: 1 }], changes);
  const buyer = api.buyer();
  const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
  const { reservationId: id } = expectStatus(202, await buyer.reserve(sale.id, items));
  await buyer.until(id, ['ORDERED']);
  return { buyer, id };
}

/** Places an order as a shop's server does, takes these further steps, and returns the order's ID. */
async function placedByShop(api: Api, ...steps: ('confirm' | 'release' | 'refund')[]): Promise<string> {
  const sale = await api.armedSale([{ quota: 1 }], { firstCome: true, payment: 'shop' });
  const path = `/shop-orders/${randomUUID()}`;
  const items = [{ skuId: sale.items[0]!.skuId, quantity: 1 }];
  const body = { saleId: sale.id, customer: { id: randomUUID(), ip: '203.0.113.7' }, items };
  const { id } = await eventually(async () => expectStatus(200, await api.admin('merchant', 'PUT', path, body)));
  for (const step of steps)
    expectStatus(200, await api.admin('merchant', 'POST', `${path}/${step}`, step === 'release' ? undefined : {}));
  return id;
}
