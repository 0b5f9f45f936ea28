import { expect, it } from '@jest/globals';
import type { QueueSnapshot } from '@floodgate/contracts';
import { PollPace } from './poll-pace.js';
import { QueueSnapshots } from './queue-snapshots.js';

/** Simulates pages that open within ten seconds, and poll again after the pause that they were told. */
function play(pages: number, seconds: number, { pace = new PollPace(new QueueSnapshots()) } = {}) {
  const startMs = pace.now();
  let nowMs = startMs;
  pace.now = () => nowMs;
  const pagesByTick = new Map(Array.from({ length: 100 }, (_, tick) => [tick, pages / 100]));
  const pollsBySecond = Array<number>(seconds).fill(0);
  for (let tick = 0; tick < seconds * 10; tick++) {
    nowMs = startMs + tick * 100;
    const { pauseMs } = pace;
    for (let page = 0; page < (pagesByTick.get(tick) ?? 0); page++) {
      pace.polled();
      const spread = ((page * 0.618 + tick * 0.377) % 1) / 2;
      const next = tick + Math.round((pauseMs * (1 + spread)) / 100);
      pagesByTick.set(next, (pagesByTick.get(next) ?? 0) + 1);
      pollsBySecond[Math.floor(tick / 10)]!++;
    }
  }
  const afterArrival = pollsBySecond.slice(10);
  return { pauseMs: pace.pauseMs, perSecond: afterArrival.reduce((sum, polls) => sum + polls) / afterArrival.length };
}

it('pages of a small sale poll so often that they show a change within two seconds', () => {
  expect(play(1_000, 30).pauseMs * 1.5).toBeLessThan(2_000);
});

it.each([10_000, 30_000])('%i pages poll at most 1,000 times a second, but not far less', (pages) => {
  const { perSecond } = play(pages, 600);
  expect(perSecond).toBeLessThan(1_000);
  expect(perSecond).toBeGreaterThan(300);
});

it.each([
  ['at the opening', 0, 9_600],
  ['half an hour later', 1_800_000, 1_200],
])('behind a cache, the length of the line sets the pause %s', (_when, atMs, pauseMs) => {
  const lines = new QueueSnapshots();
  lines.apply([
    { saleId: 'S', joined: 8_000, last: 9_000, opensAtMs: 0, closesAtMs: 3_600_000, atMs } as QueueSnapshot,
  ]);
  expect(play(0, 11, { pace: new PollPace(lines) }).pauseMs).toBe(pauseMs);
});

it('the pause is at most 30 s, however many polls come', () => {
  expect(play(200_000, 60).pauseMs).toBe(30_000);
});

it('pages poll often again when most of the crowd has left', () => {
  const pace = new PollPace(new QueueSnapshots());
  expect(play(10_000, 60, { pace }).pauseMs).toBeGreaterThan(10_000);
  expect(play(100, 60, { pace }).pauseMs).toBe(1_200);
});
