import { beforeEach, describe, expect, it } from '@jest/globals';
import { refuse } from '@floodgate/contracts';
import type { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { AttemptCounts } from './attempt-counts.js';
import type { AttemptTallies } from './attempt-tallies.js';

let counts: AttemptCounts;
let nowMs: number;

beforeEach(() => {
  const catalogue = { get: (saleId: string) => (saleId.startsWith('S') ? {} : undefined) };
  counts = new AttemptCounts(
    catalogue as unknown as SaleCatalogue,
    { count: () => undefined } as unknown as AttemptTallies,
  );
  nowMs = 1_000_000;
  counts.now = () => nowMs;
});

const soldOut = refuse('SOLD_OUT', 'sale-sold-out');
const tooFast = refuse('RATE_LIMITED', 'account-rate-limited', { scope: 'account' });

describe('the attempts of a sale at a gateway', () => {
  it('are those of the last second, and the refusals those of the last ten', () => {
    for (let period = 0; period < 80; period++) {
      for (let nth = 0; nth < 5; nth++) counts.count('S1', nth < 2 ? soldOut : nth === 2 ? tooFast : null);
      nowMs += 250;
    }
    expect(counts.of('S1')).toEqual({
      saleId: 'S1',
      attempts: 20,
      refused: { SOLD_OUT: 80, 'RATE_LIMITED account': 40 },
    });
    nowMs += 1_000;
    expect(counts.of('S1')).toMatchObject({ attempts: 0, refused: { SOLD_OUT: 72 } });
  });

  it('are not counted for a sale that does not exist, because anybody could fill the memory', () => {
    counts.count('invented', soldOut);
    expect(counts.nextReport()).toBeNull();
  });

  it('are reported when there are new ones, again while refusals are recent, and then no more', () => {
    const report = () => counts.nextReport()?.sales.map(({ refused }) => refused);
    expect(report()).toBeUndefined();
    counts.count('S1', soldOut);
    expect([report(), report()]).toEqual([[{ SOLD_OUT: 1 }], undefined]);
    nowMs += 2_000;
    expect(report()).toEqual([{ SOLD_OUT: 1 }]);
    nowMs += 10_000;
    expect(report()).toEqual([{}]);
    nowMs += 60_000;
    expect(report()).toBeUndefined();
  });

  it('are replaced by the sums of all gateways for a page, as long as seckill answers', () => {
    counts.count('S1', null);
    counts.watch('S1');
    expect(counts.nextReport()).toMatchObject({ watched: ['S1'] });
    counts.hear([{ saleId: 'S1', attempts: 3_000, refused: { SOLD_OUT: 9 } }]);
    expect(counts.of('S1')).toMatchObject({ attempts: 3_000 });
    nowMs += 2_000;
    expect(counts.of('S1')).toMatchObject({ attempts: 0, refused: {} });
    expect(counts.nextReport()).toMatchObject({ watched: [] });
  });
});
