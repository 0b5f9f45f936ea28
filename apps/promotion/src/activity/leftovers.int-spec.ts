import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Database } from '@floodgate/platform';
import { beforeMigration, callOf, eventually } from '@floodgate/platform/testing';
import { leftoversFrom } from '../migrations/1799172286249-leftovers-from.migration.js';
import { migrations } from '../migrations/migrations.js';
import { approver, fromNow, merchant, minuteMs, PromotionFixture } from '../support/promotion-fixture.js';
import { saleInput } from '../support/sale-samples.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at?.service.stop());

const yuan = (amount: number) => ({ amount, currency: 'CNY' });
const kettles = (quota: number, amount = 9_900) => ({
  items: [{ ...saleInput().items[0]!, skuId: 'kettle', price: yuan(amount), listPrice: null, quota }],
});
const minute = (number: number) => ({
  opensAt: fromNow(number * minuteMs),
  closesAt: fromNow((number + 1) * minuteMs),
});
const request = () => ({ actor: merchant, nowMs: Date.now() });
const update = (saleId: string, patch: object) => at.client.request('update-sale', { ...request(), saleId, patch });
const refusedWith = (reason: string) => ({ code: 'INVALID_REQUEST', extra: { errors: [{ reason }] } });

async function create(members: object) {
  const response = await at.client.request('create-activity', { ...request(), input: { title: 'Today', ...members } });
  if (!response.ok) throw new Error(JSON.stringify(response));
  return { ...response.value, ids: response.value.sessions.map(({ saleId }) => saleId) };
}

/** Three sessions that share 289 units, and are due to be armed. */
async function sharing() {
  const { id } = await at.draft({ ...kettles(289), ...minute(1) });
  return create({ saleIds: [id], copyOf: id, sessions: [minute(3), minute(2)], units: 'left' });
}

describe('a repeated sale', () => {
  it.each([
    ['left', [289, 0, 0]],
    ['planned', [289, 289, 289]],
  ])('with `units: %s` offers %j', async (units, offered) => {
    const { id: copyOf } = await at.draft(kettles(289));
    const { sessions, ids } = await create({ copyOf, sessions: [3, 1, 2].map(minute), units });
    expect(sessions.map((session) => session.units)).toEqual(offered);
    const sources = sessions.flatMap(({ leftovers }) => leftovers?.saleId ?? []);
    expect(sources).toEqual(units === 'left' ? ids.slice(0, 2) : []);
  });

  it('arms a session without units of its own, and skips one that was cancelled before its arming', async () => {
    const { ids } = await sharing();
    const [first, second, third] = ids as [string, string, string];
    for (const id of ids) await at.move(id, 'submit', merchant);
    await at.move(first, 'approve', approver);
    await at.service.get(Database).query(`UPDATE sale SET state = 'WITHDRAWN' WHERE id = $1`, [second]);
    expect(await at.move(third, 'approve', approver)).toMatchObject({ ok: true });
    await eventually(() =>
      expect(at.messagesOf('sale.approved', third)).toMatchObject([{ leftoversFrom: first, items: [{ quota: 0 }] }]),
    );
  });

  it('keeps sharing its stock when a session is deleted', async () => {
    const { ids } = await sharing();
    await at.client.request('deleteSale', callOf({ actor: merchant, path: { id: ids[1]! } }));
    expect(await at.get(ids[2]!)).toMatchObject({ value: { leftoversFrom: ids[0] } });
  });
});

