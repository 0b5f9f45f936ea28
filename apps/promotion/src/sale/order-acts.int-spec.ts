import { randomUUID } from 'node:crypto';
import type { Actor } from '@floodgate/contracts';
import { callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { merchant, PromotionFixture } from '../support/promotion-fixture.js';

const payBy = '2030-01-02T10:00:00.000Z';
let at: PromotionFixture;
let id: string;

beforeAll(async () => {
  at = await PromotionFixture.start();
  id = `${(await at.armed()).id}.${'0'.repeat(22)}`;
  const acts = [
    ['extend-order', { payBy }],
    ['move-parcels', { step: 'packed' }],
    ['move-parcels', { step: 'undo' }],
    ['reissue-codes', { replaced: 2 }],
    ['refund-order', {}],
  ] as const;
  for (const [atMs, [action, after]] of acts.entries()) {
    const entry = { accountId: 'sam', action, subject: id, reason: 'Ann called', before: null, after };
    await at.service.get(AuditLogStore).addOnce({ ...entry, sourceId: randomUUID(), atMs });
  }
});
afterAll(() => at?.service.stop());

const list = (actor: Actor) => at.service.client.request('listOrderActs', callOf({ actor, path: { id } }));

it("lists the acts that an order doesn't show itself, without who acted or why", async () => {
  const time = (ms: number): string => new Date(ms).toISOString();
  const items = [
    { at: time(0), kind: 'deadline-extended', payBy },
    { at: time(2), kind: 'parcel-step-undone' },
    { at: time(3), kind: 'codes-replaced', codes: 2 },
  ];
  expect(await list(merchant)).toEqual({ ok: true, value: { items } });
});

it("hides an order's acts from other merchants", async () => {
  expect(await list({ accountId: 'rival', roles: ['merchant'] })).toMatchObject({ code: 'NOT_FOUND' });
});
