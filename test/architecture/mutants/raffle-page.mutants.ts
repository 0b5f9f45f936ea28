import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** What a buyer's page asks in a raffle. */
export const rafflePageMutants: readonly Mutant[] = [
  {
    name: 'raffle-page-asks-each-second',
    guard: 'the pages of a raffle ask rarely',
    file: 'libs/client/src/session/stock-pace.ts',
    find: 'isRaffle ? raffleLookMs',
    replace: 'false ? raffleLookMs',
    test: { path: 'libs/client/src/session/sale-session.spec.ts', name: 'in a raffle, it asks about once a minute' },
  },
];
