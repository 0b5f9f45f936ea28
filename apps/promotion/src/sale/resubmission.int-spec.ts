import { Database } from '@floodgate/platform';
import { beforeMigration, callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { submissions } from '../migrations/1799172539018-submissions.migration.js';
import { migrations } from '../migrations/migrations.js';
import { approver, fromNow, merchant, minuteMs, PromotionFixture } from '../support/promotion-fixture.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at?.service.stop());

const hour = (nth: number) => ({
  opensAt: fromNow(nth * 60 * minuteMs),
  closesAt: fromNow((nth * 60 + 30) * minuteMs),
});

async function resubmit(saleId: string): Promise<number> {
  await at.move(saleId, 'recall', merchant);
  const submitted = await at.move(saleId, 'submit', merchant);
  if (!submitted.ok) throw new Error(submitted.detail);
  return submitted.value.version;
}

it('a resubmitted sale is only approved by its version', async () => {
  const { id } = await at.submitted(hour(1));
  const seenVersion = await resubmit(id);
  expect(await at.move(id, 'approve', approver)).toMatchObject({ reason: 'sale-resubmitted' });
  expect(await at.move(id, 'approve', approver, { seenVersion })).toMatchObject({ value: { state: 'APPROVED' } });
});

it("a resubmitted session is only approved by its activity's revision", async () => {
  const saleIds = [(await at.draft(hour(1))).id, (await at.draft(hour(2))).id];
  const input = { title: 'Tour', saleIds };
  const created = await at.client.request('create-activity', { actor: merchant, input, nowMs: Date.now() });
  if (!created.ok) throw new Error(created.detail);
  const request = { activityId: created.value.id, reason: null, nowMs: Date.now() };
  await at.client.request('move-activity', { ...request, actor: merchant, action: 'submit' });
  await resubmit(saleIds[1]!);
  const approval = { ...request, actor: approver, action: 'approve' } as const;
  expect(await at.client.request('move-activity', approval)).toMatchObject({ reason: 'session-resubmitted' });
  const read = await at.client.request('getActivity', callOf({ actor: approver, path: { id: created.value.id } }));
  if (!read.ok) throw new Error(read.detail);
  const seenRevision = read.value.revision;
  expect(await at.client.request('move-activity', { ...approval, seenRevision })).toMatchObject({ ok: true });
});

it('stored sales get their submissions from the audit log', async () => {
  const { id } = await at.submitted(hour(1));
  await resubmit(id);
  await beforeMigration(submissions, { migrations, present: at.service.get(Database) }, async (earlier) => {
    await earlier.copy(['sale'], 'id = $1', [id]);
    await earlier.copy(['audit_log'], 'subject = $1', [id]);
    await earlier.upgrade();
    expect(await earlier.database.query('SELECT submissions FROM sale')).toEqual([{ submissions: 2 }]);
  });
});
