import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ResponseOf, RequestOf, SaleDocument } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { callOf } from '@floodgate/platform/testing';
import { approver, merchant, operator, PromotionFixture } from '../support/promotion-fixture.js';
import { saleInput } from '../support/sale-samples.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at?.service.stop());

const stranger = { accountId: 'merchant-2', roles: ['merchant'] };
/** A session of an hour in 2090. */
const hour = (number: number) => ({
  opensAt: new Date(Date.UTC(2090, 0, 1, number)).toISOString(),
  closesAt: new Date(Date.UTC(2090, 0, 1, number + 1)).toISOString(),
});
const units = 'planned';
const create = (input: unknown, options: Partial<RequestOf<'create-activity'>> = {}) =>
  at.client.request('create-activity', { actor: merchant, input, nowMs: Date.now(), ...options });
const move = (
  activityId: string,
  action: RequestOf<'move-activity'>['action'],
  actor = merchant,
  reason = 'too dear',
) => at.client.request('move-activity', { actor, activityId, action, reason, nowMs: Date.now() });
const valueOf = (response: ResponseOf<'getActivity'>) => {
  if (!response.ok) throw new Error(JSON.stringify(response));
  return response.value;
};
const statesOf = async (activityId: string) => {
  const response = await at.client.request(
    'getActivity',
    callOf({ actor: operator, nowMs: Date.now(), path: { id: activityId } }),
  );
  return valueOf(response).sessions.map(({ state }) => state);
};
/** All pages of the public sales. */
const published = async () => {
  const sales: SaleDocument[] = [];
  for (let cursor: string | null = null; ;) {
    const page: ResponseOf<'list-published'> = await at.client.request('list-published', { cursor });
    sales.push(...page.sales);
    if (page.next === null) return sales;
    cursor = page.next;
  }
};
const rows = async () => {
  const [row] = await at.service
    .get(Database)
    .query<{ sales: number; activities: number }>(
      'SELECT (SELECT count(*) FROM sale) AS sales, (SELECT count(*) FROM activity) AS activities',
    );
  return row!;
};

describe('a new activity', () => {
  it('takes no raffle, and no copies of one', async () => {
    const { id } = await at.draft({ ...hour(1), mode: 'lottery', entriesCloseAt: '2090-01-01T01:30:00.000Z' });
    for (const members of [{ saleIds: [id] }, { copyOf: id, sessions: [hour(2)] }])
      expect(await create({ title: 'Drops', ...members })).toMatchObject({ detail: expect.stringContaining('raffle') });
  });

  it('copies a sale to each time, and adds drafts', async () => {
    const original = await at.draft({ title: 'Lamps' });
    const first = await at.draft(hour(9));
    const input = {
      title: 'Happy hours',
      saleIds: [first.id],
      copyOf: original.id,
      sessions: [hour(11), hour(10)],
      units,
    };
    const activity = valueOf(await create(input));
    expect(activity).toMatchObject({
      title: 'Happy hours',
      merchantId: merchant.accountId,
      sessions: [
        { saleId: first.id, ...hour(9) },
        { title: 'Lamps', state: 'DRAFT', ...hour(10), itemCount: 2, units: 520 },
        { title: 'Lamps', state: 'DRAFT', ...hour(11) },
      ],
    });
    for (const { saleId } of activity.sessions)
      expect(await at.get(saleId)).toMatchObject({
        value: {
          activityId: activity.id,
          activityTitle: 'Happy hours',
          items: original.items.map(({ skuId }) => ({ skuId })),
        },
      });
    expect(await at.get(original.id)).not.toMatchObject({ value: { activityId: activity.id } });
  });

  it('is not made twice if the request is repeated', async () => {
    const { id: copyOf } = await at.draft();
    const input = { title: 'Once', copyOf, sessions: [hour(1)] };
    const responses = await Promise.all([1, 2, 3].map(() => create(input, { key: 'a' })));
    expect(new Set(responses.map((response) => valueOf(response).sessions[0]!.saleId)).size).toBe(1);
    expect(responses.filter((response) => response.ok && response.value.replayed)).toHaveLength(2);
    expect(await create({ ...input, title: 'Other' }, { key: 'a' })).toMatchObject({ code: 'IDEMPOTENCY_KEY_REUSED' });
  });

  it('warns about uploaded accounts, which the copies do not have', async () => {
    const { id } = await at.draft({ audience: { accounts: ['ann'] } });
    await at.client.request('add-audience', { actor: merchant, saleId: id, accounts: ['bob'] });
    const made = await create({ title: 'Invited', copyOf: id, sessions: [hour(1)] });
    expect(made).toMatchObject({ value: { warnings: [{ saleId: id, check: 'lost-data' }] } });
  });

  it('is stored only if every sale is valid, and the refusal names each error', async () => {
    const sale = await at.draft();
    const many = await at.largeDraft({ audience: { accounts: Array.from({ length: 7_000 }, (_, n) => `buyer-${n}`) } });
    const approved = await at.approved(hour(1));
    const taken = await at.draft();
    valueOf(await create({ title: 'First', saleIds: [taken.id] }));
    const before = await rows();
    const backwards = { opensAt: hour(2).closesAt, closesAt: hour(2).opensAt };
    const cases: [object, string[]][] = [
      [{ title: 'x' }, ['/saleIds']],
      [{ title: '', saleIds: [sale.id] }, ['/title']],
      [{ title: 'x', saleIds: [sale.id, sale.id] }, ['/saleIds/1']],
      [{ title: 'x', sessions: [hour(1)] }, ['/copyOf']],
      [{ title: 'x', copyOf: sale.id }, ['/sessions']],
      [{ title: 'x', copyOf: 'none', sessions: [hour(1)] }, ['/copyOf']],
      [{ title: 'x', copyOf: sale.id, sessions: [hour(1), backwards], units }, ['/sessions/1/closesAt']],
      [{ title: 'x', copyOf: sale.id, sessions: [{ ...hour(1), opensAt: 'noon' }] }, ['/sessions/0/opensAt']],
      [{ title: 'x', copyOf: many.id, sessions: [hour(1), hour(2), hour(3)], units }, ['/sessions']],
      [{ title: 'x', copyOf: sale.id, sessions: [hour(1), hour(2)] }, ['/units']],
      [{ title: 'x', saleIds: [sale.id, 'none', approved.id, taken.id] }, ['/saleIds/1', '/saleIds/2', '/saleIds/3']],
    ];
    for (const [input, paths] of cases)
      expect([paths, await create(input)]).toMatchObject([
        paths,
        { code: 'INVALID_REQUEST', extra: { errors: paths.map((path) => ({ path })) } },
      ]);
    expect(await create({ title: 'x', saleIds: [sale.id] }, { actor: stranger })).toMatchObject({
      extra: { errors: [{ path: '/saleIds/0' }] },
    });
    expect(await create({ title: 'x', saleIds: [sale.id] }, { actor: operator })).toMatchObject({ code: 'FORBIDDEN' });
    expect(await rows()).toEqual(before);
    expect(await at.get(sale.id)).not.toHaveProperty('value.activityId');
  });
});

