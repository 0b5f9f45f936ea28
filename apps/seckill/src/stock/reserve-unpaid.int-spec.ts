import type { Attempt, SyncRow } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import { lane, redis } from '../support/test-lane.js';

const limited = () => ({ unpaidMax: 2, items: [{ itemId: lane.item(1), allotment: 50, perAccount: null }] });
const attempts = (account: string, ...keys: string[]): Attempt[] => keys.map((key) => lane.attempt(account, key));
const abandoned = (attempt: Attempt): SyncRow => ({ ...lane.row(attempt, 2, 'closed'), abandoned: true });
const freePickup = (attempt: Attempt): SyncRow => ({ ...lane.row(attempt, 2, 'paid'), countsAsUnpaid: true });
/** How many of three new attempts get a unit. */
async function granted(account: string, round: string): Promise<number> {
  const words = await lane.words(...attempts(account, `${round}1`, `${round}2`, `${round}3`));
  return words.filter((word) => word === 'reserved').length;
}

describe('the limit of unpaid reservations', () => {
  it('counts open ones of all spellings, also in one batch, and repeats earlier answers', async () => {
    await lane.load(limited());
    const first = lane.attempt('Ann@shop.example', '1');
    expect(await lane.results(first, ...attempts('ann@shop.example', '2', '3'), lane.attempt('bob', '1'))).toEqual([
      expect.objectContaining({ word: 'reserved' }),
      expect.objectContaining({ word: 'reserved' }),
      { word: 'limit-reached', scope: 'sale', limit: 2, unpaid: true },
      expect.objectContaining({ word: 'reserved' }),
    ]);
    await lane.sync(abandoned(first));
    expect(await lane.words(first, lane.attempt('ANN@shop.example', '4'))).toEqual(['replayed', 'limit-reached']);
  });

  it.each([
    ['is paid', (one: Attempt) => [lane.row(one, 2, 'paid'), lane.row(one, 1, 'open')], 2],
    ['ends without a fault of the buyer', (one: Attempt) => [lane.row(one, 2, 'closed')], 2],
    ['is abandoned, once', (one: Attempt) => [abandoned(one), abandoned(one), lane.row(one, 1, 'open')], 1],
    ['is a free pickup that waits', (one: Attempt) => [freePickup(one)], 1],
    ['is a free pickup that is collected', (one: Attempt) => [lane.row(one, 3, 'paid'), freePickup(one)], 2],
    ['is open, but exempt', (one: Attempt) => [{ ...lane.row(one, 1, 'open'), countsAsUnpaid: false }], 2],
    ['is forgiven', (one: Attempt) => [abandoned(one), lane.row(one, 2, 'closed'), abandoned(one)], 2],
  ])('follows Postgres in any sequence when a reservation %s', async (_, rowsOf, left) => {
    await lane.load(limited());
    const first = lane.attempt('ann', '1');
    await lane.decide(first);
    for (const row of rowsOf(first)) await lane.sync(row);
    expect(await granted('ann', 'a')).toBe(left);
  });

  it('holds after a rebuild, with reservations that only Redis or only Postgres has', async () => {
    await lane.load(limited());
    const undecided = lane.attempt('ann', '1');
    const known = lane.attempt('bob', '1');
    const lost = lane.attempt('cid', '1');
    await lane.decide(undecided, known);
    await lane.sync(abandoned(known));
    await lane.load(limited(), [abandoned(known), abandoned(lost)]);
    expect([await granted('ann', 'a'), await granted('bob', 'a'), await granted('cid', 'a')]).toEqual([1, 1, 1]);
  });

  it('does not refuse late payments or sales partners', async () => {
    await lane.load(limited());
    await granted('ann', 'a');
    expect(await lane.words(lane.attempt('ann', 'late', [[1, 1]], { gate: 'readmitted' }))).toEqual(['reserved']);
    expect(await granted('partner:shop:abc', 'a')).toBe(3);
  });

  it('counts a reservation once, although its late money has reserved again and expired too', async () => {
    await lane.load(limited());
    const first = lane.attempt('ann', '1');
    const late = lane.attempt('ann', 'late', [[1, 1]], { gate: 'readmitted' });
    await lane.decide(first, late);
    for (const row of [abandoned(first), lane.row(late, 1, 'open'), abandoned(late)]) await lane.sync(row);
    expect(await granted('ann', 'a')).toBe(1);
  });

  it('leaves nothing in Redis if the sale has none, and no name after an erasure', async () => {
    await lane.load();
    const first = lane.attempt('ann', '1');
    await lane.decide(first);
    await lane.sync(lane.row(first, 1, 'open'));
    expect(await redis.hkeys(lane.keys.buyer)).toEqual([]);
    await lane.load(limited());
    await lane.stock.renameBuyer(lane.keys, [first.rid], 'person-1');
    expect((await redis.hkeys(lane.keys.buyer)).filter((field) => field.endsWith('unpaid'))).toEqual([
      'person-1|#unpaid',
    ]);
  });
});
