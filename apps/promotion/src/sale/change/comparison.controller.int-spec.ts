import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ResponseOf, SaleView } from '@floodgate/contracts';
import { callOf } from '@floodgate/platform/testing';
import { approver, merchant, PromotionFixture } from '../../support/promotion-fixture.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at.service.stop());

const patch = (saleId: string, change: object, seenVersion?: number) =>
  at.client.request('update-sale', { actor: merchant, saleId, patch: change, seenVersion, nowMs: Date.now() });
const compare = (saleId: string, actor = approver) =>
  at.client.request('getSaleChanges', callOf({ actor, path: { id: saleId } }));

function valueOf(response: ResponseOf<'get-sale'>): SaleView {
  if (!response.ok) throw new Error(JSON.stringify(response));
  return response.value;
}

describe('what an approver has not seen yet', () => {
  it('is what differs from the version that was rejected, whatever was changed and changed back since', async () => {
    const { id, items, title, opensAt } = await at.submitted({ description: 'Old', audience: { accounts: ['ann'] } });
    valueOf(await at.move(id, 'reject', approver, { reason: 'too dear' }));
    const [first, ...others] = items;
    const cheaper = { ...first!, price: { ...first!.price, amount: first!.price.amount - 1 } };
    valueOf(await patch(id, { title: 'Draft', items: [cheaper, ...others] }));
    valueOf(await patch(id, { title, description: null, audience: { accounts: ['ann', 'bob'] } }));
    valueOf(await at.move(id, 'submit', merchant));
    const response = await compare(id);
    expect(response).toMatchObject({
      value: { since: { kind: 'rejected', saleId: id, reason: 'too dear' }, more: 0 },
    });
    expect(response.ok && response.value.changes).toEqual([
      { field: 'description', from: 'Old', to: null },
      { field: 'audience', from: { accounts: 1 }, to: { accounts: 2 } },
      { field: 'price', skuId: first!.skuId, from: first!.price, to: cheaper.price },
    ]);
    expect(opensAt).toBe(valueOf(await at.get(id, merchant)).opensAt);
  });

  it('is what differs from the sale that was copied, and nothing without such a sale', async () => {
    const original = await at.draft();
    expect(await compare(original.id)).toEqual({ ok: true, value: { since: null, changes: [], more: 0 } });
    const times = { opensAt: '2090-01-01T00:00:00.000Z', closesAt: '2090-01-02T00:00:00.000Z' };
    const copy = valueOf(await at.client.request('copy-sale', { actor: merchant, saleId: original.id, ...times }));
    expect(await compare(copy.id)).toMatchObject({
      value: {
        since: { kind: 'copied', saleId: original.id },
        changes: [
          { field: 'closesAt', from: original.closesAt, to: times.closesAt },
          { field: 'opensAt', from: original.opensAt, to: times.opensAt },
        ],
      },
    });
    const stranger = { accountId: 'merchant-2', roles: ['merchant'] };
    expect(await compare(copy.id, stranger)).toMatchObject({ code: 'NOT_FOUND' });
  });
});

describe('two people who change the same sale', () => {
  it('cannot overwrite or approve what they have not seen', async () => {
    const { id, version } = await at.draft();
    const changed = valueOf(await patch(id, { title: 'By Ann' }, version));
    const late = { code: 'INVALID_TRANSITION', detail: expect.stringContaining('has changed') };
    expect(await patch(id, { title: 'By Bob' }, version)).toMatchObject(late);
    const preview = { actor: merchant, saleId: id, patch: {}, seenVersion: version, nowMs: Date.now() };
    expect(await at.client.request('preview-sale-update', preview)).toMatchObject(late);
    expect(valueOf(await at.get(id, merchant)).title).toBe('By Ann');
    const submitted = valueOf(await at.move(id, 'submit', merchant));
    const approval = { actor: approver, saleId: id, action: 'approve', reason: null, nowMs: Date.now() } as const;
    expect(await at.client.request('move-sale', { ...approval, seenVersion: changed.version })).toMatchObject(late);
    expect(await at.client.request('move-sale', { ...approval, seenVersion: submitted.version })).toMatchObject({
      ok: true,
    });
  });
});