describe('an approval', () => {
  const activityOf = async (count: number) => {
    const { id: copyOf } = await at.draft();
    const sessions = Array.from({ length: count }, (_, number) => hour(number));
    return valueOf(await create({ title: 'Hours', copyOf, sessions, units }));
  };

  it('is for all sessions, whose documents then name the activity', async () => {
    const { id, sessions } = await activityOf(3);
    const submitted = valueOf(await move(id, 'submit'));
    expect(submitted.warnings?.map(({ saleId }) => saleId)).toEqual(expect.arrayContaining([sessions[0]!.saleId]));
    expect(await statesOf(id)).toEqual(['SUBMITTED', 'SUBMITTED', 'SUBMITTED']);
    expect(valueOf(await move(id, 'approve', approver)).sessions.map(({ state }) => state)).toEqual(
      Array(3).fill('APPROVED'),
    );
    expect((await published()).filter(({ activity }) => activity?.id === id)).toHaveLength(3);
  });

  it('changes nothing if one session cannot be approved', async () => {
    const { id, sessions } = await activityOf(2);
    const [first, second] = sessions.map(({ saleId }) => saleId);
    await at.move(first!, 'submit', merchant);
    expect(await move(id, 'approve', approver)).toMatchObject({
      code: 'INVALID_TRANSITION',
      detail: expect.stringContaining(second!),
    });
    const both = { accountId: 'both', roles: ['merchant', 'approver'], merchantId: merchant.accountId };
    await at.move(second!, 'submit', both);
    expect(await move(id, 'approve', both)).toMatchObject({
      code: 'FORBIDDEN',
      detail: expect.stringContaining(second!),
    });
    expect(await statesOf(id)).toEqual(['SUBMITTED', 'SUBMITTED']);
  });

  it('can follow a rejection, after which the merchant changes only one session', async () => {
    const { id, sessions } = await activityOf(2);
    valueOf(await move(id, 'submit'));
    expect(await move(id, 'reject', approver, '')).toMatchObject({ code: 'INVALID_REQUEST' });
    expect(valueOf(await move(id, 'reject', approver)).sessions).toMatchObject([
      { state: 'REJECTED', rejectionReason: 'too dear' },
      { state: 'REJECTED' },
    ]);
    const patch = { title: 'Cheaper' };
    await at.client.request('update-sale', { actor: merchant, saleId: sessions[0]!.saleId, patch, nowMs: Date.now() });
    const { revision: seenRevision } = valueOf(await move(id, 'submit'));
    const approval = { actor: approver, activityId: id, reason: null, seenRevision, nowMs: Date.now() };
    valueOf(await at.client.request('move-activity', { ...approval, action: 'approve' }));
    expect(await statesOf(id)).toEqual(['APPROVED', 'APPROVED']);
    expect(await move(id, 'approve', approver)).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('takes no longer than the gateway waits, also for the largest activity', async () => {
    const [first] = saleInput().items;
    const items = Array.from({ length: 2_000 }, (_, number) => ({ ...first!, skuId: `sku-${number}` }));
    const { id: copyOf } = await at.largeDraft({ items });
    const sessions = Array.from({ length: 10 }, (_, number) => hour(number));
    /** Counts CPU time, because other tests share the machine. The gateway waits 10 s, and Postgres needs a part of them. */
    const quickly = async <T>(request: (options: { timeoutMs: number }) => Promise<T>): Promise<T> => {
      const before = process.cpuUsage();
      const response = await request({ timeoutMs: 60_000 });
      const { user, system } = process.cpuUsage(before);
      expect((user + system) / 1_000).toBeLessThan(7_000);
      return response;
    };
    const request = { actor: merchant, nowMs: Date.now() };
    const input = { title: 'All', copyOf, sessions, units };
    const made = await quickly((options) => at.client.request('create-activity', { ...request, input }, options));
    const { id: activityId } = valueOf(made);
    for (const [action, actor] of [
      ['submit', merchant],
      ['approve', approver],
    ] as const) {
      const step = { ...request, actor, activityId, action, reason: null };
      valueOf(await quickly((options) => at.client.request('move-activity', step, options)));
    }
    // Deleting the sessions spares later tests from listing 20,000 items within a request's deadline.
    const stored = await at.service
      .get(Database)
      .query('DELETE FROM sale WHERE activity_id = $1 RETURNING state', [activityId]);
    expect(stored).toEqual(sessions.map(() => ({ state: 'APPROVED' })));
  });

  it('is not for other merchants', async () => {
    const { id } = await activityOf(1);
    const request = { actor: stranger, nowMs: Date.now(), path: { id } };
    expect(await at.client.request('getActivity', callOf(request))).toMatchObject({ code: 'NOT_FOUND' });
    expect(await move(id, 'submit', stranger)).toMatchObject({ code: 'NOT_FOUND' });
    expect(await move('none', 'submit')).toMatchObject({ code: 'NOT_FOUND' });
  });
});

it('an activity with one session for each buyer needs a pause between its sessions, and no late buyers', async () => {
  const half = (number: number) => {
    const { opensAt } = hour(number);
    return { opensAt, closesAt: opensAt.replace(':00:00', ':30:00') };
  };
  const { id: copyOf } = await at.draft({ latePayment: 'reacquire' });
  const input = { title: 'Once', oneSessionPerBuyer: true, copyOf, sessions: [half(1), half(2)], units };
  const withoutPause = await create({ ...input, sessions: [hour(1), hour(2)] });
  expect(withoutPause).toMatchObject({ extra: { errors: [{ path: '/oneSessionPerBuyer' }] } });
  const { id, sessions, oneSessionPerBuyer } = valueOf(await create(input));
  expect(oneSessionPerBuyer).toBe(true);
  const saleId = sessions[0]!.saleId;
  const change = (patch: object) =>
    at.client.request('update-sale', { actor: merchant, saleId, patch, nowMs: Date.now() });
  expect(await change({ closesAt: hour(1).closesAt })).toMatchObject({ extra: { errors: [{ path: '/closesAt' }] } });
  expect(await at.get(saleId)).toMatchObject({ value: { latePayment: 'refund' } });
  expect(await change({ latePayment: 'reacquire' })).toMatchObject({ extra: { errors: [{ path: '/latePayment' }] } });
  // An older version has let the merchant store this.
  await at.service.get(Database).query(`UPDATE sale SET returns = 'list' WHERE id = $1`, [saleId]);
  const alone = { actor: merchant, saleId, action: 'submit', reason: null, nowMs: Date.now() } as const;
  for (const refused of [await move(id, 'submit'), await at.client.request('move-sale', alone)])
    expect(refused).toMatchObject({ code: 'INVALID_TRANSITION', detail: expect.stringContaining('/returns') });
  await change({ returns: 'line' });
  valueOf(await move(id, 'submit'));
  valueOf(await move(id, 'approve', approver));
  expect((await published()).filter(({ activity }) => activity?.oneSessionPerBuyer)).toHaveLength(2);
});

it('a session stays one after a change, a copy of it is none, and the activity ends with its last sale', async () => {
  const sale = await at.draft(saleInput(hour(1)));
  const { id } = valueOf(await create({ title: 'Hours', saleIds: [sale.id] }));
  const request = { actor: merchant, saleId: sale.id, nowMs: Date.now() };
  expect(
    await at.client.request('update-sale', { ...request, patch: { title: 'New', activityId: null } }),
  ).toMatchObject({
    value: { title: 'New', activityId: id },
  });
  expect(await at.client.request('copy-sale', { ...request, ...hour(2) })).not.toHaveProperty('value.activityId');
  const before = await rows();
  await at.client.request('deleteSale', callOf({ actor: merchant, path: { id: sale.id } }));
  expect(await rows()).toEqual({ sales: before.sales - 1, activities: before.activities - 1 });
});
