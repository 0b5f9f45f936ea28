import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of the console's words. */
export const wordingMutants: readonly Mutant[] = [
  {
    name: 'refund-reason-as-code',
    guard: "merchants read the reason of the platform's refund in words",
    file: 'apps/console/src/orders/story.texts.ts',
    find: 'reworded(refundReasons, reason, language) ?? reason',
    replace: 'reworded(refundReasons, reason, language) ? reason : reason',
    test: { path: 'apps/console/src/orders/story.spec.ts', name: 'has its reason in words' },
  },
];
