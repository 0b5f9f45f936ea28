import type { RequestClient } from '@floodgate/platform';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { approver, fromNow, merchant, minuteMs, PromotionFixture } from '../../support/promotion-fixture.js';
import type { SaleInput } from '../draft/sale-input-schema.js';
import { SelfPublisherStore } from '../self-publisher.store.js';
import { PublishingChecks } from './publishing-checks.js';

let at: PromotionFixture;
beforeAll(async () => {
  const client = { request: async (name: string) => (name === 'check-stock' ? { amounts: [] } : { source: 'none' }) };
  const checks = new PublishingChecks(client as unknown as RequestClient, { NODE_ENV: 'production' });
  at = await PromotionFixture.start((builder) => builder.overrideProvider(PublishingChecks).useValue(checks));
  await at.service.get(SelfPublisherStore).allow('operator-1', merchant.accountId);
});
afterAll(() => at?.service.stop());

const hour = (nth: number) => ({
  opensAt: fromNow(nth * 60 * minuteMs),
  closesAt: fromNow((nth * 60 + 30) * minuteMs),
});
const sellable: Partial<SaleInput> = { firstCome: true, payment: 'shop' };
const routes = [
  ['approve', approver],
  ['publish', merchant],
] as const;

describe.each<[string, Partial<SaleInput>]>([
  ['prices-unpayable', { firstCome: true }],
  ['winners-not-notified', { payment: 'shop' }],
])('production without a payment provider or email refuses with %s', (reason, terms) => {
  it.each(routes)('to %s a sale', async (action, actor) => {
    const { id } = await at.submitted({ ...hour(1), ...terms });
    expect(await at.move(id, action, actor)).toMatchObject({ code: 'INVALID_TRANSITION', reason });
    expect(await at.get(id)).toMatchObject({ value: { state: 'SUBMITTED' } });
  });

  it.each(routes)('to %s an activity, including its other sessions', async (action, actor) => {
    const saleIds = [(await at.draft({ ...hour(1), ...sellable })).id, (await at.draft({ ...hour(2), ...terms })).id];
    const input = { title: 'Tour', saleIds };
    const created = await at.client.request('create-activity', { actor: merchant, input, nowMs: Date.now() });
    if (!created.ok) throw new Error(created.detail);
    const request = { activityId: created.value.id, reason: null, nowMs: Date.now() };
    await at.client.request('move-activity', { ...request, actor: merchant, action: 'submit' });
    expect(await at.client.request('move-activity', { ...request, actor, action })).toMatchObject({ reason });
    for (const id of saleIds) expect(await at.get(id)).toMatchObject({ value: { state: 'SUBMITTED' } });
  });
});

it.each<[string, Partial<SaleInput>]>([
  ['in the shop', sellable],
  ['at a pickup', { firstCome: true, payment: 'at-pickup', collectBy: fromNow(24 * 60 * minuteMs) }],
])('a published sale that is paid %s cannot switch to a provider that is missing', async (_, terms) => {
  const patch = { payment: 'online' };
  const { id: saleId } = await at.approved({ ...hour(1), ...terms });
  expect(await at.client.request('update-sale', { actor: merchant, saleId, patch, nowMs: Date.now() })).toMatchObject({
    code: 'INVALID_REQUEST',
    extra: { errors: [{ reason: 'prices-unpayable' }] },
  });
});
