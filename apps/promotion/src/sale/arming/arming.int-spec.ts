import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Database } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { approver, fromNow, minuteMs, operator, PromotionFixture } from '../../support/promotion-fixture.js';
import { soundFacts } from '../../support/sound-facts.js';
import { checks } from '../preflight/preflight-checks.js';
import { errors } from '../../support/preflight-samples.js';
import type { Sale } from '../sale.js';
import { ArmJob } from './arm.job.js';

let at: PromotionFixture;
let job: ArmJob;
beforeAll(async () => {
  at = await PromotionFixture.start();
  job = at.service.get(ArmJob);
});
afterAll(() => at.service.stop());

/** Creates and submits a sale that opens so late that the job does not arm it by itself. */
const submitted = async (): Promise<string> => (await at.submitted({ opensAt: fromNow(15 * minuteMs) })).id;
const approve = (saleId: string) => at.move(saleId, 'approve', approver);

/** Writes values into a sale's row that the API would refuse, to show that the checklist finds them. */
async function spoil(saleId: string, { mode, items, limits, ...moreTerms }: Partial<Sale>): Promise<void> {
  await at.service.get(Database).query(
    `UPDATE sale SET mode = coalesce($2, mode), items = coalesce($3, items), limits = coalesce($4, limits),
       more_terms = more_terms || $5::jsonb WHERE id = $1`,
    [saleId, mode, items && JSON.stringify(items), limits && JSON.stringify(limits), JSON.stringify(moreTerms)],
  );
}

describe('arming', () => {
  it('begins ten minutes before the opening, but gateways learn of the sale at its approval', async () => {
    const sale = await at.approved({ opensAt: fromNow(15 * minuteMs) });
    await eventually(() =>
      expect(at.messagesOf('sale.changed', sale.id)).toEqual([
        {
          saleId: sale.id,
          state: 'APPROVED',
          version: 3,
          beforeArming: true,
          recipient: 'none',
          opensAtMs: Date.parse(sale.opensAt),
          closesAtMs: Date.parse(sale.closesAt),
          paymentWindowMs: 600_000,
          waitlistEndsAtMs: null,
        },
      ]),
    );
    expect((await job.armDue(Date.now() + 4 * minuteMs)).asked).not.toContain(sale.id);
    expect(at.messagesOf('sale.approved', sale.id)).toEqual([]);
    expect((await job.armDue(Date.now() + 6 * minuteMs)).asked).toContain(sale.id);
    await eventually(() => expect(at.messagesOf('sale.approved', sale.id)).toHaveLength(1));
    expect(await at.move(sale.id, 'withdraw', operator)).toMatchObject({ ok: true });
    await eventually(() =>
      expect(at.messagesOf('sale.changed', sale.id).at(-1)).toMatchObject({ state: 'WITHDRAWN', beforeArming: false }),
    );
  });

  it('is requested again if no confirmation arrives, and the sale shows this in `armError`', async () => {
    const { id } = await at.approved();
    const nowMs = Date.now();
    expect((await job.armDue(nowMs)).asked).not.toContain(id);
    expect((await job.armDue(nowMs + 6_000)).asked).toContain(id);
    expect(await at.get(id)).toMatchObject({
      value: { state: 'APPROVED', armError: expect.stringContaining('again') },
    });
    // The wait doubles with each request.
    expect((await job.armDue(nowMs + 10_000)).asked).not.toContain(id);
    expect((await job.armDue(nowMs + 17_000)).asked).toContain(id);
    await at.service.publisher.publish('sale.armed', { saleId: id });
    await eventually(async () => expect(await at.get(id)).toMatchObject({ value: { state: 'OPEN', armError: null } }));
    expect((await job.armDue(nowMs + 60 * minuteMs)).asked).not.toContain(id);
  });

  it('stores the reason in `armError` if it fails', async () => {
    const { id, version } = await at.approved();
    await at.service.publisher.publish('sale.arm-failed', { saleId: id, error: 'Redis is full' });
    await eventually(async () =>
      expect(await at.get(id)).toMatchObject({ value: { state: 'APPROVED', armError: 'Redis is full', version } }),
    );
    expect(
      await at.client.request('getPreflight', callOf({ actor: operator, nowMs: Date.now(), path: { id } })),
    ).toMatchObject({
      value: { ok: false },
    });
    await at.move(id, 'withdraw', operator);
  });

  it('changes nothing if its confirmation arrives twice, or after the sale was withdrawn', async () => {
    const twice = await at.armed();
    const late = await at.approved();
    await at.move(late.id, 'withdraw', operator);
    for (const { id } of [twice, late]) await at.service.publisher.publish('sale.armed', { saleId: id });
    // The queue keeps its order. So when this sale is armed, the two earlier messages have been processed.
    const { id } = await at.approved();
    await at.service.publisher.publish('sale.armed', { saleId: id });
    await eventually(async () => expect(await at.get(id)).toMatchObject({ value: { state: 'OPEN' } }));
    expect(await at.get(twice.id)).toMatchObject({ value: { version: twice.version } });
    expect(await at.get(late.id)).toMatchObject({ value: { state: 'WITHDRAWN' } });
  });
});

