import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { callOf } from '@floodgate/platform/testing';
import { approver, merchant, PromotionFixture } from '../../support/promotion-fixture.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at.service.stop());

const inDays = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString();
const rulesOf = async (saleId: string) => {
  const response = await at.client.request(
    'getChangeRules',
    callOf({ actor: merchant, nowMs: Date.now(), path: { id: saleId } }),
  );
  return response.ok ? response.value : null;
};

describe('what a form may offer', () => {
  it('is less with each state of the sale', async () => {
    expect(await rulesOf((await at.draft()).id)).toEqual({ refused: ['merchantId'], consent: [] });
    const approved = await rulesOf((await at.approved({ opensAt: inDays(1), closesAt: inDays(2) })).id);
    expect(approved?.consent).toEqual(expect.arrayContaining(['opensAt', 'limits', 'items.quota']));
    expect(approved?.refused).toEqual(['audience', 'merchantId', 'mode', 'firstCome', 'leftoversFrom', 'items.kind']);
    const open = await rulesOf((await at.armed()).id);
    expect(open?.refused).toEqual(expect.arrayContaining(['opensAt', 'limits', 'items.quota', 'items.skuId']));
    expect(open?.consent).toContain('items.price');
  });
});

describe('the list of sales', () => {
  it('has a filter for those whose change waits', async () => {
    const { id } = await at.approved({ opensAt: inDays(1), closesAt: inDays(3) });
    const waiting = async (nowMs = Date.now()) => {
      const query = { proposal: 'waiting', brief: true, limit: 100 } as const;
      const response = await at.client.request('listAdminSales', callOf({ actor: approver, nowMs, query }));
      return response.ok && response.value.items;
    };
    expect(await waiting()).toEqual([]);
    const opensAt = inDays(2);
    await at.client.request('update-sale', { actor: merchant, saleId: id, patch: { opensAt }, nowMs: Date.now() });
    expect(await waiting()).toMatchObject([{ id, proposal: { changes: [{ field: 'opensAt', to: opensAt }] } }]);
    expect(await waiting(Date.parse(inDays(4)))).toEqual([]);
  });
});
