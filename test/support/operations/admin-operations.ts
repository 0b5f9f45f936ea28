import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import type pg from 'pg';
import { expectStatus, nextPoll, type Api } from '../api.js';
import { certificateOf, untilArchived } from '../samples/archived-sale.js';
import { apiKeyOperations } from './api-key-operations.js';
import { selfPublishingOperations } from './self-publishing.js';
import { staffOperations } from './staff-operations.js';
import { deadLetterOperations } from './dead-letter-operations.js';
import { doctorOperations } from './doctor-operations.js';
import { draftOperations, move, some, type AdminOperation, type Stage } from './draft-operations.js';
import { exclusionOperations } from './exclusion-operations.js';
import { mailOperations } from './mail-operations.js';
import { orderOperations } from './order-operations.js';
import { partnerOperations } from './partner-operations.js';
import { raffleOperations } from './raffle-operations.js';
import { stockOperations } from './stock-operations.js';
import { webhookOperations } from './webhook-operations.js';

const account: Record<AdminOperation['role'], string> = { merchant: 'm-test', approver: 'a-test', operator: 'o-test' };
export const accountOf = (role: AdminOperation['role']): string => account[role];

/** Every operation of the contract that changes something, in an order in which all of them succeed. */
export const adminOperations: Record<string, AdminOperation> = {
  ...draftOperations,
  ...orderOperations,
  ...mailOperations,
  ...deadLetterOperations,
  ...webhookOperations,
  ...partnerOperations,
  ...apiKeyOperations,
  ...staffOperations,
  ...selfPublishingOperations,
  ...raffleOperations,
  ...exclusionOperations,
  ...doctorOperations,
  approveSale: {
    role: 'approver',
    act: async ({ api, saleId }) => {
      const { version } = expectStatus(200, await api.admin('approver', 'GET', `/sales/${saleId}`));
      expectStatus(200, await api.admin('approver', 'POST', `/sales/${saleId}/approve?version=${version}`));
      await untilOpen(api, saleId);
      return saleId;
    },
    entry: {
      action: 'approve',
      before: some({ state: 'SUBMITTED', approvedBy: null }),
      after: some({ state: 'APPROVED', approvedBy: 'a-test' }),
    },
  },
  startRehearsal: {
    role: 'operator',
    act: async (stage) => {
      const { api, saleId } = stage;
      const body = { buyers: 1, seconds: 1, besideSales: true };
      stage.rehearsalId = expectStatus(201, await api.admin('operator', 'POST', `/sales/${saleId}/rehearsal`, body)).id;
      return saleId;
    },
    entry: {
      action: 'start-rehearsal',
      before: null,
      after: { rehearsal: expect.stringMatching(/^rehearsal/), besideSales: true },
    },
  },
  endRehearsal: {
    role: 'operator',
    act: async ({ api, rehearsalId = '' }) => {
      const path = `/rehearsals/${rehearsalId}/end`;
      expectStatus(204, await api.admin('operator', 'POST', path));
      return rehearsalId;
    },
    entry: { action: 'end-rehearsal', before: null, after: null },
  },
  ...stockOperations,
  importCodes: {
    role: 'merchant',
    act: async (stage) => {
      const { api } = stage;
      stage.voucherId = expectStatus(
        201,
        await api.admin('merchant', 'POST', '/sales', api.saleInput([{ kind: 'voucher', quota: 2 }])),
      ).id;
      const csv = 'code\nfirst-code\nsecond-code\nthird-code\n';
      expectStatus(
        200,
        await api.call('POST', `/v1/admin/sales/${stage.voucherId}/items/${stage.voucherId}-1/codes`, {
          token: api.as('m-test', 'merchant'),
          headers: { 'content-type': 'text/csv' },
          body: csv,
        }),
      );
      return `${stage.voucherId}-1`;
    },
    entry: { action: 'import-codes', after: some({ firstChunk: { added: 3, duplicates: 0 } }) },
  },
  setCodePolicy: {
    role: 'merchant',
    act: async ({ api, voucherId }) => {
      expectStatus(
        200,
        await api.admin('merchant', 'PUT', `/sales/${voucherId}/items/${voucherId}-1/code-pool`, {
          onRefund: 'return',
        }),
      );
      return `${voucherId}-1`;
    },
    entry: { action: 'set-code-policy', before: { onRefund: 'burn' }, after: { onRefund: 'return' } },
  },
  redeemCodes: {
    role: 'merchant',
    act: async (stage) => {
      stage.codes = await codesBought(stage);
      const { orderId, codes } = stage.codes;
      expectStatus(
        200,
        await stage.api.admin('merchant', 'POST', `/orders/${orderId}/codes/redeem`, { codes: codes.slice(0, 1) }),
      );
      return orderId;
    },
    entry: { action: 'redeem-codes', after: { redeemed: 1 } },
  },
  reissueCodes: {
    role: 'operator',
    act: async (stage) => {
      const { api, codes: bought } = stage;
      const { orderId, codes } = bought;
      stage.codes = expectStatus(
        200,
        await api.call('POST', `/v1/admin/orders/${orderId}/codes/reissue`, {
          token: api.as('o-test', 'operator'),
          key: randomUUID(),
          body: { codes: codes.slice(1), reason: 'mistyped' },
        }),
      );
      return orderId;
    },
    entry: { action: 'reissue-codes', reason: 'mistyped', after: { replaced: 1 } },
  },
  redeemAtTill: {
    role: 'merchant',
    act: async ({ api, codes: { orderId, codes } }) => {
      expectStatus(200, await api.admin('merchant', 'POST', '/codes/redeem', { codes: codes.slice(-1) }));
      return orderId;
    },
    entry: { action: 'redeem-codes', before: null, after: { redeemed: 1 } },
  },
  moveCodes: {
    role: 'merchant',
    act: async ({ api }) => {
      const from = await voucherDraft(api, 'unsold-1');
      const to = await voucherDraft(api, 'unsold-2');
      const body = { to: { saleId: to, itemId: `${to}-1` } };
      expectStatus(200, await api.admin('merchant', 'POST', `/sales/${from}/items/${from}-1/codes/move`, body));
      return `${from}-1`;
    },
    entry: { action: 'move-codes', after: some({ firstPart: 1 }) },
  },
  removeCodes: {
    role: 'merchant',
    act: async ({ api }) => {
      const id = await voucherDraft(api, 'unsold-3');
      expectStatus(200, await api.admin('merchant', 'DELETE', `/sales/${id}/items/${id}-1/codes`));
      return `${id}-1`;
    },
    entry: { action: 'remove-codes', after: some({ firstPart: 1 }) },
  },
  reconcileSale: {
    role: 'operator',
    act: async ({ api, saleId }) => {
      expectStatus(
        200,
        await api.admin('operator', 'POST', `/sales/${saleId}/reconciliation`, { reason: 'after a restart' }),
      );
      return saleId;
    },
    entry: {
      action: 'reconcile',
      reason: 'after a restart',
      before: some({ differences: expect.any(Object) }),
      after: some({ resend: expect.any(Object), republish: expect.any(Object) }),
    },
  },
  pauseSale: move('operator', 'pause', 'ARMED', 'PAUSED'),
  resumeSale: move('operator', 'resume', 'PAUSED', 'ARMED'),
  closeSale: move('operator', 'close', 'ARMED', 'ENDED'),
  withdrawSale: move('operator', 'withdraw', 'ENDED', 'WITHDRAWN'),
  purgeSale: {
    role: 'operator',
    act: async ({ api, sql, oldSaleId }) => {
      await untilArchived(sql, oldSaleId);
      const proof = await certificateOf(api, oldSaleId);
      expectStatus(200, await api.admin('operator', 'POST', `/sales/${oldSaleId}/purge?unfinished=abandon`, proof));
      return oldSaleId;
    },
    entry: { action: 'purge', before: null, after: some({ chain: some({ entries: expect.any(Number) }) }) },
  },
  setInventory: {
    role: 'operator',
    act: async ({ api }) => {
      const skuId = `sku-${randomUUID()}`;
      for (const units of [3, 4])
        expectStatus(200, await api.admin('operator', 'PUT', `/inventory/${skuId}`, { units }));
      return skuId;
    },
    entry: { action: 'set-inventory', before: { units: 3 }, after: { units: 4 } },
  },
  blockAccount: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(200, await api.admin('operator', 'PUT', '/block-list/scalper', { reason: 'sells on' }));
      return 'scalper';
    },
    entry: {
      action: 'block',
      reason: 'sells on',
      before: null,
      after: some({ accountId: 'scalper', actor: 'o-test' }),
    },
  },
  unblockAccount: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(204, await api.admin('operator', 'DELETE', '/block-list/scalper'));
      return 'scalper';
    },
    entry: { action: 'unblock', before: some({ accountId: 'scalper', reason: 'sells on' }), after: null },
  },
  endLogins: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(204, await api.admin('operator', 'POST', '/persons/lost-phone/logins/end', { reason: 'called' }));
      return 'lost-phone';
    },
    entry: { action: 'end-logins', reason: 'called', before: null, after: null },
  },
  erasePerson: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(200, await api.admin('operator', 'DELETE', '/persons/nobody-yet'));
      // The audit entry names the erased person only by a pseudonym.
      return expect.stringMatching(/^person-[0-9a-f]{32}$/) as unknown as string;
    },
    entry: { action: 'erase-person', before: null, after: null },
  },
  setSwitch: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(200, await api.admin('operator', 'PUT', '/switches/streams.open-max', { value: 19_999 }));
      return 'streams.open-max';
    },
    entry: { action: 'set-switch', before: some({ value: 20_000 }), after: some({ value: 19_999 }) },
  },
  saveChannel: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(
        400,
        await api.admin('operator', 'PUT', '/channels/on-call', {
          kind: 'webhook',
          url: 'ftp://127.0.0.1/',
          secret: 'a-secret',
          hears: ['alerts'],
        }),
      );
      expectStatus(
        400,
        await api.admin('operator', 'PUT', '/channels/on-call', {
          kind: 'webhook',
          url: 'http://127.0.0.1:9/',
          secret: 'no\u0000text',
          hears: ['alerts'],
        }),
      );
      // No server listens there, and no message is sent.
      expectStatus(
        200,
        await api.admin('operator', 'PUT', '/channels/on-call', {
          kind: 'webhook',
          url: 'http://127.0.0.1:9/hook?key=k',
          secret: 'a-secret',
          hears: ['digests'],
        }),
      );
      return 'on-call';
    },
    entry: {
      action: 'save-channel',
      before: null,
      after: { kind: 'webhook', leadsTo: '127.0.0.1:9', signed: true, hears: ['digests'] },
    },
  },
  testChannel: {
    role: 'operator',
    act: async ({ api }) => {
      expect(expectStatus(200, await api.admin('operator', 'POST', '/channels/on-call/test'))).toMatchObject({
        outcome: 'waiting',
        error: expect.any(String),
      });
      return 'on-call';
    },
    entry: { action: 'test-channel', before: null, after: null },
  },
  checkPaymentProvider: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(200, await api.admin('operator', 'POST', '/payment-providers/sandbox/check'));
      return 'sandbox';
    },
    entry: { action: 'check-provider', before: null, after: { result: 'ok' } },
  },
  removeChannel: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(204, await api.admin('operator', 'DELETE', '/channels/on-call'));
      expectStatus(404, await api.admin('operator', 'DELETE', '/channels/on-call'));
      return 'on-call';
    },
    entry: { action: 'remove-channel', before: some({ kind: 'webhook' }), after: null },
  },
  settleRefund: {
    role: 'operator',
    act: async ({ api, sql, codes }) => {
      const paymentId = await failedRefund(sql, codes.orderId);
      const request = { by: 'provider', reason: 'the bank has the new account' };
      expectStatus(200, await api.admin('operator', 'POST', `/refunds/${paymentId}/settle`, request));
      expectStatus(409, await api.admin('operator', 'POST', `/refunds/${paymentId}/settle`, request));
      return paymentId;
    },
    entry: {
      action: 'settle-refund',
      reason: 'the bank has the new account',
      before: {},
      after: { by: 'provider' },
    },
  },
};

