import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import type { Actor, RequestOf, Outcome, SaleView } from '@floodgate/contracts';
import { callOf } from '@floodgate/platform/testing';
import { auditEntriesAbout } from '../support/audit-entries-about.js';
import { approver, fromNow, merchant, minuteMs, operator, PromotionFixture } from '../support/promotion-fixture.js';

const merchantId = merchant.accountId;
const colleague: Actor = { accountId: 'auth0|bo', roles: ['merchant'], merchantId };
const key: Actor = { ...colleague, accountId: 'key-1', key: { rights: ['manage-sales'], createdBy: merchantId } };
const later = () => ({ opensAt: fromNow(120 * minuteMs), closesAt: fromNow(180 * minuteMs) });

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
beforeEach(() => allow(merchantId));
afterAll(() => at?.service.stop());

function valueOf<T>(response: Outcome<T>): T {
  if (!response.ok) throw new Error(JSON.stringify(response));
  return response.value;
}

const allow = async (id: string): Promise<void> =>
  void valueOf(await at.client.request('allowSelfPublishing', callOf({ actor: operator, path: { merchantId: id } })));
const forbid = (id: string) =>
  at.client.request('forbidSelfPublishing', callOf({ actor: operator, path: { merchantId: id } }));
const actionsAbout = async (subject: string): Promise<string[]> =>
  (await auditEntriesAbout(at.service, subject)).map(({ accountId, action }) => `${accountId} ${action}`);

function setPrice({ id, items }: SaleView, amount: number, actor: Actor) {
  const patch = { items: items.map((item) => ({ ...item, price: { ...item.price, amount } })) };
  return at.client.request('update-sale', { actor, saleId: id, patch, nowMs: Date.now() });
}

function applyProposal({ id, proposal }: SaleView, actor: Actor) {
  const approves = { proposedAtMs: Date.parse(proposal!.proposedAt) };
  return at.client.request('judge-proposal', { actor, saleId: id, approves, nowMs: Date.now() });
}

describe('a merchant who publishes alone', () => {
  it('publishes, changes a price and withdraws, and the audit log names each use', async () => {
    const { id } = await at.draft(later());
    const sale = valueOf(await at.move(id, 'publish', colleague));
    expect(sale).toMatchObject({ state: 'APPROVED', submittedBy: 'auth0|bo', approvedBy: 'auth0|bo', warnings: [] });
    const rules = await at.client.request(
      'getChangeRules',
      callOf({ actor: colleague, nowMs: Date.now(), path: { id } }),
    );
    expect(valueOf(rules).consent).toEqual([]);
    const changed = valueOf(await setPrice(sale, 7, colleague));
    expect([changed.items[0]!.price.amount, changed.proposal ?? null]).toEqual([7, null]);
    valueOf(
      await at.client.request('update-sale', {
        actor: colleague,
        saleId: id,
        patch: { title: 'New' },
        nowMs: Date.now(),
      }),
    );
    expect(valueOf(await at.move(id, 'withdraw', colleague)).state).toBe('WITHDRAWN');
    expect((await actionsAbout(id)).slice(1)).toEqual(
      ['publish', 'change-alone', 'update', 'withdraw-alone'].map((action) => `auth0|bo ${action}`),
    );
  });

  it("ends a sale, but not an operator's pause", async () => {
    const { id } = await at.armed();
    valueOf(await at.move(id, 'pause', operator));
    expect(await at.move(id, 'resume', merchant)).toMatchObject({ code: 'FORBIDDEN' });
    const ended = valueOf(await at.move(id, 'close', merchant));
    expect(ended).toMatchObject({ state: 'ENDED', endedAt: ended.updatedAt });
    expect(await actionsAbout(id)).toContain(`${merchantId} close-alone`);
  });

  it('learns from a dry run which prices change by more than half, and sees those first', async () => {
    const amounts = [50, 150, 49, 151];
    const itemsAt = (prices: number[]) =>
      prices.map((amount, n) => ({
        skuId: `sku-${n}`,
        title: `Mug ${n}`,
        kind: 'goods' as const,
        quota: 1,
        price: { amount, currency: 'GBP' },
      }));
    const { id } = await at.approved({ ...later(), items: itemsAt(amounts.map(() => 100)) });
    const request = { saleId: id, patch: { items: itemsAt(amounts) }, nowMs: Date.now() };
    const changesFor = async (actor: Actor) =>
      valueOf(await at.client.request('preview-sale-update', { ...request, actor })).preview!.changes;
    expect((await changesFor(merchant)).map(({ skuId, isLarge = false }) => `${skuId} ${isLarge}`)).toEqual([
      'sku-2 true',
      'sku-3 true',
      'sku-0 false',
      'sku-1 false',
    ]);
    // The prices of an API key wait for a person.
    expect(await changesFor(key)).toEqual([]);
  });

  it('publishes all sessions of an activity, also rejected and submitted ones', async () => {
    const saleIds = [(await at.draft(later())).id, (await at.draft(later())).id, (await at.draft(later())).id];
    const input = { title: 'Hours', saleIds };
    const { id } = valueOf(await at.client.request('create-activity', { actor: merchant, input, nowMs: Date.now() }));
    for (const saleId of saleIds.slice(1)) valueOf(await at.move(saleId, 'submit', merchant));
    valueOf(await at.move(saleIds[1]!, 'reject', approver, { reason: 'too dear' }));
    const request = { activityId: id, action: 'publish', reason: null, nowMs: Date.now() } as const;
    expect(await at.client.request('move-activity', { ...request, actor: key })).toMatchObject({ code: 'FORBIDDEN' });
    const { sessions } = valueOf(await at.client.request('move-activity', { ...request, actor: merchant }));
    expect(sessions.map(({ state }) => state)).toEqual(['APPROVED', 'APPROVED', 'APPROVED']);
  });

  it('has keys that only prepare: a person applies their price', async () => {
    const { id } = await at.submitted(later());
    expect(await at.move(id, 'publish', key)).toMatchObject({ code: 'FORBIDDEN' });
    const sale = valueOf(await at.move(id, 'publish', merchant));
    const proposed = valueOf(await setPrice(sale, 7, key));
    expect(proposed.items).toEqual(sale.items);
    expect(valueOf(await applyProposal(proposed, merchant)).items[0]!.price.amount).toBe(7);
    expect((await actionsAbout(id)).at(-1)).toBe(`${merchantId} change-alone`);
  });

  it('has keys that publish and change prices by themselves, and the audit log names the key', async () => {
    const job: Actor = { ...key, key: { rights: ['publish-sales'], createdBy: merchantId } };
    const sale = valueOf(await at.move((await at.draft(later())).id, 'publish', job));
    expect(valueOf(await setPrice(sale, 7, job)).items[0]!.price.amount).toBe(7);
    expect((await actionsAbout(sale.id)).slice(1)).toEqual(['key-1 publish', 'key-1 change-alone']);
  });

  it("decides nothing about another merchant's sale, also with a role that approves it", async () => {
    await allow('merchant-2');
    const other: Actor = { accountId: 'merchant-2', roles: ['merchant', 'auditor'] };
    const sale = await at.approved(later());
    expect(await at.move(sale.id, 'withdraw', other)).toMatchObject({ code: 'FORBIDDEN' });
    expect(await applyProposal(valueOf(await setPrice(sale, 7, key)), other)).toMatchObject({ code: 'FORBIDDEN' });
  });
});