describe('a session that names another', () => {
  it('shows its approver the leftovers with both prices', async () => {
    const first = await at.draft({ ...kettles(100), ...minute(1) });
    const second = await at.draft({ ...kettles(5, 100), ...minute(2), leftoversFrom: first.id });
    const { sessions } = await create({ saleIds: [first.id, second.id] });
    expect(sessions[1]).toMatchObject({
      units: 5,
      leftovers: { saleId: first.id, items: [{ unitsMax: 100, earlierPrice: yuan(9_900), price: yuan(100) }] },
    });
  });

  it('needs an earlier session of its activity that no other one names', async () => {
    const [first, second, third] = (await sharing()).ids as [string, string, string];
    const outsider = await at.draft(minute(0));
    for (const source of [second, third, outsider.id])
      expect(await update(second, { leftoversFrom: source })).toMatchObject(
        refusedWith('leftovers-need-earlier-session'),
      );
    expect(await update(third, { leftoversFrom: first })).toMatchObject(refusedWith('leftovers-taken'));
    expect(await update(first, minute(5))).toMatchObject(refusedWith('opens-after-leftovers-taker'));
    await update(outsider.id, { leftoversFrom: first });
    expect(await at.move(outsider.id, 'submit', merchant)).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('is approved only after that one, or together with it', async () => {
    const { id: activityId, ids } = await sharing();
    const move = (action: 'submit' | 'approve', actor = merchant) =>
      at.client.request('move-activity', { ...request(), actor, activityId, action, reason: null });
    await move('submit');
    expect(await at.move(ids[1]!, 'approve', approver)).toMatchObject({
      detail: expect.stringContaining('/leftoversFrom'),
    });
    expect(await move('approve', approver)).toMatchObject({ ok: true });
  });
});

it('stored sessions keep rolling over, except into a lower price', async () => {
  const other = { items: [{ ...kettles(1).items[0]!, skuId: 'mug' }] };
  const offers = [kettles(100), kettles(100), other, kettles(5, 100), kettles(5, 200)];
  const drafts = await Promise.all(offers.map((offer, number) => at.draft({ ...offer, ...minute(number + 1) })));
  const { id, ids } = await create({ saleIds: drafts.map((draft) => draft.id) });
  await beforeMigration(leftoversFrom, { migrations, present: at.service.get(Database) }, async (earlier) => {
    await earlier.copy(['activity'], 'id = $1', [id]);
    await earlier.copy(['sale'], 'activity_id = $1', [id]);
    await earlier.upgrade();
    const rows = await earlier.database.query<{ source: string | null }>(
      `SELECT more_terms ->> 'leftoversFrom' AS source FROM sale ORDER BY opens_at`,
    );
    expect(rows.map(({ source }) => source)).toEqual([null, ids[0], ids[1], null, ids[3]]);
  });
});

describe('the wins of a session', () => {
  const hours = (from: number, to: number) => ({
    opensAt: new Date(Date.UTC(2090, 0, 1, from)).toISOString(),
    closesAt: new Date(Date.UTC(2090, 0, 1, to)).toISOString(),
  });
  async function endOf(saleId: string): Promise<string | undefined> {
    const sale = await at.get(saleId);
    if (!sale.ok) throw new Error(JSON.stringify(sale));
    return sale.value.waitlistEndsAt;
  }
  async function repeated(units: string): Promise<string[]> {
    const { id: copyOf } = await at.draft({ ...kettles(5), winnersWindowSeconds: 43_200 });
    return (await create({ copyOf, units, sessions: [hours(10, 11), hours(14, 15), hours(15, 16)] })).ids;
  }

  it('are due when the session that takes its stock opens, but never before the last checkout ends', async () => {
    const ends = await Promise.all((await repeated('left')).map(endOf));
    expect(ends).toEqual(['2090-01-01T14:00:00.000Z', '2090-01-01T15:10:00.000Z', undefined]);
  });

  it('keep their whole window until another session takes its stock', async () => {
    const [first, second] = (await repeated('planned')) as [string, string];
    expect(await endOf(first)).toBeUndefined();
    await update(second, { leftoversFrom: first });
    expect(await endOf(first)).toBe('2090-01-01T14:00:00.000Z');
    await update(second, { leftoversFrom: null });
    expect(await endOf(first)).toBeUndefined();
  });

  it('follow that opening, unless the merchant has set their end', async () => {
    const [first, second] = (await repeated('left')) as [string, string];
    await update(second, { opensAt: hours(13, 14).opensAt });
    expect(await endOf(first)).toBe('2090-01-01T13:00:00.000Z');
    await update(first, { waitlistEndsAt: '2090-01-01T22:00:00.000Z' });
    expect(await update(second, { opensAt: hours(12, 14).opensAt })).toMatchObject({ ok: true });
    expect(await endOf(first)).toBe('2090-01-01T22:00:00.000Z');
  });
});
