import { expect } from '@jest/globals';
import type pg from 'pg';
import { expectStatus, type Api } from '../api.js';
import { uploadPicture } from '../samples/picture-upload.js';

/** The data that the operations share. Each may use what earlier ones have created. */
export interface Stage {
  api: Api;
  sql: pg.Client;
  /** The sale that most operations change. */
  saleId: string;
  /** A sale that ended long ago, so it is archived during the test. */
  oldSaleId: string;
  rejectedId: string;
  voucherId: string;
  rehearsalId?: string;
  drawnRaffleId?: string;
  pictureUrl?: string;
  /** An activity, and one of its sessions. */
  activity?: { id: string; saleId: string };
  /** A paid order with its codes. */
  codes: { orderId: string; codes: string[] };
}

export interface AdminOperation {
  role: 'merchant' | 'approver' | 'operator';
  /** Calls the operation. Returns the expected `subject` of its audit entry. */
  act: (stage: Stage) => Promise<string>;
  /** The other expected fields of the audit entry. Without `accountId`: the tests' account of the role. */
  entry: { accountId?: string; action: string; reason?: unknown; before?: unknown; after?: unknown };
}

export const some = (members: object) => expect.objectContaining(members);
export const move = (role: AdminOperation['role'], action: string, from: string, to: string): AdminOperation => ({
  role,
  act: async ({ api, saleId }) => {
    expectStatus(200, await api.admin(role, 'POST', `/sales/${saleId}/${action}`));
    return saleId;
  },
  entry: { action, before: some({ state: from }), after: some({ state: to }) },
});

/** The following operations need the submission that a recall has ended. */
const submittedAgain = (recall: AdminOperation, pathOf: (stage: Stage) => string): AdminOperation => ({
  ...recall,
  act: async (stage) => {
    const subject = await recall.act(stage);
    expectStatus(200, await stage.api.admin('merchant', 'POST', `${pathOf(stage)}/submit`));
    return subject;
  },
});

function moveActivity(role: AdminOperation['role'], action: string, from: string, to: string): AdminOperation {
  const reason = action === 'reject' ? 'too dear' : null;
  return {
    role,
    act: async ({ api, activity }) => {
      const body = reason === null ? undefined : { reason };
      expectStatus(200, await api.admin(role, 'POST', `/activities/${activity!.id}/${action}`, body));
      return activity!.saleId;
    },
    entry: { action, reason, before: some({ state: from }), after: some({ state: to }) },
  };
}

