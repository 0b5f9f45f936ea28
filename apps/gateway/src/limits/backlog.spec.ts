import { expect, it } from '@jest/globals';
import { Backlog } from './backlog.js';

it('the backlog tells refused buyers when to retry, and is overloaded until they are due', () => {
  const backlog = new Backlog();
  let nowMs = 10_000;
  backlog.now = () => nowMs;
  backlog.waitingHere = () => 5_000;
  // At 500 reservations per second, the buyers who wait need ten seconds.
  const waits = Array.from({ length: 40 }, () => backlog.refused());
  for (const wait of waits) expect(wait >= 10_000 && wait <= 15_000).toBe(true);
  nowMs += 9_000;
  expect(backlog.isOverloaded).toBe(true);
  nowMs += 7_000;
  expect(backlog.isOverloaded).toBe(false);
});

it('a client that retries too early is told the rest of the same wait, and counts as one buyer', () => {
  const backlog = new Backlog();
  let nowMs = 10_000;
  backlog.now = () => nowMs;
  const wait = backlog.refused('Bearer a');
  nowMs += 400;
  expect(Math.abs(backlog.refused('Bearer a') - (wait - 400))).toBeLessThanOrEqual(1);
  for (let retry = 0; retry < 2_000; retry++) backlog.refused('Bearer a');
  expect(backlog.refused('Bearer b')).toBeLessThanOrEqual(1_500);
  nowMs += wait;
  expect(backlog.refused('Bearer a')).toBeGreaterThanOrEqual(1_000);
});
