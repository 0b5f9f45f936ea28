import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const setupTest = 'test/deploy/one-server.int-spec.ts';

/** Mutants of the installation on one server. */
export const oneServerMutants: readonly Mutant[] = [
  {
    name: 'order-accepts-test-payments',
    guard: 'with TEST_PAYMENTS=false, the order service refuses providers at which no money moves',
    file: 'libs/payment-providers/src/providers.config.ts',
    find: 'config.TEST_PAYMENTS === false',
    replace: 'false',
    test: { path: 'apps/order/src/config.spec.ts', name: 'refuses payments without money' },
  },
  {
    name: 'lost-payment-counts-as-equal',
    guard: 'after a restore, a comparison reports the payments that only the list of the provider has',
    file: 'apps/order/src/payment/settlement/settlement.comparison.ts',
    find: 'found ?? (ours ? null : pair.theirs)',
    replace: 'found',
    test: {
      path: 'apps/order/src/payment/settlement/settlement.comparison.spec.ts',
      name: 'that our database has lost',
    },
  },
  {
    name: 'setup-accepts-test-payments',
    guard: 'the setup allows test payments only if they were asked for',
    file: 'deploy/server/setup/main.ts',
    find: "testPayments && answers['TEST_PAYMENTS'] !== 'true'",
    replace: 'false',
    test: { path: setupTest, name: 'refuses test payments that were not asked for' },
  },
  {
    name: 'setup-replaces-secrets',
    guard: 'a second setup keeps the keys of stored data',
    file: 'deploy/server/setup/installation.ts',
    find: 'random.some(([name]) => !this.has(name))',
    replace: 'true',
    test: { path: setupTest, name: 'keeps the secrets' },
  },
  {
    name: 'setup-replaces-lost-secrets',
    guard: 'the setup makes no new keys for data that was stored with lost ones',
    file: 'deploy/server/setup/installation.ts',
    find: 'missing.length > 0 && hasData',
    replace: 'false',
    test: { path: setupTest, name: 'never replaces a lost key' },
  },
];
