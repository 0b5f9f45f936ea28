import type { Actor } from '@floodgate/contracts';
import { callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { fromNow, merchant, minuteMs, PromotionFixture } from '../../support/promotion-fixture.js';
import { saleInput } from '../../support/sale-samples.js';
import { soundFacts } from '../../support/sound-facts.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at?.service.stop());

const [star, box] = [saleInput().items[0]!, saleInput().items[1]!];
const pounds = (amount: number) => ({ amount, currency: 'GBP' });
const later = { opensAt: fromNow(60 * minuteMs), closesAt: fromNow(180 * minuteMs) };
const update = (saleId: string, patch: object, more: { discardImports?: true; actor?: Actor } = {}) =>
  at.client.request('update-sale', { actor: merchant, saleId, patch, nowMs: Date.now(), ...more });
const remove = (id: string, query = {}) =>
  at.client.request('deleteSale', callOf({ actor: merchant, path: { id }, query }));

it('a patch keeps what it leaves out of limits, shipping and items, and removes what it sets to null', async () => {
  const waves = [later.opensAt, fromNow(90 * minuteMs)].map((time) => ({ at: time, units: 5 }));
  const { id } = await at.draft({
    ...later,
    limits: { perAccount: 2 },
    shipping: { fee: pounds(400), countries: ['GB'], taxRate: 20 },
    items: [{ ...star, perAccount: 1, taxRate: 20, quota: 10, waves }],
  });
  const item = { skuId: star.skuId, kind: star.kind, price: pounds(900) };
  const opensAt = new Date(Date.parse(later.opensAt) + minuteMs).toISOString();
  expect(
    await update(id, { opensAt, limits: { unpaidReservations: 3 }, shipping: { fee: pounds(500) }, items: [item] }),
  ).toMatchObject({
    value: {
      limits: { perAccount: 2, unpaidReservations: 3 },
      shipping: { fee: pounds(500), countries: ['GB'], taxRate: 20 },
      items: [{ ...item, title: star.title, perAccount: 1, taxRate: 20, waves: [{ at: opensAt }, {}] }],
    },
  });
  const emptied = await update(id, {
    limits: { perAccount: null },
    shipping: { fee: pounds(500), taxRate: null },
    items: [{ ...item, perAccount: null, waves: [{ at: opensAt, units: 7 }] }],
  });
  expect(emptied).toMatchObject({
    value: { limits: { perAccount: null, unpaidReservations: 3 }, items: [{ perAccount: null, quota: 7 }] },
  });
  expect(emptied).not.toHaveProperty('value.shipping.taxRate');
});

it("a second proposal keeps the first one's other changes, and waits for a colleague's", async () => {
  const { id } = await at.approved(later);
  await update(id, { items: [{ ...star, price: pounds(900) }, box] });
  await update(id, { paymentWindowSeconds: 111 });
  expect(await update(id, { paymentWindowSeconds: 222 })).toMatchObject({
    value: { proposal: { changes: [{ to: 222 }, { to: pounds(900) }] } },
  });
  const colleague = { ...merchant, accountId: 'colleague', merchantId: merchant.accountId };
  expect(await update(id, { paymentWindowSeconds: 333 }, { actor: colleague })).toMatchObject({
    reason: 'other-change-waits',
  });
});

it('imports are only removed by a patch or a deletion that says so', async () => {
  const { id } = await at.draft({ items: [{ ...star, kind: 'voucher' }, box] });
  at.facts.set(id, (sale) =>
    soundFacts(sale, { stock: { ...soundFacts(sale).stock!, codes: [{ itemId: `${id}-1`, codes: 50 }] } }),
  );
  await at.client.request('add-audience', { actor: merchant, saleId: id, accounts: ['ann'] });
  expect(await update(id, { items: [box] })).toMatchObject({ code: 'INVALID_TRANSITION', reason: 'codes-removed' });
  expect(await update(id, { audience: null })).toMatchObject({ reason: 'audience-removed' });
  expect(await remove(id)).toMatchObject({ reason: 'draft-has-imports', params: { codes: 50, accounts: 1 } });
  expect(await update(id, { items: [box], audience: null }, { discardImports: true })).toMatchObject({ ok: true });
  expect(await remove(id, { discardImports: true })).toMatchObject({ ok: true });
});