describe('the permission', () => {
  it('ends with the next request, and no request can claim it', async () => {
    const draft = await at.draft(later());
    const sale = await at.armed();
    valueOf(await forbid(merchantId));
    const claiming = { ...merchant, publishesAlone: true };
    const proposed = valueOf(await setPrice(sale, 7, claiming));
    expect(proposed.items).toEqual(sale.items);
    expect([
      await at.move(draft.id, 'publish', claiming),
      await at.move(sale.id, 'close', claiming),
      await at.move(sale.id, 'withdraw', claiming),
      await applyProposal(proposed, claiming),
    ]).toMatchObject(Array.from({ length: 4 }, () => ({ code: 'FORBIDDEN' })));
  });

  it('is listed page by page, and each change is in the audit log once', async () => {
    for (const id of ['a/1', 'a/1', 'a/2']) await allow(id);
    const page = (cursor: string | null) =>
      at.client.request('listSelfPublishers', callOf({ query: { limit: 1, cursor } }));
    const first = valueOf(await page(null));
    expect([...first.items, ...valueOf(await page(first.nextCursor)).items]).toMatchObject([
      { merchantId: 'a/1', actor: operator.accountId },
      { merchantId: 'a/2' },
    ]);
    expect(await page('!')).toMatchObject({ code: 'INVALID_REQUEST' });
    expect([await forbid('a/1'), await forbid('a/1')]).toMatchObject([{ ok: true }, { code: 'NOT_FOUND' }]);
    expect(await actionsAbout('a/1')).toEqual([
      'operator-1 allow-self-publishing',
      'operator-1 forbid-self-publishing',
    ]);
  });
});

it('merchants see who else can approve, and who has approved their own sales', async () => {
  const staff = {
    'ann+2@shop.example': 'approver',
    'cy@shop.example': 'approver',
    'di@shop.example': 'support',
  } as const;
  for (const [email, role] of Object.entries(staff))
    await at.client.request('save-staff-member', {
      keyChoice: { keys: null, except: [] },
      actor: operator,
      fixedOperators: [],
      email,
      roles: [role],
      merchantId: null,
    });
  await at.approved(later());
  const actor = { ...colleague, accountId: 'ann@shop.example' };
  const request = async (request: RequestOf<'get-approvers'>) =>
    valueOf(await at.client.request('get-approvers', request));
  expect(await request({ actor, hasStaffList: true })).toEqual({
    listed: ['cy@shop.example'],
    earlier: ['approver-1'],
  });
  expect(await request({ actor: { ...actor, merchantId: 'new' }, hasStaffList: false })).toEqual({
    listed: [],
    earlier: [],
  });
});
