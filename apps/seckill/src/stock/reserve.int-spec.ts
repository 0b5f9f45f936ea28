import { describe, expect, it } from '@jest/globals';
import { reserveWords, type Attempt } from '@floodgate/contracts';
import { LaneFixture } from '../support/lane-fixture.js';
import { lane, redis } from '../support/test-lane.js';
import { scripts } from './scripts.js';
import { attemptWords, type AttemptWord } from './stock.store.js';

const hourMs = 3_600_000;

/**
 * One case for each result word: prepares the lane, and returns an attempt with the expected result. The type ensures that no word is
 * missing.
 */
const cases: Record<AttemptWord, () => Promise<{ attempt: Attempt; result: object; unconfirmed?: object[] }>> = {
  reserved: async () => {
    await lane.load();
    const attempt = lane.attempt('ada', 'k');
    const reservation = { number: 1, reservedAtMs: expect.any(Number) };
    return {
      attempt,
      result: { word: 'reserved', ...reservation },
      unconfirmed: [
        {
          rid: attempt.rid,
          accountId: 'ada',
          ipHash: '',
          items: [{ itemId: lane.item(1), quantity: 1 }],
          ...reservation,
        },
      ],
    };
  },
  replayed: async () => {
    await lane.load();
    const attempt = lane.attempt('ada', 'k', [[1, 1]], { ipHash: 'a1' });
    const first = await lane.decide(attempt);
    return {
      attempt: { ...attempt, ipHash: 'b2' },
      result: { ...first.results[0], word: 'replayed' },
      unconfirmed: first.unconfirmed,
    };
  },
  'key-reused': async () => {
    await lane.load();
    await lane.decide(lane.attempt('ada', 'k'));
    return { attempt: lane.attempt('ada', 'k', [[1, 2]]), result: { word: 'key-reused' } };
  },
  'not-open': async () => {
    await lane.load({ opensAtMs: Date.now() + hourMs });
    return { attempt: lane.attempt('ada', 'k'), result: { word: 'not-open' } };
  },
  paused: async () => {
    await lane.load({ state: 'PAUSED' });
    return { attempt: lane.attempt('ada', 'k'), result: { word: 'paused' } };
  },
  ended: async () => {
    await lane.load({ closesAtMs: Date.now() - 1 });
    return { attempt: lane.attempt('ada', 'k'), result: { word: 'ended' } };
  },
  gated: async () => {
    await lane.load();
    return { attempt: lane.attempt('ada', 'k', [[1, 1]], { gate: 'buyer-blocked' }), result: { word: 'gated' } };
  },
  'item-not-found': async () => {
    await lane.load();
    const items: [number, number][] = [
      [1, 1],
      [9, 1],
    ];
    return { attempt: lane.attempt('ada', 'k', items), result: { word: 'item-not-found', itemId: lane.item(9) } };
  },
  'limit-reached': async () => {
    await lane.load({ perAccount: 2 });
    await lane.decide(lane.attempt('ada', 'k1', [[1, 2]]));
    return { attempt: lane.attempt('ada', 'k2', [[2, 1]]), result: { word: 'limit-reached', scope: 'sale', limit: 2 } };
  },
  queued: async () => {
    await lane.load();
    await lane.stock.enforceQueue(lane.keys);
    return { attempt: lane.attempt('ada', 'k'), result: { word: 'queued' } };
  },
  'sold-out': async () => {
    await lane.load();
    await lane.decide(lane.attempt('ada', 'k', [[1, 4]]));
    return {
      attempt: lane.attempt('bob', 'k', [[1, 2]]),
      result: { word: 'sold-out', itemId: lane.item(1), remaining: 1, mayReturn: true },
    };
  },
  overloaded: async () => {
    await lane.load();
    await lane.fallBehind(31_000, 300);
    return { attempt: lane.attempt('ada', 'k'), result: { word: 'overloaded' } };
  },
  malformed: async () => {
    await lane.load();
    return { attempt: { ...lane.attempt('ada', 'k'), items: `${lane.item(1)}:-5` }, result: { word: 'malformed' } };
  },
};

describe('the reserve script answers an attempt with', () => {
  it.each(Object.keys(cases) as AttemptWord[])('%s', async (word) => {
    const { attempt, result, unconfirmed = [] } = await cases[word]();
    const before = await lane.everything();
    expect(await lane.decide(attempt)).toMatchObject({ results: [result], unconfirmed });
    const unchanged = JSON.stringify(await lane.everything()) === JSON.stringify(before);
    expect(unchanged).toBe(word !== 'reserved');
  });

  it('only the words in its header; all except `malformed` are also results in the contract', () => {
    const header = scripts.reserve.text.slice(
      scripts.reserve.text.indexOf('attempt:'),
      scripts.reserve.text.indexOf('local '),
    );
    for (const word of attemptWords) expect(header).toMatch(new RegExp(`(^|[\\s|])${word}\\b`, 'm'));
    expect(attemptWords.filter((word) => !(reserveWords as readonly string[]).includes(word))).toEqual([
      'queued',
      'malformed',
    ]);
  });
});

