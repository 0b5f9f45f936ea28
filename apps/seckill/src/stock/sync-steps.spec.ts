import { expect, it } from '@jest/globals';
import type { SyncRow } from '@floodgate/contracts';
import { syncRowsMax, syncSteps } from './sync-steps.js';

const rows = (count: number, holds: boolean) => Array.from({ length: count }, () => ({ holds }) as SyncRow);

it.each([
  [0, 0, ['allotment']],
  [0, syncRowsMax + 1, ['allotment releases', 'releases']],
  [2 * syncRowsMax, 0, ['holds', 'allotment holds']],
  [syncRowsMax + 1, syncRowsMax, ['holds', 'allotment holds releases', 'releases']],
])(
  'an allotment follows %i rows that hold units, and comes before %i that release some',
  (holding, releasing, calls) => {
    const steps = syncSteps(
      [...rows(releasing, false), ...rows(holding, true)],
      [{ itemId: 'a', version: 2, allotment: 9 }],
    );
    const words = steps.map(({ changes, some }) => [
      ...changes.map(() => 'allotment'),
      ...new Set(some.map(({ holds }) => (holds ? 'holds' : 'releases'))),
    ]);
    expect(words.map((step) => step.join(' '))).toEqual(calls);
  },
);
