import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** The verifier calls a raffle proven only if it has checked all of it. */
export const raffleVerifierMutants: readonly Mutant[] = [
  {
    name: 'kept-units-proven',
    guard: 'a raffle that gives out fewer than its units is not proven',
    file: 'tools/verify.mjs',
    find: 'if (isProvable) checkUnits(drawn, ledger, evaluation);',
    replace: '',
    test: { path: 'test/integration/raffle-proof.int-spec.ts', name: 'proves nothing if' },
  },
  {
    name: 'sequence-not-verified',
    guard: 'nobody gets units while a lower number waits',
    file: 'tools/verify.mjs',
    find: 'if (passed) report',
    replace: 'if (false) report',
    test: { path: 'apps/order/src/records/proof/sequence.int-spec.ts', name: 'a number is skipped' },
  },
  {
    name: 'winner-not-verified',
    guard: 'the order of a raffle is of the account that has won',
    file: 'tools/verify.mjs',
    find: 'orders.get(orderId).account !== account',
    replace: 'false',
    test: { path: 'apps/order/src/records/proof/sequence.int-spec.ts', name: 'another buyer than its entry' },
  },
  {
    name: 'order-needs-no-entry',
    guard: 'only entries get units of a raffle',
    file: 'tools/verify.mjs',
    find: 'if (!won.has(id))',
    replace: 'if (false)',
    test: { path: 'apps/order/src/records/proof/sequence.int-spec.ts', name: 'an order has no entry' },
  },
];