describe('arming is blocked by', () => {
  const dueMs = () => Date.now() + 6 * minuteMs;

  // The check `window` has its own test below, because a sale whose window has passed cannot be approved, and the job skips it.
  // The check `payments` refuses the request to publish instead.
  const earlier = ['window', 'payments'];
  it.each(checks.filter(({ when, check }) => when === 'before' && !earlier.includes(check)).map(({ check }) => check))(
    '%s',
    async (check) => {
      for (const error of errors[check]!) {
        const id = await submitted();
        at.facts.set(id, (sale) => soundFacts(sale, error.facts?.(sale)));
        expect(await approve(id)).toMatchObject({ ok: true });
        await spoil(id, error.sale ?? {});
        expect((await job.armDue(dueMs())).asked).not.toContain(id);
        expect(await at.get(id)).toMatchObject({
          value: { state: 'APPROVED', armError: expect.stringContaining(`${check}: `) },
        });
        expect(at.messagesOf('sale.approved', id)).toEqual([]);
        await at.move(id, 'withdraw', operator);
      }
    },
  );

  it('window: the sale is neither approved nor armed', async () => {
    const id = await submitted();
    await at.service
      .get(Database)
      .query("UPDATE sale SET opens_at = '2001-01-01', closes_at = '2001-01-02' WHERE id = $1", [id]);
    expect(await approve(id)).toMatchObject({ code: 'INVALID_TRANSITION' });
    await at.service
      .get(Database)
      .query("UPDATE sale SET state = 'APPROVED', approved_by = 'approver-1' WHERE id = $1", [id]);
    expect((await job.armDue()).asked).not.toContain(id);
    expect(at.messagesOf('sale.approved', id)).toEqual([]);
  });

  it.each(checks.filter(({ when }) => when === 'loaded').map(({ check }) => check))(
    '%s, after the load',
    async (check) => {
      for (const error of errors[check]!) {
        const id = await submitted();
        await approve(id);
        expect((await job.armDue(dueMs())).asked).toContain(id);
        at.facts.set(id, (sale) => soundFacts(sale, error.facts?.(sale)));
        await at.service.publisher.publish('sale.armed', { saleId: id });
        await eventually(async () =>
          expect(await at.get(id)).toMatchObject({
            value: { state: 'APPROVED', armError: expect.stringContaining(`${check}: `) },
          }),
        );
        at.facts.delete(id);
        await at.service.publisher.publish('sale.armed', { saleId: id });
        await eventually(async () =>
          expect(await at.get(id)).toMatchObject({ value: { state: 'ARMED', armError: null } }),
        );
      }
    },
  );

  it('no error of another sale, however many faulty sales open earlier', async () => {
    const ids: string[] = [];
    for (let nth = 0; nth < 7; nth++) ids.push(await submitted());
    for (const id of ids.slice(0, 6)) at.facts.set(id, (sale) => soundFacts(sale, { redis: null }));
    for (const id of ids) await approve(id);
    const nowMs = dueMs();
    // At the time of the second round, the faulty sales of the first round are due again.
    const requested = [(await job.armDue(nowMs)).asked, (await job.armDue(nowMs + 4_000)).asked];
    expect(requested.flat()).toContain(ids[6]);
    for (const id of ids) await at.move(id, 'withdraw', operator);
  });

  it('no error that has been repaired', async () => {
    const id = await submitted();
    at.facts.set(id, (sale) => soundFacts(sale, { redis: null }));
    await approve(id);
    const nowMs = dueMs();
    expect((await job.armDue(nowMs)).asked).not.toContain(id);
    at.facts.delete(id);
    // One second is too early for the next check. It waits three seconds, because it asks several services.
    expect((await job.armDue(nowMs + 1_000)).asked).not.toContain(id);
    expect((await job.armDue(nowMs + 4_000)).asked).toContain(id);
    expect(await at.get(id)).toMatchObject({ value: { armError: null } });
    expect(at.messagesOf('sale.approved', id).length).toBeLessThanOrEqual(1);
  });
});
