import { randomUUID } from 'node:crypto';
import { audienceHash, unpackHashes, type SaleDocument } from '@floodgate/contracts';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { OrderHarness } from '../../support/order-harness.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
}, 60_000);
afterAll(() => at.stop());

const hour = 3_600_000;
const session = (activityId: string, hours: number, changes: Partial<SaleDocument> = {}) => {
  const opensAtMs = Date.now() + hours * hour;
  const activity = { id: activityId, title: 'Hours', oneSessionPerBuyer: true };
  return at.sale({ activity, opensAtMs, closesAtMs: opensAtMs + hour / 2, ...changes });
};
const free = ({ saleId }: SaleDocument, more = '') =>
  at.database.query(`UPDATE sale SET stock_freed = true${more} WHERE sale_id = $1`, [saleId]);
const rising = (a: number, b: number): number => a - b;
const list = async (activityId: string, { saleId }: SaleDocument) => {
  const { isSettled, hashes, next } = await at.service.client.request('list-session-buyers', {
    activityId,
    saleId,
    after: '',
  });
  expect(next).toBeNull();
  return isSettled ? [...unpackHashes(hashes)].toSorted(rising) : 'not settled';
};

it('lists who has bought in the other sessions, as soon as these can get no more buyers', async () => {
  const activityId = randomUUID();
  const first = await session(activityId, -1, { closesAtMs: Date.now() + hour });
  const second = await session(activityId, 0);
  await session(activityId, 1);
  const orders = [await at.orderIn('PENDING', { sale: first }), await at.orderIn('PAID', { sale: first })];
  const closed = await at.orderIn('CLOSED', { sale: first });
  await at.orderIn('PAID', { sale: second });
  await at.orderIn('PAID');
  expect(await list(activityId, second)).toBe('not settled');
  await free(first, ', closes_at_ms = opens_at_ms + 1');
  const hashes = await list(activityId, second);
  expect(hashes).toEqual(orders.map(({ accountId }) => audienceHash(activityId, accountId)).toSorted(rising));
  expect(hashes).not.toContain(audienceHash(activityId, closed.accountId));
});

it.each([{ latePayment: 'reacquire' }, { returns: 'list' }] as const)(
  'waits until a session with %j has left Redis, because it can still get buyers',
  async (changes) => {
    const activityId = randomUUID();
    const first = await session(activityId, -1, changes);
    const second = await session(activityId, 0);
    await free(first);
    expect(await list(activityId, second)).toBe('not settled');
    await free(first, ', archived_at = clock_timestamp()');
    expect(await list(activityId, second)).toEqual([]);
  },
);