describe('refuses a whole batch, and writes nothing', () => {
  const refusals: [string, string, () => Promise<void>, { epoch: number; deadlineMs: number }][] = [
    // Loads another lane, so that Redis has the selling script.
    [
      'if Redis does not have the lane',
      'forgotten',
      () => new LaneFixture(redis).load(),
      { epoch: 1, deadlineMs: 60_000 },
    ],
    ['of another epoch', 'stale-epoch', () => lane.load(), { epoch: 2, deadlineMs: 60_000 }],
    ['after its deadline by the clock of Redis', 'late', () => lane.load(), { epoch: 1, deadlineMs: -5_000 }],
    [
      'while the lane is being loaded',
      'not-selling',
      async () => {
        await lane.load();
        await redis.hset(lane.keys.sale, 'selling', '0');
      },
      { epoch: 1, deadlineMs: 60_000 },
    ],
    [
      'if the stock of the lane was deleted',
      'forgotten',
      async () => {
        await lane.load();
        await redis.del(lane.keys.stock);
      },
      { epoch: 1, deadlineMs: 60_000 },
    ],
  ];
  it.each(refusals)('%s: %s', async (_when, word, arrange, { epoch, deadlineMs }) => {
    await arrange();
    const before = await lane.everything();
    expect(
      await lane.stock.reserve(lane.keys, epoch, Date.now() + deadlineMs, [lane.attempt('ada', 'k')]),
    ).toMatchObject({ word });
    expect(await lane.everything()).toEqual(before);
  });
});

describe('the order of refusals', () => {
  const FORGED: Partial<Attempt> = { gate: 'entry-token-forged' };

  it('recognises a repeated attempt before it checks state, gate, limits and stock', async () => {
    await lane.load({ perAccount: 5 });
    const attempt = lane.attempt('ada', 'k', [[1, 5]]);
    await lane.decide(attempt);
    await lane.stock.changeState(lane.keys, { version: 2, state: 'PAUSED' });
    expect(await lane.words({ ...attempt, gate: 'entry-token-expired' }, lane.attempt('ada', 'other'))).toEqual([
      'replayed',
      'paused',
    ]);
  });

  it('sells by the newest times of the sale', async () => {
    await lane.load();
    const nowMs = await lane.stockUpdates.nowMs();
    const times = [
      [nowMs + 60_000, nowMs + 90_000, 'not-open'],
      [nowMs - 60_000, nowMs + 60_000, 'reserved'],
      [nowMs - 60_000, nowMs - 1, 'ended'],
    ] as const;
    for (const [at, [opensAtMs, closesAtMs, word]] of times.entries()) {
      await lane.stock.changeState(lane.keys, { version: at + 2, state: 'ARMED', opensAtMs, closesAtMs });
      expect(await lane.words(lane.attempt(`buyer-${at}`, 'k'))).toEqual([word]);
    }
  });

  it('does not return an earlier reservation to a forged token, and checks the state of the sale before the token', async () => {
    await lane.load();
    const attempt = lane.attempt('ada', 'k');
    await lane.decide(attempt);
    expect(await lane.words({ ...attempt, ...FORGED })).toEqual(['gated']);
    await lane.stock.changeState(lane.keys, { version: 2, state: 'WITHDRAWN' });
    expect(await lane.words({ ...attempt, ...FORGED })).toEqual(['ended']);
  });

  it('checks the gate, then the items, then the limits, then the stock', async () => {
    await lane.load({ perAccount: 1 });
    await lane.decide(
      lane.attempt('ada', 'k'),
      lane.attempt('bob', 'k'),
      lane.attempt('cat', 'k'),
      lane.attempt('dan', 'k'),
      lane.attempt('eve', 'k'),
    );
    expect(
      await lane.words(
        lane.attempt('ada', 'k2', [[9, 1]], { gate: 'not-eligible' }),
        lane.attempt('ada', 'k2', [
          [1, 1],
          [9, 1],
        ]),
        lane.attempt('ada', 'k2'),
        lane.attempt('fay', 'k'),
      ),
    ).toEqual(['gated', 'item-not-found', 'limit-reached', 'sold-out']);
  });

  it('opens and closes the sale to the millisecond', async () => {
    const { nowMs } = await lane.stockUpdates.read(lane.keys, { load: '', count: 0, stock: null }, 0);
    await lane.load({ opensAtMs: nowMs, closesAtMs: nowMs + hourMs });
    expect(await lane.words(lane.attempt('ada', 'k'))).toEqual(['reserved']);
    await redis.hset(lane.keys.sale, 'closesAtMs', String(nowMs));
    expect(await lane.words(lane.attempt('bob', 'k'))).toEqual(['ended']);
  });
});

