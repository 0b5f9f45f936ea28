import { describe, expect, it, jest } from '@jest/globals';
import { nextStockLookMs, type StockPace } from '../session/stock-pace.js';
import { key, lineAt } from '../testing/line-sample.js';
import type { SaleLine } from '../types.js';
import { nextLineLookMs } from './pace.js';
import { placeOf } from './place.js';

const second = 1_000;
const minute = 60_000;
const crowded = { lookAgainMs: 10 * minute };
const opensAtMs = Date.parse(lineAt().opensAt);

/** The shortest and the longest pause of many pages. */
function rangeOf(pauseMs: () => number | null): { least: number; most: number } {
  const random = jest.spyOn(Math, 'random');
  const all = [0.001, 0.5, 0.999].map((drawn) => {
    random.mockReturnValue(drawn);
    return pauseMs()!;
  });
  random.mockRestore();
  return { least: Math.min(...all), most: Math.max(...all) };
}

function lineRange(changes: Partial<SaleLine>, number: number | null, nowMs = opensAtMs) {
  const line = lineAt(changes);
  return rangeOf(() => nextLineLookMs(placeOf(line, number), line, nowMs));
}

describe('the next poll of the line', () => {
  it.each([
    [105, second],
    [500, 20 * second],
    [5_000, minute],
  ])('of number %d comes after half of the wait, within a second to a minute', (number, mostMs) => {
    for (const pace of [{}, { lookAgainMs: 1_200 }]) {
      const { least, most } = lineRange(pace, number);
      expect([least >= mostMs * 0.8, most <= mostMs]).toEqual([true, true]);
    }
  });

  it("follows the gateway's pace, unless the turn is nearer", () => {
    expect(lineRange(crowded, 500).most).toBeLessThanOrEqual(20 * second);
    for (const [changes, number] of [
      [{}, 500_000],
      [{ state: 'paused' }, 500_000],
      [{}, 100],
      [{}, 49],
    ] as const)
      expect(lineRange({ ...crowded, ...changes }, number).least).toBeGreaterThanOrEqual(10 * minute);
  });

  it('comes before the counter can reach the buyer at its full speed, also on a hidden page', () => {
    for (const number of [5_000, 50_000, 500_000]) {
      const line = { lookAgainMs: Infinity, perSecond: 5, plannedPerSecond: 1_000 };
      expect(lineRange(line, number).most).toBeLessThan(number - lineAt().counter);
    }
  });

  it('comes soon for the buyers whom returned units can reach', () => {
    const soldOut = { ...crowded, state: 'sold-out', unitsLeft: 0, unitsUnpaid: 40 } as const;
    expect(lineRange(soldOut, 130).most).toBeLessThanOrEqual(15 * second);
    expect(lineRange(soldOut, 500_000).least).toBeGreaterThan(minute);
  });

  it('is spread over the time between the draw and the opening', () => {
    const joining = { ...crowded, state: 'joining', draw: null } as const;
    const { least, most } = lineRange(joining, null, opensAtMs - 70 * second);
    expect([least > 10 * second, most - least > 40 * second, most < 70 * second]).toEqual([true, true, true]);
    const beacon = { chain: key, round: 7, at: new Date(opensAtMs - 30 * second).toISOString() };
    expect(lineRange({ ...joining, beacon }, null, opensAtMs - 70 * second).least).toBeGreaterThan(40 * second);
  });

  it.each<[string, Partial<SaleLine>]>([
    ['the opening', { state: 'drawn', perSecond: null, plannedPerSecond: 1_000, validFrom: 1 }],
    ['a wave', { state: 'sold-out', unitsLeft: 0, unitsUnpaid: 0, nextUnitsAt: lineAt().opensAt }],
  ])('after %s comes in the sequence of the numbers', (_, changes) => {
    const after = (number: number) => lineRange({ ...crowded, ...changes }, number, opensAtMs - 10 * second);
    expect([after(101).least >= 10 * second, after(101).most < 11 * second]).toEqual([true, true]);
    expect([after(20_100).least >= 26 * second, after(20_100).most < 31 * second]).toEqual([true, true]);
  });

  it('never comes when the line is over', () => {
    const over = lineAt({ state: 'over' });
    expect(nextLineLookMs(placeOf(over, 300), over, 0)).toBeNull();
  });
});

it.each<Omit<StockPace, 'lookAgainMs'>>([
  { phase: 'upcoming', place: null },
  { phase: 'open', place: null },
  { phase: 'open', place: null, isRaffle: true },
  { phase: 'open', place: placeOf(lineAt(), 100) },
  { phase: 'sold-out', place: null },
  { phase: 'paused', place: null },
])("the next poll of the stock follows the gateway's pace in the phase $phase", (page) => {
  const { least, most } = rangeOf(() => nextStockLookMs({ ...page, ...crowded }));
  expect([least >= 10 * minute, most - least > 3 * minute, most <= 15 * minute]).toEqual([true, true, true]);
});

it.each<Omit<StockPace, 'lookAgainMs'>>([
  { phase: 'upcoming', place: null },
  { phase: 'open', place: null, isAtLimit: true },
])(
  'a buyer who can get no unit polls the stock seldom, but in time for a moved opening, in the phase $phase',
  (page) => {
    const { least, most } = rangeOf(() => nextStockLookMs({ ...page, lookAgainMs: 1_200 }));
    expect(least).toBeGreaterThan(15 * second);
    expect(most).toBeLessThan(28 * second);
  },
);
