import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const file = 'tools/commands/src/commands/retry.ts';
const test = {
  path: 'tools/commands/src/commands/retry.int-spec.ts',
  name: 'counts each failed comparison, and each time-out of a file that is not on the list',
};

/** Mutants of the test command itself. */
export const checkMutants: readonly Mutant[] = [
  {
    name: 'any-file-runs-again',
    guard: 'a test about units or money never runs again',
    file,
    find: 'retryable.includes(path.relative(root, file.name)) &&',
    replace: '',
    test,
  },
  {
    name: 'failed-comparison-runs-again',
    guard: 'a file with a failed comparison never runs again, even if another of its tests has timed out',
    file,
    find: 'failures.every(',
    replace: 'failures.some(',
    test,
  },
];
