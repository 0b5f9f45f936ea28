import { expect, it } from '@jest/globals';
import type { Attempt, Purchase } from '../buyers/history.js';
import { hoardingOf, evaluateHoarding } from './hoarding-report.js';

type Seen = [buyer: string, end: 'PAID' | 'RELEASED' | 'ORDERED' | 'refused'];
const hoarder = 'never-pays-1';
const rounds = (count: number): Seen[] => Array.from({ length: count }, () => [hoarder, 'RELEASED']);
const refused: Seen = [hoarder, 'refused'];
const paid: Seen = ['ann', 'PAID'];

/** The findings about a sale of one unit, with a limit of three. */
function findingsOf(seen: readonly Seen[]): string[] {
  const attempts = new Map<string, Attempt>();
  const purchases = new Map<string, Purchase>();
  for (const [at, [buyer, state]] of seen.entries()) {
    const attempt = { key: `k${at}`, buyer, items: [{ itemId: 'S-1', quantity: 1 }] };
    const response = state === 'refused' ? { word: 'LIMIT_REACHED', unpaid: true } : { word: 'ACCEPTED' };
    attempts.set(attempt.key, { ...attempt, exchanges: [{ sentAtMs: 0, answeredAtMs: 0, ...response }] });
    if (state === 'refused') continue;
    const shown = [{ version: 2, state, reason: null, terminal: true }];
    purchases.set(attempt.key, { ...attempt, rid: attempt.key, shown, payment: 'none', cancelled: false, missing: 0 });
  }
  const report = { sale: 'S', verdict: 'clean', units: { quota: 1, sold: 1, available: 0 } } as const;
  const { broken, doubts } = evaluateHoarding(hoardingOf(report, { attempts, purchases }, 3));
  return [...broken, ...doubts];
}

it.each<[Seen[], string[]]>([
  [[...rounds(3), refused, paid], []],
  [[...rounds(4), refused, paid], ['hoarding: sale S, a hoarder made 4 reservations, the limit is 3']],
  [[[hoarder, 'ORDERED'], refused, paid], ['hoarding: sale S, hoarders still hold 1 units']],
  [rounds(3), ['hoarding: sale S, no hoarder was stopped, and buyers got 0 of 1 units']],
  [[...rounds(3), refused], ['unknown: sale S, buyers got 0 of 1 units']],
  [[...rounds(1), paid], ['unknown: sale S, no hoarder has reached the limit']],
])('a sale with hoarders is clean only if the limit stops them, and buyers get all units: %#', (seen, findings) => {
  expect(findingsOf(seen)).toEqual(findings);
});
