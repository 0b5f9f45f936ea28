import { beforeEach, describe, expect, it } from '@jest/globals';
import { LaneFixture } from '../support/lane-fixture.js';
import { lane, redis } from '../support/test-lane.js';

beforeEach(() => lane.load({ perAccount: 10, perIp: 10 }));

const counters = async () => ({
  stock: await lane.counts(),
  buyer: await redis.hgetall(lane.keys.buyer),
  ip: await redis.hgetall(lane.keys.ip),
});

describe('a row of Postgres', () => {
  it('with an unpaid order: the units stay reserved, and may return', async () => {
    const attempt = lane.attempt('ada', 'k', [[1, 2]]);
    await lane.decide(attempt);
    expect(await lane.sync(lane.row(attempt, 1, 'open'))).toEqual({
      word: 'synced',
      applied: 1,
      adopted: 0,
      behind: 0,
      restocked: 0,
    });
    expect(await lane.counts()).toEqual({ 1: [3, 2], 2: [3, 0] });
  });

  it('with a paid order: the units are sold', async () => {
    const attempt = lane.attempt('ada', 'k', [[1, 2]]);
    await lane.decide(attempt);
    await lane.sync(lane.row(attempt, 1, 'open'), lane.row(attempt, 2, 'paid'));
    expect(await lane.counts()).toEqual({ 1: [3, 0], 2: [3, 0] });
  });

  it('with a closed order: the units are free again, and a repeated row changes nothing', async () => {
    const attempt = lane.attempt(
      'ada',
      'k',
      [
        [1, 2],
        [2, 1],
      ],
      { ipHash: 'a1' },
    );
    await lane.decide(attempt);
    const closed = lane.row(attempt, 2, 'closed');
    await lane.sync(closed);
    await lane.sync(closed, closed);
    expect(await counters()).toEqual({ stock: { 1: [5, 0], 2: [3, 0] }, buyer: { ada: '0' }, ip: { a1: '0' } });
  });

  it('with an order that was paid and refunded: the units are free again', async () => {
    const attempt = lane.attempt('ada', 'k');
    await lane.decide(attempt);
    await lane.sync(lane.row(attempt, 2, 'paid'), lane.row(attempt, 3, 'closed'));
    expect(await lane.counts()).toEqual({ 1: [5, 0], 2: [3, 0] });
  });

  it('does not change the number and time that the buyer got', async () => {
    const attempt = lane.attempt('ada', 'k');
    const [reserved] = await lane.results(attempt);
    await lane.sync(lane.row(attempt, 1, 'open', { number: 77, reservedAtMs: 5 }));
    expect(await lane.decide(attempt)).toMatchObject({
      results: [{ ...reserved, word: 'replayed' }],
      unconfirmed: [],
    });
  });
});

describe('versions', () => {
  it('an older row after a newer one changes nothing', async () => {
    const attempt = lane.attempt('ada', 'k');
    await lane.decide(attempt);
    await lane.sync(lane.row(attempt, 3, 'closed'));
    const before = await lane.everything();
    expect(
      await lane.sync(lane.row(attempt, 2, 'open'), lane.row(attempt, 1, 'open'), lane.row(attempt, 3, 'paid')),
    ).toEqual({ word: 'synced', applied: 0, adopted: 0, behind: 0, restocked: 0 });
    expect(await lane.everything()).toEqual(before);
  });

  it.each([[[1, 2, 3]], [[3, 2, 1]], [[2, 3, 1]], [[1, 1, 3, 3, 2]]])(
    'rows in the order %j give the same result',
    async (order) => {
      const attempt = lane.attempt('ada', 'k', [[1, 2]]);
      await lane.decide(attempt);
      const rows = {
        1: lane.row(attempt, 1, 'open'),
        2: lane.row(attempt, 2, 'paid'),
        3: lane.row(attempt, 3, 'closed'),
      };
      for (const version of order) await lane.sync(rows[version as 1 | 2 | 3]);
      expect(await counters()).toEqual({ stock: { 1: [5, 0], 2: [3, 0] }, buyer: { ada: '0' }, ip: {} });
    },
  );
});

