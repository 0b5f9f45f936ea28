import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const pages = 'apps/console/src';

/** Mutants of the console's audiences, waves and connections. */
export const weekMutants: readonly Mutant[] = [
  {
    name: 'audience-counted-for-strangers',
    guard: 'a merchant cannot count the audience of another',
    file: 'apps/promotion/src/audience/audience.controller.ts',
    find: '!sale || !maySee(sale, actor)',
    replace: '!sale',
    test: { path: 'apps/promotion/src/audience/audience.int-spec.ts', name: 'is counted with all who came later' },
  },
  {
    name: 'domain-stored-as-account',
    guard: 'the console does not store a mail domain as an account',
    file: `${pages}/audience/members.ts`,
    find: '|| isDomain(account) ',
    replace: '',
    test: { path: `${pages}/audience/members.spec.ts`, name: 'a domain or a name is not stored' },
  },
  {
    name: 'waves-of-other-products-replaced',
    guard: 'the waves of one product do not change the others',
    file: `${pages}/waves/wave-plan.ts`,
    find: 'if (skuId !== null && item.skuId !== skuId) return item;',
    replace: '',
    test: { path: `${pages}/waves/wave-plan.spec.ts`, name: 'a plan for one product leaves the others' },
  },
  {
    name: 'new-connection-replaces-old',
    guard: 'a new webhook or partner does not replace one with its name',
    file: `${pages}/connections/connection.ts`,
    find: "taken.includes(name) ? 'taken' : null",
    replace: 'null',
    test: { path: `${pages}/connections/connection.spec.ts`, name: 'a new connection cannot replace' },
  },
];
