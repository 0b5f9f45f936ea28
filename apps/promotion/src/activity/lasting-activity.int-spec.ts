import { AsyncLocalStorage } from 'node:async_hooks';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { accept, leftoverSourcesMax, type ActivityView, type Outcome, type RequestOf } from '@floodgate/contracts';
import { Database, Jobs } from '@floodgate/platform';
import { callOf } from '@floodgate/platform/testing';
import { SaleStore } from '../sale/sale.store.js';
import { addPastSessions } from '../support/past-sessions.js';
import { approver, merchant, PromotionFixture } from '../support/promotion-fixture.js';
import { saleInput } from '../support/sale-samples.js';
import { ActivityController } from './activity.controller.js';
import { ApprovalController } from './approval.controller.js';

let at: PromotionFixture;
let database: Database;
beforeAll(async () => {
  at = await PromotionFixture.start();
  database = at.service.get(Database);
});
afterAll(() => at?.service.stop());

/** A session of half an hour in 2090. */
const hour = (number: number) => ({
  opensAt: new Date(Date.UTC(2090, 0, 1, number)).toISOString(),
  closesAt: new Date(Date.UTC(2090, 0, 1, number, 30)).toISOString(),
});
function valueOf<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome));
  return outcome.value;
}
const activities = () => at.service.get(ActivityController);
const add = (activityId: string, input: object, options: Partial<RequestOf<'add-sessions'>> = {}) =>
  activities().add({ actor: merchant, activityId, input, nowMs: Date.now(), ...options });
const get = (id: string, query: { limit?: number; cursor?: string } = {}) =>
  activities().get(callOf({ actor: merchant, path: { id }, query }));
const move = (activityId: string, action: 'submit' | 'approve', seenRevision?: string) =>
  at.service.get(ApprovalController).move({
    ...{ activityId, action, seenRevision, reason: null, nowMs: Date.now() },
    actor: action === 'submit' ? merchant : approver,
  });
/** An activity with one draft, at hour 0. */
async function start(settings: object = {}, terms: object = {}): Promise<{ id: string; saleId: string }> {
  const { id: saleId } = await at.draft({ ...hour(0), ...terms });
  const input = { title: 'Daily deals', saleIds: [saleId], ...settings };
  return { id: valueOf(await activities().create({ actor: merchant, input, nowMs: Date.now() })).id, saleId };
}

describe('adding sessions', () => {
  it('keeps the activity, takes drafts with other products, and changes nothing when repeated', async () => {
    const { id, saleId } = await start();
    valueOf(await move(id, 'submit'));
    valueOf(await move(id, 'approve'));
    const lamps = await at.draft({ ...hour(1), items: [{ ...saleInput().items[0]!, skuId: 'lamp' }] });
    const input = { saleIds: [lamps.id], copyOf: saleId, sessions: [hour(2)], units: 'planned' };
    const responses = await Promise.all([1, 2].map(() => add(id, input, { key: 'night-1' })));
    expect(responses.filter((response) => valueOf(response).replayed)).toHaveLength(1);
    expect(await add(id, { saleIds: [] }, { key: 'night-1' })).toMatchObject({ code: 'INVALID_REQUEST' });
    expect(await add(id, { saleIds: [saleId] }, { key: 'night-1' })).toMatchObject({ code: 'IDEMPOTENCY_KEY_REUSED' });
    expect(valueOf(await add(id, { saleIds: [lamps.id] })).sessions).toMatchObject([
      { saleId, state: 'APPROVED' },
      { saleId: lamps.id, state: 'DRAFT', itemCount: 1 },
      { ...hour(2), state: 'DRAFT', units: 520 },
    ]);
  });

  it('to a shared stock brings no new units, and ends the last waitlist at the hand-over', async () => {
    const { id, saleId } = await start({}, { winnersWindowSeconds: 43_200 });
    const { id: copyOf } = await at.draft();
    const { sessions } = valueOf(await add(id, { copyOf, sessions: [hour(2), hour(1)], units: 'left' }));
    expect(sessions.map(({ units, leftovers }) => [units, leftovers?.saleId])).toEqual([
      [520, undefined],
      [0, saleId],
      [0, sessions[1]!.saleId],
    ]);
    expect(await at.get(saleId)).toMatchObject({ value: { waitlistEndsAt: hour(1).opensAt } });
  });

  it('is refused for another merchant, without a choice of stock, and beyond the limits', async () => {
    const { id, saleId: copyOf } = await start();
    const stranger = { accountId: 'merchant-2', roles: ['merchant'] };
    const input = { copyOf, sessions: [hour(1)], units: 'planned' };
    expect(await add(id, input, { actor: stranger })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await add('none', input)).toMatchObject({ code: 'NOT_FOUND' });
    expect(await add(id, { ...input, units: undefined })).toMatchObject({ extra: { errors: [{ path: '/units' }] } });
    const sessions = Array.from({ length: 100 }, (_, number) => hour(number + 1));
    expect(await add(id, { ...input, sessions })).toMatchObject({ detail: expect.stringContaining('at most 100') });
    expect(valueOf(await get(id)).sessions).toHaveLength(1);
  });

  it('keeps the rules of an activity with one session per buyer, whose past sessions count', async () => {
    const { id, saleId: copyOf } = await start({ oneSessionPerBuyer: true });
    const addAt = (number: number) => add(id, { copyOf, sessions: [hour(number)], units: 'planned' });
    expect(await addAt(0)).toMatchObject({ detail: expect.stringContaining('a minute between') });
    await addPastSessions(database, copyOf, 98);
    valueOf(await addAt(1));
    expect(await addAt(2)).toMatchObject({ detail: expect.stringContaining('100 in total if it limits each buyer') });
  });
});

