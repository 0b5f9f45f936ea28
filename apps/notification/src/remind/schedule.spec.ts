import { expect, it } from '@jest/globals';
import { dueReminders, leadMs } from './schedule.js';

/** @param seconds until the reminders should have left */
const list = (saleId: string, waiting: number, seconds: number) => ({
  saleId,
  waiting,
  opensInMs: leadMs + seconds * 1_000,
  needsCorrection: false,
});
const due = (...lists: ReturnType<typeof list>[]) => [...dueReminders(lists, 10)];

it('a list begins as late as the pace allows, and keeps that pace', () => {
  expect(due(list('a', 100_000, 10_000))).toEqual([]);
  expect(due(list('a', 100_000, 9_995))).toEqual([['a', 50]]);
  expect(due(list('a', 99_950, 9_995))).toEqual([]);
  expect(due(list('a', 1, 1))).toEqual([]);
  expect(due(list('a', 7, -60))).toEqual([['a', 7]]);
});

it('sales share the pace, and the earliest opening goes first', () => {
  expect(due(list('later', 1_000, 110), list('sooner', 300, 100))).toEqual([['sooner', 200]]);
  expect(due(list('later', 1_000, 90), list('sooner', 300, 80))).toEqual([
    ['sooner', 300],
    ['later', 100],
  ]);
  expect(due(list('tomorrow', 1_000, 80_000), list('now', 3, 0))).toEqual([['now', 3]]);
});
