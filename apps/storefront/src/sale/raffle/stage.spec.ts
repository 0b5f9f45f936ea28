import { expect, it } from '@jest/globals';
import { hasUpdate, pauseOf } from './stage.js';

it.each([
  ['ENTERED', 'CLOSED', null, false],
  ['ENTERED', 'DRAWN', null, true],
  ['ENTERED', 'OVER', null, true],
  ['WAITING', 'DRAWN', 811, false],
  ['WAITING', 'DRAWN', 812, true],
  ['WAITING', 'OVER', 811, true],
  ['WON', 'DRAWN', 900, false],
] as const)('a page reads its entry only if that has changed: %s, %s, up to %s', (own, state, lastNumber, isRead) => {
  const item = { units: 1, entries: 1, unpaid: 0, paid: 0 };
  const items = [
    { ...item, itemId: 'other', lastNumber: 2_000 },
    { ...item, itemId: 'own', lastNumber },
  ];
  expect(hasUpdate({ state: own, itemId: 'own', number: 812 }, { state, items })).toBe(isRead);
});

it('the pages of a large raffle ask rarely', () => {
  const large = { entries: 100_000, digest: 'd' };
  const pauses = [pauseOf('open', large), pauseOf('closed', { ...large, digest: null }), pauseOf('drawn', large)];
  expect([...pauses, pauseOf('drawn', { ...large, entries: 3 })]).toEqual([60_000, 30_000, 120_000, 5_000]);
});