describe('a reservation that Redis does not know', () => {
  it('is added with its units, and counts for the limits', async () => {
    const attempt = lane.attempt('ada', 'k', [[1, 2]], { ipHash: 'a1' });
    await lane.decide(lane.attempt('bob', 'k'));
    expect(await lane.sync(lane.row(attempt, 1, 'open', { number: 1, reservedAtMs: 123 }))).toEqual({
      word: 'synced',
      applied: 1,
      adopted: 1,
      behind: 0,
      restocked: 0,
    });
    expect(await counters()).toEqual({
      stock: { 1: [2, 3], 2: [3, 0] },
      buyer: { ada: '2', bob: '1' },
      ip: { a1: '2' },
    });
    expect((await lane.view()).accounts).toEqual(['bob', 'ada']);
    expect(await lane.decide(attempt)).toMatchObject({
      results: [{ word: 'replayed', number: 1, reservedAtMs: 123 }],
      unconfirmed: [],
    });
    expect(await lane.records.find(lane.keys, attempt.rid)).toMatchObject({ ipHash: 'a1' });
  });

  it('is stored without units if its order is already closed, so that a repeated attempt gets the earlier result', async () => {
    const attempt = lane.attempt('ada', 'k');
    await lane.sync(lane.row(attempt, 1, 'closed'));
    expect(await lane.counts()).toEqual({ 1: [5, 0], 2: [3, 0] });
    expect(await lane.words(attempt)).toEqual(['replayed']);
  });

  it('is not counted in `behind` if it is the first of the lane, and comes with added units', async () => {
    const row = lane.row(lane.attempt('ada', 'k'), 1, 'open', { number: 1 });
    const allotment = { itemId: row.items[0]!.itemId, version: 9, allotment: 6 };
    expect(await lane.stock.sync(lane.keys, [row], [allotment])).toMatchObject({ adopted: 1, behind: 0 });
    expect(await lane.decide(lane.attempt('bob', 'k'))).toMatchObject({ results: [{ number: 2 }] });
  });

  it('is not counted in `behind` if it is the first order of a raffle', async () => {
    await redis.hset(lane.keys.sale, 'perAccount', 0);
    const row = lane.row(lane.attempt('ada', 'k'), 1, 'open', { number: 1 });
    expect(await lane.sync(row)).toMatchObject({ adopted: 1, behind: 0 });
  });

  it('is counted in `behind`, each time, if Redis has not given its number yet', async () => {
    await lane.decide(lane.attempt('bob', 'k'));
    for (const account of ['ada', 'eve']) {
      expect(await lane.sync(lane.row(lane.attempt(account, 'k'), 1, 'open', { number: 9 }))).toMatchObject({
        adopted: 1,
        behind: 1,
        restocked: 0,
      });
    }
  });

  it('may have more units than are left: the number of free units is then negative, and later buyers get none', async () => {
    await lane.decide(lane.attempt('bob', 'k', [[1, 5]]));
    await lane.sync(lane.row(lane.attempt('ada', 'k', [[1, 2]]), 1, 'open'));
    expect(await lane.counts()).toEqual({ 1: [-2, 7], 2: [3, 0] });
    expect(await lane.results(lane.attempt('eve', 'k'))).toEqual([
      { word: 'sold-out', itemId: lane.item(1), remaining: 0, mayReturn: true },
    ]);
  });

  it('with an unknown item changes only its other items', async () => {
    await lane.sync(
      lane.row(
        lane.attempt('ada', 'k', [
          [1, 1],
          [9, 1],
        ]),
        1,
        'open',
      ),
    );
    expect(await lane.counts()).toEqual({ 1: [4, 1], 2: [3, 0] });
  });
});

