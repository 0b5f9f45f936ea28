import type { SaleOverview } from '@floodgate/contracts/overview';
import { describe, expect, it } from '@jest/globals';
import { pointsOf, scaleFor } from './curve.js';
import { byUrgency, joined, soldOutIn, type LiveEvent, type LiveItem, type LiveSale } from './live-sale.js';
import { sourceOfStatus } from './live-status.js';
import { sentences } from './sentence-texts.js';

const startMs = Date.parse('2026-11-27T10:00:00.000Z');
const item = (id: string, left: number, quota = 100) => ({ id, title: id, left, unpaid: 0, quota });
const second = (orders: number) => ({ reservations: 0, orders, payments: 0, releases: 0, attempts: 0 });
const event = (atMs: number, changes: Partial<LiveEvent>): LiveEvent =>
  ({
    saleId: 'S',
    at: new Date(startMs + atMs).toISOString(),
    items: [],
    perSecond: second(1),
    ...changes,
  }) as LiveEvent;
const play = (...events: LiveEvent[]): LiveSale => events.reduce<LiveSale | null>(joined, null)!;

describe('a live sale', () => {
  it('says that no buyer comes only when the sale has been open for ten seconds', () => {
    const opensAt = new Date(startMs).toISOString();
    const said = (atMs: number) => sentences.en['selling quiet'](play(event(atMs, { opensAt })))[0];
    expect([said(9_999), said(10_000)]).toEqual(['Just opened', 'Open, but no buyers right now']);
  });

  it('never says that no buyer comes while people are waiting', () => {
    const sale = play(event(60_000, { line: { waiting: 33 } as LiveEvent['line'] }));
    expect(sentences.en['selling quiet'](sale)[0]).toBe('33 people are waiting');
  });

  it.each([
    ['race', 'selling', 'quiet', 'awaiting-payment', 'overview'],
    ['race', 'over', 'ended', 'waitlist', 'overview'],
    ['race', 'still', 'line', 'draw-late', 'overview'],
    ['race', 'still', 'redis', 'serving', 'condition'],
    ['race', 'selling', 'late-orders', 'serving', 'condition'],
    ['race', 'waiting', 'paused', 'serving', 'condition'],
    ['race', 'selling', 'quiet', null, 'condition'],
    ['lottery', 'still', 'redis', 'joining', 'overview'],
    ['lottery', 'selling', 'quiet', null, null],
  ])('describes a %s that is %s (%s) and %s by the %s', (mode, is, why, status, source) => {
    const overview = status ? ({ status, total: { entered: 44 } } as SaleOverview) : null;
    expect(sourceOfStatus({ mode, condition: { is, why } } as LiveSale, overview)).toBe(source);
  });

  it('keeps the items that an event leaves out', () => {
    const before = play(event(0, { course: [], items: [item('a', 5), item('b', 7)] }));
    const after = joined(before, event(500, { items: [item('b', 6)] }));
    expect(after.items.map(({ id, left }) => [id, left])).toEqual([
      ['a', 5],
      ['b', 6],
    ]);
    expect(after.items[0]).toBe(before.items[0]);
  });

  it('draws one point for each second, although events come twice as often', () => {
    const first = event(0, { course: [second(5), second(6)], perSecond: second(7) });
    const later = [500, 1_000, 1_500, 2_000].map((atMs) => event(atMs, { perSecond: second(atMs) }));
    expect(play(first, ...later).course.map(({ orders }) => orders)).toEqual([5, 6, 500, 1_500, 2_000]);
  });

  it('begins with everything again after a lost connection', () => {
    const before = play(event(0, { course: [second(1)], items: [item('a', 5)] }));
    const after = joined(
      before,
      event(60_000, { course: [second(2), second(3)], items: [item('a', 1), item('b', 1)] }),
    );
    expect([after.items.length, after.course.length]).toEqual([2, 3]);
  });
});

describe('the time until an item is sold out', () => {
  const seen = (...points: [atMs: number, left: number][]): Pick<LiveItem, 'left' | 'seen'> => ({
    left: points.at(-1)![1],
    seen: points.map(([atMs, left]) => ({ atMs, left })),
  });
  it.each([
    ['follows the speed of the last ten seconds', seen([0, 900], [10_000, 400], [20_000, 150]), 20_000, 6],
    ['is known after a moment', seen([18_000, 100], [20_000, 60]), 20_000, 3],
    ['is not guessed from one unit', seen([10_000, 100], [20_000, 99]), 20_000, null],
    ['is not guessed from half a second', seen([19_500, 100], [20_000, 60]), 20_000, null],
    ['is none for an item that no longer sells', seen([0, 100], [5_000, 60]), 20_000, null],
    ['is none while units are added', seen([10_000, 5], [20_000, 80]), 20_000, null],
    ['is none if nothing is left', seen([10_000, 50], [20_000, 0]), 20_000, null],
  ])('%s', (_, its, nowMs, seconds) => {
    expect(soldOutIn(its, nowMs)).toBe(seconds);
  });

  it('decides which items stand first', () => {
    const items = [item('empty', 0), item('calm', 90), item('low', 5), item('fast', 50)].map((one) => ({
      ...one,
      seen: one.id === 'fast' ? [{ atMs: 0, left: 90 }] : [],
    }));
    expect(byUrgency(items, 10_000)).toEqual(['fast', 'low', 'calm', 'empty']);
  });
});

it('the scale of the curves ends at a round number', () => {
  expect([0, 1, 3, 99, 101, 340, 5_000].map(scaleFor)).toEqual([1, 1, 5, 100, 200, 500, 5_000]);
});

it('the latest second is at the right edge', () => {
  expect(pointsOf([0, 50, 100], 3, 100)).toBe('0.0,160.0 300.0,80.0 600.0,0.0');
  expect(pointsOf([100], 3, 100)).toBe('600.0,0.0');
});
