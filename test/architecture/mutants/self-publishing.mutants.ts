import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const spec = 'apps/promotion/src/staff/self-publishing.int-spec.ts';

export const selfPublishingMutants: readonly Mutant[] = [
  {
    name: 'every-merchant-publishes-alone',
    guard: 'only merchants with the permission need no second person',
    file: 'apps/promotion/src/staff/self-publisher.store.ts',
    find: 'publishesAlone: rows.length > 0',
    replace: 'publishesAlone: rows.length >= 0',
    test: { path: spec, name: 'ends with the next request' },
  },
  {
    name: 'key-publishes-alone',
    guard: 'a key always needs a second person',
    file: 'apps/promotion/src/staff/self-publisher.store.ts',
    find: 'actor.key || ',
    replace: '',
    test: { path: spec, name: 'has keys that only prepare' },
  },
  {
    name: 'alone-for-other-merchants',
    guard: "the permission covers only the merchant's own sales",
    file: 'apps/promotion/src/sale/second-person.ts',
    find: "may(actor, 'sell', sale) && ",
    replace: '',
    test: { path: spec, name: 'decides nothing about another' },
  },
  {
    name: 'price-alone-unlogged',
    guard: 'the audit log shows a price that no second person has seen',
    file: 'apps/promotion/src/sale/change/update.controller.ts',
    find: 'if (update.value.isAlone)',
    replace: 'if (false)',
    test: { path: spec, name: 'the audit log names each use' },
  },
  {
    name: 'any-merchant-draws',
    guard: 'a merchant draws only with the permission',
    file: 'apps/gateway/src/raffle/raffle.controller.ts',
    find: 'isAllowed.value ? null',
    replace: 'isAllowed.ok ? null',
    test: { path: 'apps/gateway/src/raffle/raffle.spec.ts', name: 'is drawn by a merchant only' },
  },
  {
    name: 'merchant-draws-any-raffle',
    guard: 'a merchant draws only their own raffle',
    file: 'apps/gateway/src/raffle/raffle.controller.ts',
    find: 'if (!sale.ok) return sale;',
    replace: 'void sale;',
    test: { path: 'apps/gateway/src/raffle/raffle.spec.ts', name: 'is drawn by a merchant only' },
  },
];