/** Proposes another payment window for an approved sale, and lets the approver judge it. */
const decideProposal = (action: 'approve' | 'reject', seconds: number): AdminOperation => ({
  role: 'approver',
  act: async ({ api }) => {
    const times = { opensAt: inHours(1), closesAt: inHours(2) };
    const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}], times)));
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/submit`));
    expectStatus(200, await api.admin('approver', 'POST', `/sales/${id}/approve`));
    const change = { paymentWindowSeconds: 120 };
    const { proposal } = expectStatus(200, await api.admin('merchant', 'PATCH', `/sales/${id}`, change));
    const seen = action === 'approve' ? { proposedAt: proposal.proposedAt } : undefined;
    const decided = expectStatus(200, await api.admin('approver', 'POST', `/sales/${id}/proposal/${action}`, seen));
    expect(decided.paymentWindowSeconds).toBe(seconds);
    return id;
  },
  entry: { action: `${action}-change`, before: some({ proposedBy: 'm-test' }), after: some({}) },
});
const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();

/** The operations that create, change, submit and reject a sale, in an order in which all of them succeed. */
export const draftOperations: Record<string, AdminOperation> = {
  createSale: {
    role: 'merchant',
    act: async (stage) => {
      const make = async () =>
        expectStatus(201, await stage.api.admin('merchant', 'POST', '/sales', stage.api.saleInput([{ quota: 5 }])))
          .id as string;
      stage.rejectedId = await make();
      expectStatus(200, await stage.api.admin('merchant', 'POST', `/sales/${stage.rejectedId}/submit`));
      stage.saleId = await make();
      return stage.saleId;
    },
    entry: { action: 'create', before: null, after: some({ state: 'DRAFT', title: 'Test sale' }) },
  },
  copySale: {
    role: 'merchant',
    act: async ({ api, saleId }) => {
      const times = { opensAt: inHours(1), closesAt: inHours(2) };
      return expectStatus(201, await api.admin('merchant', 'POST', `/sales/${saleId}/copy`, times)).id;
    },
    entry: { action: 'create', before: null, after: some({ state: 'DRAFT', title: 'Test sale' }) },
  },
  createActivity: {
    role: 'merchant',
    act: async (stage) => {
      const { api, saleId } = stage;
      const sessions = [1, 3].map((hour) => ({ opensAt: inHours(hour), closesAt: inHours(hour + 1) }));
      const body = { title: 'Hours', copyOf: saleId, sessions, units: 'planned' };
      const activity = expectStatus(201, await api.admin('merchant', 'POST', '/activities', body));
      stage.activity = { id: activity.id, saleId: activity.sessions[1].saleId };
      return stage.activity.saleId;
    },
    entry: { action: 'create', before: null, after: some({ activity: some({ title: 'Hours' }) }) },
  },
  addSessions: {
    role: 'merchant',
    act: async (stage) => {
      const { id, saleId } = stage.activity!;
      const body = { copyOf: saleId, sessions: [{ opensAt: inHours(5), closesAt: inHours(6) }], units: 'planned' };
      const activity = expectStatus(201, await stage.api.admin('merchant', 'POST', `/activities/${id}/sessions`, body));
      stage.activity = { id, saleId: activity.sessions[2].saleId };
      return stage.activity.saleId;
    },
    entry: { action: 'create', before: null, after: some({ activity: some({ title: 'Hours' }) }) },
  },
  submitActivity: moveActivity('merchant', 'submit', 'DRAFT', 'SUBMITTED'),
  recallActivity: submittedAgain(
    moveActivity('merchant', 'recall', 'SUBMITTED', 'DRAFT'),
    ({ activity }) => `/activities/${activity!.id}`,
  ),
  rejectActivity: moveActivity('approver', 'reject', 'SUBMITTED', 'REJECTED'),
  approveActivity: {
    ...moveActivity('approver', 'approve', 'SUBMITTED', 'APPROVED'),
    act: async (stage) => {
      const { id, saleId } = stage.activity!;
      const { revision } = expectStatus(200, await stage.api.admin('merchant', 'POST', `/activities/${id}/submit`));
      expectStatus(200, await stage.api.admin('approver', 'POST', `/activities/${id}/approve?revision=${revision}`));
      return saleId;
    },
  },
  uploadPicture: {
    role: 'merchant',
    act: async (stage) => {
      stage.pictureUrl = await uploadPicture(stage.api, 'm-test');
      return 'm-test';
    },
    entry: { action: 'upload-picture', after: some({ bytes: expect.any(Number) }) },
  },
  removePicture: {
    role: 'operator',
    act: async ({ api, pictureUrl }) => {
      expectStatus(204, await api.admin('operator', 'DELETE', pictureUrl!));
      return 'm-test';
    },
    entry: { action: 'remove-picture', before: some({ url: expect.stringMatching(/^\/pictures\//) }) },
  },
  saveShop: {
    role: 'merchant',
    act: async ({ api, sql }) => {
      expectStatus(200, await api.admin('merchant', 'PUT', '/shop', { name: `Shop ${Date.now()}` }));
      // Other tests expect pages without the name of a shop.
      await sql.query("DELETE FROM promotion.shop WHERE merchant_id = 'm-test'");
      return 'm-test';
    },
    entry: { action: 'save-shop', after: some({ name: expect.stringMatching(/^Shop /) }) },
  },
  saveSaleDefaults: {
    role: 'merchant',
    act: async ({ api, sql }) => {
      expectStatus(200, await api.admin('merchant', 'PUT', '/shop/defaults', { taxRate: 19 }));
      // Other tests expect an empty form for a new sale.
      await sql.query("DELETE FROM promotion.sale_defaults WHERE merchant_id = 'm-test'");
      return 'm-test';
    },
    entry: { action: 'save-sale-defaults', after: some({ taxRate: 19 }) },
  },
  updateSale: {
    role: 'merchant',
    act: async ({ api, saleId }) => {
      expectStatus(200, await api.admin('merchant', 'PATCH', `/sales/${saleId}`, { title: 'Another' }));
      return saleId;
    },
    entry: { action: 'update', before: some({ title: 'Test sale' }), after: some({ title: 'Another' }) },
  },
  deleteSale: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}])));
      expectStatus(204, await api.admin('merchant', 'DELETE', `/sales/${id}`));
      return id;
    },
    entry: { action: 'delete', before: some({ state: 'DRAFT', title: 'Test sale' }), after: null },
  },
  importAudience: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}])));
      expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/audience`, { accounts: ['a', 'b', 'b'] }));
      return id;
    },
    entry: { action: 'import-audience', after: { added: 2, duplicates: 1 } },
  },
  lookUpAudienceAccount: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}])));
      expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/audience`, { accounts: ['a', 'b'] }));
      expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/audience/look-up`, { accountId: 'a' }));
      return id;
    },
    entry: { action: 'look-up-audience', before: null, after: null },
  },
  removeAudienceAccount: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}])));
      expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/audience`, { accounts: ['a', 'b'] }));
      expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/audience/remove`, { accountId: 'a' }));
      return id;
    },
    entry: { action: 'remove-from-audience' },
  },
  addAudienceCodes: {
    role: 'merchant',
    act: async ({ api }) => {
      const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}])));
      expectStatus(
        200,
        await api.admin('merchant', 'POST', `/sales/${id}/audience-codes`, { codes: [{ code: 'let-me-in' }] }),
      );
      return id;
    },
    entry: { action: 'add-audience-codes', after: { added: 1, duplicates: 0 } },
  },
  submitSale: move('merchant', 'submit', 'DRAFT', 'SUBMITTED'),
  recallSale: submittedAgain(move('merchant', 'recall', 'SUBMITTED', 'DRAFT'), ({ saleId }) => `/sales/${saleId}`),
  rejectSale: {
    role: 'approver',
    act: async ({ api, rejectedId }) => {
      expectStatus(200, await api.admin('approver', 'POST', `/sales/${rejectedId}/reject`, { reason: 'too dear' }));
      return rejectedId;
    },
    entry: {
      action: 'reject',
      reason: 'too dear',
      before: some({ state: 'SUBMITTED' }),
      after: some({ state: 'REJECTED' }),
    },
  },
  approveProposal: decideProposal('approve', 120),
  rejectProposal: decideProposal('reject', 600),
};
