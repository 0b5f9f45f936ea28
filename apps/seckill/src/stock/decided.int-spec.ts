import { beforeEach, describe, expect, it } from '@jest/globals';
import { laneAccount } from '@floodgate/contracts';
import { LaneFixture } from '../support/lane-fixture.js';
import { lane, redis } from '../support/test-lane.js';

const reserved = async (at: LaneFixture, ...accounts: string[]) => {
  const attempts = accounts.map((account) => at.attempt(account, 'k'));
  await at.decide(...attempts);
  return attempts.map(({ rid }) => rid);
};
/** The versions of the reservations, in the order of their numbers. */
const versions = async (at: LaneFixture, rids: string[]) =>
  (await at.records.findMany(at.keys, rids))
    .toSorted((one, other) => one.number - other.number)
    .map(({ version }) => version);

describe('the numbers that Postgres has decided', () => {
  beforeEach(() => lane.load({ perAccount: null }));

  it('belong to reservations of version 1; the others still wait for a decision', async () => {
    const rids = await reserved(lane, 'ada', 'ben', 'cem', 'dan', 'eve');
    expect(await versions(lane, rids)).toEqual([0, 0, 0, 0, 0]);
    expect(await lane.stock.noteDecided(lane.keys, { epoch: 1, numbers: [4] })).toBe('noted');
    await lane.stock.noteDecided(lane.keys, { epoch: 1, numbers: [1, 2] });
    expect(await versions(lane, rids)).toEqual([1, 1, 0, 1, 0]);
    expect((await lane.records.list(lane.keys, null, 100)).rows.filter(({ version }) => version === 1)).toHaveLength(3);
    await lane.stock.noteDecided(lane.keys, { epoch: 1, numbers: [2, 3] });
    expect(await redis.hget(lane.keys.sale, 'decided')).toBe('1-4');
  });

  it('take one range per lane, although a lane gives only every eighth number', async () => {
    const third = new LaneFixture(redis, undefined, 2);
    await third.load({ perAccount: null, lanes: 8 });
    const rids = await reserved(third, 'ada', 'ben', 'cem');
    await third.stock.noteDecided(third.keys, { epoch: 1, numbers: [3, 11] });
    expect(await redis.hget(third.keys.sale, 'decided')).toBe('3-11');
    expect(await versions(third, rids)).toEqual([1, 1, 0]);
  });

  it('do not include the transfer to another lane that shares the first number', async () => {
    const transfer = lane.attempt(laneAccount(1), 'k', [[1, 1]]);
    await lane.decide({ ...transfer, gate: 'transfer' });
    const [ada] = await reserved(lane, 'ada');
    await lane.stock.noteDecided(lane.keys, { epoch: 1, numbers: [1] });
    const found = await lane.records.findMany(lane.keys, [transfer.rid, ada!]);
    expect(found.map(({ number, version }) => [number, version])).toEqual([
      [1, 0],
      [1, 1],
    ]);
  });

  it('are forgotten when the lane is loaded again, and cannot be noted for another epoch', async () => {
    const rids = await reserved(lane, 'ada', 'ben');
    await lane.stock.noteDecided(lane.keys, { epoch: 1, numbers: [1, 2] });
    await lane.load({ perAccount: null });
    expect(await versions(lane, rids)).toEqual([0, 0]);
    expect(await lane.stock.noteDecided(lane.keys, { epoch: 1, numbers: [1, 2] })).toBe('other-epoch');
    expect(await versions(lane, rids)).toEqual([0, 0]);
  });

  it('have a limited number of ranges; those with the highest numbers are left out', async () => {
    const numbers = Array.from({ length: 1_200 }, (_, at) => 1 + at * 2);
    await lane.stock.noteDecided(lane.keys, { epoch: 1, numbers });
    const ranges = (await redis.hget(lane.keys.sale, 'decided'))!.split(',');
    expect([ranges.length, ranges[0], ranges.at(-1)]).toEqual([1_000, '1-1', '1999-1999']);
  });

  it('change nothing when a later row of Postgres is applied', async () => {
    const attempt = lane.attempt('ada', 'k', [[1, 2]]);
    await lane.decide(attempt);
    await lane.stock.noteDecided(lane.keys, { epoch: 1, numbers: [1] });
    expect(await lane.counts()).toMatchObject({ 1: [3, 2] });
    await lane.sync(lane.row(attempt, 2, 'closed'));
    expect(await lane.counts()).toMatchObject({ 1: [5, 0] });
    expect((await lane.records.find(lane.keys, attempt.rid))?.version).toBe(2);
  });
});
