import type { Attempt, SyncRow } from '@floodgate/contracts';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { lane, redis } from '../support/test-lane.js';

let attempt: Attempt;
const load = (allotment: number, rows: SyncRow[] = []) =>
  lane.load({ perAccount: 3, perIp: 3, items: [{ itemId: lane.item(1), allotment, perAccount: 3 }] }, rows);
beforeEach(async () => {
  await load(3);
  attempt = lane.attempt('ada', 'k', [[1, 3]], { ipHash: 'ip' });
  await lane.decide(attempt);
  await lane.sync(lane.row(attempt, 2, 'paid'));
});

const refunded = (quantity: number, fate: 'paid' | 'closed' = 'paid'): SyncRow => ({
  ...lane.row(attempt, fate === 'paid' ? 2 : 4, fate),
  refunded: [{ itemId: lane.item(1), quantity }],
});
const allot = (version: number, allotment: number) => [{ itemId: lane.item(1), version, allotment }];
/** What the buyer has used of the limits of the sale, the item and the address. */
const used = async () =>
  [...(await redis.hmget(lane.keys.buyer, 'ada', `ada|${lane.item(1)}`)), await redis.hget(lane.keys.ip, 'ip')].map(
    Number,
  );

describe('refunded units of a reservation', () => {
  it('can be bought again, also by their buyer, whose repeated request is still recognised', async () => {
    await lane.stock.sync(lane.keys, [refunded(1)], allot(1, 4));
    const [again, more] = ['k2', 'k3'].map((key) => lane.attempt('ada', key, [[1, 1]], { ipHash: 'ip' }));
    const other = lane.attempt('bob', 'k');
    expect(await lane.words(attempt, again!, more!, other)).toEqual([
      'replayed',
      'reserved',
      'limit-reached',
      'sold-out',
    ]);
  });

  it('stop counting for the limits once, in any sequence of rows', async () => {
    for (const row of [refunded(2), refunded(2), refunded(1), lane.row(attempt, 3, 'paid')]) await lane.sync(row);
    expect(await used()).toEqual([1, 1, 1]);
  });

  it('do not count after the lane is loaded again', async () => {
    await lane.sync(refunded(2));
    await load(5, [refunded(2)]);
    expect([await used(), await lane.counts()]).toEqual([[1, 1, 1], { 1: [2, 0] }]);
  });

  it('are not returned a second time when the order ends, whatever comes late', async () => {
    await lane.stock.sync(lane.keys, [refunded(1)], allot(1, 4));
    await lane.stock.sync(lane.keys, [refunded(2, 'closed')], allot(3, 3));
    await lane.stock.sync(lane.keys, [refunded(2)], allot(2, 5));
    expect([await used(), await lane.counts()]).toEqual([[0, 0, 0], { 1: [3, 0] }]);
  });
});
