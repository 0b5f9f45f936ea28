import type { ResponseOf, SaleView } from '@floodgate/contracts';
import { Database, Jobs, RequestClient } from '@floodgate/platform';
import { beforeMigration, callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { sharedStock } from '../../migrations/1799172539017-shared-stock.migration.js';
import { migrations } from '../../migrations/migrations.js';
import { approver, fromNow, merchant, minuteMs, operator, PromotionFixture } from '../../support/promotion-fixture.js';
import { saleInput } from '../../support/sale-samples.js';
import { ArmJob } from '../arming/arm.job.js';
import { SaleStore } from '../sale.store.js';
import { RemainingStock } from './remaining-stock.js';

let at: PromotionFixture;
let database: Database;
/** What the order service says that each sale has left. */
const left = new Map<string, number>();

beforeAll(async () => {
  at = await PromotionFixture.start();
  database = at.service.get(Database);
  // The tests decide when each copy takes its units.
  await at.service.get(Jobs).stop('arm-sales');
  const client = at.service.get(RequestClient);
  const request = client.request.bind(client);
  jest.spyOn(client, 'request').mockImplementation(async (name, ...rest) => {
    if (name !== 'count-units' && name !== 'hand-over-stock') return request(name, ...rest);
    const { saleId } = rest[0] as { saleId: string };
    return { items: [{ itemId: `${saleId}-1`, left: left.get(saleId) }] } as never;
  });
});
afterAll(() => at?.service.stop());

function valueOf(response: ResponseOf<'get-sale'>): SaleView {
  if (!response.ok) throw new Error(JSON.stringify(response));
  return response.value;
}

const itemsOf = (quota: number) => [{ ...saleInput().items[0]!, quota }];
const later = { opensAt: fromNow(60 * minuteMs), closesAt: fromNow(120 * minuteMs) };
const copy = (saleId: string, more: object = { units: 'left' }) =>
  at.client.request('copy-sale', { actor: merchant, saleId, ...later, ...more });

async function end(saleId: string, unitsLeft: number): Promise<void> {
  left.set(saleId, unitsLeft);
  await database.query("UPDATE sale SET state = 'ENDED', arm_asks = 1 WHERE id = $1", [saleId]);
}

async function endedWith(unitsLeft: number): Promise<string> {
  const { id } = await at.draft({ items: itemsOf(10) });
  await end(id, unitsLeft);
  return id;
}

async function approvedCopy(saleId: string, { quota, ...more }: Record<string, unknown> = {}): Promise<string> {
  const { id } = valueOf(await copy(saleId, { units: 'left', ...more }));
  const patch = { items: itemsOf(Number(quota)) };
  if (quota) valueOf(await at.client.request('update-sale', { actor: merchant, saleId: id, patch, nowMs: Date.now() }));
  await at.move(id, 'submit', merchant);
  valueOf(await at.move(id, 'approve', approver));
  return id;
}

/** The quota that the copy gets, or why it waits. */
async function arm(saleId: string): Promise<number | string> {
  const sale = (await at.service.get(SaleStore).find(saleId))!;
  const reason = await at.service.get(RemainingStock).takeOver(sale, Date.now());
  return reason ?? valueOf(await at.get(saleId)).items[0]!.quota;
}

it('only one of several copies gets the last unit, and the next one gets it if that copy is cancelled', async () => {
  const original = await endedWith(1);
  const copies = await Promise.all([1, 2, 3, 4].map(() => approvedCopy(original)));
  const results = await Promise.all(copies.map(arm));
  const winner = copies[results.indexOf(1)]!;
  expect(results.filter((result) => result !== 1)).toEqual(Array(3).fill(expect.stringContaining(winner)));

  valueOf(await at.move(winner, 'withdraw', operator));
  const [next, last] = copies.filter((id) => id !== winner) as [string, string];
  expect(await arm(next)).toBe(1);
  await end(next, 0);
  expect(await arm(last)).toContain('Nothing is left');
  // A refund puts a unit back.
  left.set(original, 2);
  expect(await arm(last)).toBe(1);
});

it('copies that split the stock open side by side, and a third gets the rest', async () => {
  const original = await endedWith(6);
  const copies = [await approvedCopy(original, { quota: 2 }), await approvedCopy(original, { quota: 3 })];
  const third = await approvedCopy(original);
  expect([await arm(copies[0]!), await arm(copies[1]!), await arm(third)]).toEqual([2, 3, 1]);
});

it('a copy waits for the leftovers of a copy that closes before it opens', async () => {
  const original = await endedWith(6);
  const first = await approvedCopy(original, { quota: 4 });
  const second = await approvedCopy(original, { opensAt: later.closesAt, closesAt: fromNow(180 * minuteMs) });
  expect([await arm(first), await arm(second)]).toEqual([4, expect.stringContaining(first)]);
  await end(first, 3);
  expect(await arm(second)).toBe(5);
});

it('a copy of a copy shares the same stock, even after the first sale is purged', async () => {
  const original = await endedWith(5);
  const first = await approvedCopy(original);
  await arm(first);
  await end(first, 3);
  const units = await at.client.request('getSaleUnits', callOf({ actor: merchant, path: { id: original } }));
  expect(units).toMatchObject({ value: { items: [{ left: 3 }] } });
  const [sibling, child] = [await approvedCopy(original), await approvedCopy(first)];
  expect([await arm(sibling), await arm(child)]).toEqual([3, expect.stringContaining(sibling)]);
  await end(sibling, 2);
  await database.query('UPDATE sale SET purged_at = now() WHERE id = $1', [original]);
  expect(await arm(child)).toBe(2);
});

it('a copy that is made before its original is armed waits for it too', async () => {
  const { id } = await at.approved({ items: itemsOf(10), ...later });
  const first = await approvedCopy(id);
  const plain = await approvedCopy(first, { units: undefined });
  expect([await arm(first), await arm(plain)]).toEqual(Array(2).fill(expect.stringContaining(id)));
  await end(id, 4);
  expect([await arm(first), await arm(plain)]).toEqual([4, expect.stringContaining(first)]);
});

it('a draft whose stock has gone to its copy is never armed', async () => {
  const { id } = await at.draft({ items: itemsOf(10), opensAt: fromNow(minuteMs), closesAt: later.closesAt });
  const taker = await approvedCopy(id);
  expect(await arm(taker)).toBe(10);
  await at.move(id, 'submit', merchant);
  valueOf(await at.move(id, 'approve', approver));
  await at.service.get(ArmJob).armDue();
  expect(valueOf(await at.get(id)).armError).toContain(`has gone to its copy ${taker}`);
});

it('a copy of an armed sale must say which stock it means', async () => {
  const original = await endedWith(1);
  expect(await copy(original, {})).toMatchObject({ code: 'INVALID_REQUEST', reason: 'units-choice-required' });
  expect(await copy(original, { units: 'planned' })).toMatchObject({ value: { items: [{ quota: 10 }] } });
});

it('stored copies are linked to their stock, without counting their restocks as taken', async () => {
  const original = await endedWith(5);
  const first = await approvedCopy(original);
  await arm(first);
  await end(first, 3);
  const child = await approvedCopy(first);
  await database.query(`UPDATE sale SET items = jsonb_set(items, '{0,quota}', '50') WHERE id = $1`, [first]);
  await beforeMigration(sharedStock, { migrations, present: database }, async (earlier) => {
    const ids = [original, first, child];
    await earlier.copy(['sale'], 'id = ANY ($1)', [ids]);
    await earlier.copy(['audit_log'], 'subject = ANY ($1)', [ids]);
    await earlier.upgrade();
    expect(await earlier.database.query('SELECT stock_of, taken_stock FROM sale ORDER BY position')).toEqual([
      { stock_of: null, taken_stock: null },
      { stock_of: original, taken_stock: [{ skuId: itemsOf(0)[0]!.skuId, units: 5, sourceLeft: 5 }] },
      { stock_of: original, taken_stock: null },
    ]);
  });
});