/** Creates a draft with a voucher that has one code. */
async function voucherDraft(api: Api, code: string): Promise<string> {
  const { id } = expectStatus(
    201,
    await api.admin('merchant', 'POST', '/sales', api.saleInput([{ kind: 'voucher', quota: 2 }])),
  );
  const options = { token: api.as('m-test', 'merchant'), headers: { 'content-type': 'text/csv' } };
  const path = `/v1/admin/sales/${id}/items/${id}-1/codes`;
  expectStatus(200, await api.call('POST', path, { ...options, body: `code\n${code}\n` }));
  return id;
}

/** Opens the voucher sale, and sells two codes to one buyer. */
async function codesBought({ api, voucherId }: Stage): Promise<Stage['codes']> {
  expectStatus(200, await api.admin('merchant', 'POST', `/sales/${voucherId}/submit`));
  expectStatus(200, await api.admin('approver', 'POST', `/sales/${voucherId}/approve`));
  await untilOpen(api, voucherId);
  const buyer = api.buyer();
  const { reservationId } = expectStatus(
    202,
    await buyer.reserve(voucherId, [{ itemId: `${voucherId}-1`, quantity: 2 }]),
  );
  await buyer.until(reservationId, ['ORDERED']);
  const { redirectUrl } = expectStatus(201, await buyer.startPayment(reservationId));
  await buyer.settle(redirectUrl, { outcome: 'capture' });
  await buyer.until(reservationId, ['FULFILLED']);
  return {
    orderId: reservationId,
    codes: expectStatus(200, await api.call('GET', `/v1/orders/${reservationId}`, { token: buyer.token })).codes,
  };
}

async function untilOpen(api: Api, saleId: string): Promise<void> {
  for (let tries = 0; tries < 500; tries++) {
    if (expectStatus(200, await api.admin('approver', 'GET', `/sales/${saleId}`)).state === 'OPEN') return;
    await nextPoll();
  }
}

/** Creates a refund that the buyer's bank has returned. @param id of a paid order, or of its sale. @returns the payment's id */
export async function failedRefund(sql: pg.Client, id: string): Promise<string> {
  const { rows } = await sql.query<{ id: string }>(
    `INSERT INTO orders.refund (payment_id, sale_id, rid, amount, currency, reason, state, next_attempt_at)
     SELECT payment_id, sale_id, rid, amount, currency, 'test', 'WAITING', '9999-12-31 00:00Z' FROM orders.payment
     WHERE $1 IN (rid, sale_id) AND pays RETURNING payment_id AS id`,
    [id],
  );
  return rows[0]!.id;
}