describe('within one request', () => {
  it('later attempts get only the units that earlier ones have left', async () => {
    await lane.load();
    expect(
      await lane.words(
        lane.attempt('a', 'k', [[1, 3]]),
        lane.attempt('b', 'k', [[1, 3]]),
        lane.attempt('c', 'k', [[1, 2]]),
        lane.attempt('d', 'k'),
      ),
    ).toEqual(['reserved', 'sold-out', 'reserved', 'sold-out']);
    expect(await lane.counts()).toEqual({ 1: [0, 5], 2: [3, 0] });
  });

  it('the same attempt twice takes units once, and the same key with other items is refused', async () => {
    await lane.load();
    const attempt = lane.attempt('ada', 'k');
    expect(await lane.decide(attempt, attempt, lane.attempt('ada', 'k', [[2, 1]]))).toMatchObject({
      results: [{ word: 'reserved', number: 1 }, { word: 'replayed', number: 1 }, { word: 'key-reused' }],
      unconfirmed: [{ rid: attempt.rid, ipHash: '' }],
      waiting: [0, 1],
    });
    expect(await lane.counts()).toEqual({ 1: [4, 1], 2: [3, 0] });
  });

  it('a repeated request may have its items in another sequence, and the first sequence is kept', async () => {
    await lane.load();
    const [first, again, other] = [
      [
        [2, 1],
        [1, 2],
      ],
      [
        [1, 2],
        [2, 1],
      ],
      [
        [1, 1],
        [2, 2],
      ],
    ].map((items) => lane.attempt('ada', 'k', items as [number, number][]));
    expect(await lane.words(first!, again!)).toEqual(['reserved', 'replayed']);
    expect(await lane.words(again!, other!)).toEqual(['replayed', 'key-reused']);
    const kept = await lane.records.find(lane.keys, first!.rid);
    expect(kept?.items.map(({ itemId }) => itemId)).toEqual([lane.item(2), lane.item(1)]);
  });

  it('an attempt gets all of its items or none', async () => {
    await lane.load();
    expect(
      await lane.results(
        lane.attempt('ada', 'k', [
          [1, 5],
          [2, 4],
        ]),
      ),
    ).toEqual([{ word: 'sold-out', itemId: lane.item(2), remaining: 3, mayReturn: false }]);
    expect(await lane.counts()).toEqual({ 1: [5, 0], 2: [3, 0] });
  });

  it('reservations get increasing numbers, accounts are listed in order, and one relay entry contains all reservations', async () => {
    await lane.load();
    const attempts = ['a', 'b', 'c'].map((account) => lane.attempt(account, 'k'));
    const { results, relayId } = await lane.decide(...attempts);
    expect((await lane.view()).accounts).toEqual(['a', 'b', 'c']);
    expect(results).toMatchObject([1, 2, 3].map((number) => ({ word: 'reserved', number })));
    expect(await redis.xrange(lane.keys.relay, '-', '+')).toEqual([
      [relayId, ['rids', attempts.map(({ rid }) => rid).join(' ')]],
    ]);
  });

  it('256 attempts with 20 items each are possible', async () => {
    const numbers = Array.from({ length: 20 }, (_, index) => index + 1);
    await lane.load({
      perAccount: 100,
      items: numbers.map((number) => ({ itemId: lane.item(number), allotment: 256, perAccount: 5 })),
    });
    const attempts = Array.from({ length: 256 }, (_, index) =>
      lane.attempt(
        `account${index}`,
        'k',
        numbers.map((number) => [number, 1]),
      ),
    );
    expect(new Set(await lane.words(...attempts))).toEqual(new Set(['reserved']));
    expect(Object.values(await lane.counts())).toEqual(numbers.map(() => [0, 256]));
  });
});

describe('the script itself refuses malformed items', () => {
  const one = (items: string): Attempt => ({ ...lane.attempt('ada', 'k'), items });
  it.each([
    '0',
    '-5',
    '1.5',
    '1e1',
    '0x1',
    '01',
    '+1',
    ' 1',
    '1 ',
    'nan',
    'inf',
    '101',
    '999',
    '1000',
    '',
    '１',
    '9007199254740993',
  ])('the quantity %j', async (quantity) => {
    await lane.load();
    const before = await lane.everything();
    expect(await lane.words(one(`${lane.item(1)}:${quantity}`))).toEqual(['malformed']);
    expect(await lane.everything()).toEqual(before);
  });

  it.each(['', ':1', 'x', 'x:', 'x:1,', 'a|b:1', 'a b:1', 'x:1:1'])('the text %j', async (items) => {
    await lane.load();
    expect(await lane.words(one(items))).toEqual(['malformed']);
  });

  it('the same item twice, and more than 20 items', async () => {
    await lane.load();
    const item = lane.item(1);
    expect(
      await lane.words(
        one(`${item}:1,${item}:2`),
        one(Array.from({ length: 21 }, (_, index) => `i${index}:1`).join(',')),
      ),
    ).toEqual(['malformed', 'malformed']);
  });

  it('but not 100 units of one item, which is the maximum', async () => {
    await lane.load({ items: [{ itemId: lane.item(1), allotment: 1_000, perAccount: null }] });
    expect(await lane.words(lane.attempt('ada', 'k', [[1, 100]]))).toEqual(['reserved']);
    expect(await lane.counts()).toEqual({ 1: [900, 100] });
  });
});