describe('an activity with 1,000 past sessions', () => {
  let channel: { id: string; saleId: string };
  beforeAll(async () => {
    channel = await start();
    await addPastSessions(database, channel.saleId, 1_000);
  });

  it('lists each of them once, a page at a time', async () => {
    const first = valueOf(await get(channel.id));
    expect(first.sessions.map(({ state }) => state)).toEqual([...Array(20).fill('ENDED'), 'DRAFT']);
    const pages: ActivityView[] = [first];
    while (pages[0]!.nextCursor)
      pages.unshift(valueOf(await get(channel.id, { limit: 100, cursor: pages[0]!.nextCursor })));
    const past = Array.from({ length: 1_000 }, (_, number) => `past-${channel.saleId}-${1_000 - number}`);
    expect(pages.flatMap(({ sessions }) => sessions.map(({ saleId }) => saleId))).toEqual([...past, channel.saleId]);
    expect(await get(channel.id, { cursor: 'x' })).toMatchObject({ code: 'INVALID_REQUEST' });
  });

  it('reads only its latest sessions to add, change, delete, submit and approve one', async () => {
    const { id, saleId: copyOf } = channel;
    // A draft that was never submitted must not hold up later sessions.
    await database.query(`UPDATE sale SET state = 'DRAFT' WHERE id = $1`, [`past-${copyOf}-5`]);
    const sales = at.service.get(SaleStore);
    await at.service.get(Jobs).stop('arm-sales');
    const rows = await rowsReadPerTransaction(async () => {
      const { sessions } = valueOf(await add(id, { copyOf, sessions: [hour(1), hour(2)], units: 'left' }));
      const chain = () => accept({ leftoversFrom: `past-${copyOf}-1` });
      valueOf(await sales.change(copyOf, { accountId: merchant.accountId, action: 'update' }, chain));
      valueOf(await sales.delete(sessions.at(-1)!.saleId, merchant.accountId, () => accept(null)));
      const { revision } = valueOf(await move(id, 'submit'));
      const approved = valueOf(await move(id, 'approve', revision));
      expect(sessions).toHaveLength(3);
      expect(approved.sessions.map(({ state }) => state)).toEqual(['APPROVED', 'APPROVED']);
    });
    expect(rows).toHaveLength(5);
    expect(Math.max(...rows)).toBeLessThan(200);
  });

  it('shows the approver the leftovers of every session whose units can move, and of no older one', async () => {
    const { id, saleId } = await start();
    await addPastSessions(database, saleId, leftoverSourcesMax + 20);
    const unitsOf = ({ sessions }: ActivityView) => sessions.at(-1)!.leftovers?.items.map(({ unitsMax }) => unitsMax);
    await database.query(
      `UPDATE sale SET more_terms = more_terms || jsonb_build_object('leftoversFrom', 'past-' || id || '-1') WHERE id = $1`,
      [saleId],
    );
    const expected = saleInput().items.map(({ quota }) => quota! * leftoverSourcesMax);
    expect(unitsOf(valueOf(await get(id, { limit: 1 })))).toEqual(expected);
    expect(unitsOf(valueOf(await move(id, 'submit')))).toEqual(expected);
  });
});

/** How many rows of `sale` each transaction of `work` reads. Those of the service's jobs are left out. */
async function rowsReadPerTransaction(work: () => Promise<void>): Promise<number[]> {
  const counts = new AsyncLocalStorage<number[]>();
  const transaction = database.transaction.bind(database);
  const sql = `SELECT (seq_tup_read + idx_tup_fetch)::int AS rows FROM pg_stat_xact_user_tables WHERE relid = 'sale'::regclass`;
  const spy = jest.spyOn(database, 'transaction').mockImplementation((run, ...options) =>
    transaction(
      async (tx) => {
        const read = async () => (await tx.query<{ rows: number }>(sql))[0]!.rows;
        const before = await read();
        const result = await run(tx);
        counts.getStore()?.push((await read()) - before);
        return result;
      },
      ...options,
    ),
  );
  // A job that `work` wakes would inherit its context.
  const jobs = at.service.get(Jobs);
  const wake = jobs.wake.bind(jobs);
  const waking = jest.spyOn(jobs, 'wake').mockImplementation((name) => counts.exit(() => wake(name)));
  const rows: number[] = [];
  await counts.run(rows, work).finally(() => {
    spy.mockRestore();
    waking.mockRestore();
  });
  return rows;
}
