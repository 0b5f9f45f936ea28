import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const form = 'apps/console/src/sales/terms/sale-form.spec.ts';

/** Mutants of raffles in the console. */
export const raffleConsoleMutants: readonly Mutant[] = [
  {
    name: 'raffle-form-keeps-the-waitlist',
    guard: 'the form of a raffle sends no hidden setting of a race',
    file: 'apps/console/src/sales/terms/sale-form.ts',
    find: 'typed : only?.otherwise',
    replace: 'typed : only && typed',
    test: { path: form, name: 'sends nothing that a raffle refuses' },
  },
  {
    name: 'chosen-time-is-replaced',
    guard: 'a suggested time never replaces one that the merchant has chosen',
    file: 'apps/console/src/sales/terms/usual-times.ts',
    find: "before[name] !== '' && before[name] !== old",
    replace: 'false',
    test: { path: form, name: 'keeps the times that somebody has chosen' },
  },
  {
    name: 'drawn-raffles-hide-a-waiting-draw',
    guard: 'To do finds a draw that waits, however many drawn raffles are running',
    file: 'apps/console/src/start/tasks.ts',
    find: ' && !drawn.has(sale.id)',
    replace: '',
    test: { path: 'apps/console/src/start/tasks.spec.ts', name: 'a draw that waits for the beacon' },
  },
];
