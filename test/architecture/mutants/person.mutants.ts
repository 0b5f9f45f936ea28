import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of the pseudonyms in the audit log, and of the code that keeps a warm-up out of the metrics. */
export const personMutants: readonly Mutant[] = [
  {
    name: 'audit-log-names-accounts',
    guard: 'the audit log stores pseudonyms instead of accounts',
    file: 'apps/promotion/src/audit-log/audit-log.store.ts',
    find: 'return renamed(entry, await this.pseudonyms.of(tx, accounts));',
    replace: 'return renamed(entry, new Map(accounts.map((account) => [account, account])));',
    test: {
      path: 'apps/promotion/src/block-list/block-list.int-spec.ts',
      name: 'names accounts only by pseudonyms',
    },
  },
  {
    name: 'warm-up-counts',
    guard: 'a warm-up leaves no trace in the metrics',
    file: 'libs/platform/src/warm-up/warm-up.ts',
    find: '    restore();\n',
    replace: '',
    test: { path: 'libs/platform/src/warm-up/warm-up.spec.ts', name: 'leaves the metrics as they were' },
  },
  {
    name: 'warm-up-stays',
    guard: "after a warm-up, the gateway's server serves real buyers as before",
    file: 'apps/gateway/src/warm-up/warm-up-gateway.ts',
    find: '    restore();\n',
    replace: '',
    test: {
      path: 'apps/gateway/src/warm-up/warm-up-gateway.int-spec.ts',
      name: 'the warm-up makes reservations without the other services, and leaves no trace',
    },
  },
];