it('rows of a lane that Redis does not have change nothing', async () => {
  const other = new LaneFixture(redis);
  expect(await other.sync(other.row(other.attempt('ada', 'k'), 1, 'open'))).toEqual({
    word: 'no-lane',
    applied: 0,
    adopted: 0,
    behind: 0,
    restocked: 0,
  });
  expect(await redis.exists(...Object.values(other.keys))).toBe(0);
});

it('a thousand rows can be applied in one call', async () => {
  const items = [{ itemId: lane.item(1), allotment: 1_000, perAccount: null }];
  await lane.load({ items });
  const rows = Array.from({ length: 1_000 }, (_, index) => lane.row(lane.attempt(`account${index}`, 'k'), 1, 'open'));
  expect(await lane.sync(...rows)).toMatchObject({ applied: 1_000, adopted: 1_000 });
  expect(await lane.counts()).toEqual({ 1: [0, 1_000] });
});

describe('the state of the sale', () => {
  it('changes only to a newer version', async () => {
    expect(await lane.stock.changeState(lane.keys, { version: 3, state: 'PAUSED' })).toBe('changed');
    expect(await lane.stock.changeState(lane.keys, { version: 2, state: 'ARMED' })).toBe('older');
    expect(await lane.words(lane.attempt('ada', 'k'))).toEqual(['paused']);
    expect(await lane.stock.changeState(lane.keys, { version: 4, state: 'ARMED' })).toBe('changed');
    expect(await lane.words(lane.attempt('ada', 'k'))).toEqual(['reserved']);
  });

  it('is not stored if Redis does not have the lane, because a load writes it', async () => {
    const other = new LaneFixture(redis);
    expect(await other.stock.changeState(other.keys, { version: 3, state: 'PAUSED' })).toBe('no-lane');
  });
});

describe('the relay', () => {
  it('returns old entries, but not reservations that Postgres has decided, and deletes confirmed entries', async () => {
    const decided = lane.attempt('ada', 'k');
    const undecided = lane.attempt('bob', 'k', [[2, 1]], { ipHash: 'b1' });
    await lane.decide(decided, undecided);
    await lane.sync(lane.row(decided, 1, 'open'));
    expect((await lane.relay.unconfirmed(lane.keys, lane.epoch, 60_000, 10)).entries).toEqual([]);
    const page = await lane.relay.unconfirmed(lane.keys, lane.epoch, 0, 10);
    expect(page).toMatchObject({
      word: 'selling',
      length: 1,
      entries: [
        {
          reservations: [
            {
              rid: undecided.rid,
              accountId: 'bob',
              ipHash: 'b1',
              items: [{ itemId: lane.item(2), quantity: 1 }],
              number: 2,
            },
          ],
        },
      ],
    });
    await lane.relay.confirmed(lane.keys, [page.entries[0]!.relayId]);
    expect(await lane.relay.unconfirmed(lane.keys, lane.epoch, 0, 10)).toMatchObject({
      length: 0,
      oldestAgeMs: -1,
      entries: [],
    });
    expect(await lane.decide(undecided)).toMatchObject({
      results: [{ word: 'replayed', number: 2 }],
      unconfirmed: [],
    });
  });

  it('returns no entries if the epoch is not that of the lane', async () => {
    await lane.decide(lane.attempt('ada', 'k'));
    expect(await lane.relay.unconfirmed(lane.keys, lane.epoch + 1, 0, 10)).toMatchObject({
      word: 'closed',
      length: 1,
      entries: [],
    });
  });
});

describe('the stock update', () => {
  it('reads the stock of a lane only after a change', async () => {
    const before = await lane.view();
    const read = async () =>
      (await lane.stockUpdates.read(lane.keys, { load: '', count: 0, stock: before }, 0)).view!.items;
    expect(await read()).toBe(before.items);
    await lane.decide(lane.attempt('ada', 'k'));
    expect(await read()).not.toEqual(before.items);
  });
});
