import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of the erasure of a person, and of the code that keeps a warm-up out of the metrics. */
export const personMutants: readonly Mutant[] = [
  {
    name: 'audit-log-names-accounts',
    guard: 'the audit log stores pseudonyms instead of accounts',
    file: 'apps/promotion/src/audit-log/audit-log.store.ts',
    find: 'renamed(entry, await this.pseudonyms.of(tx, accounts));',
    replace: 'renamed(entry, new Map(accounts.map((account) => [account, account])));',
    test: {
      path: 'apps/promotion/src/block-list/block-list.int-spec.ts',
      name: 'names accounts only by pseudonyms',
    },
  },
  {
    name: 'audit-log-has-texts',
    guard: 'the audit log stores hashes instead of free texts',
    file: 'apps/promotion/src/audit-log/audit-texts.ts',
    find: 'return withTokens;',
    replace: 'return entry;',
    test: { path: 'apps/promotion/src/block-list/block-list.int-spec.ts', name: 'names accounts only by pseudonyms' },
  },
  {
    name: 'audit-text-unchecked',
    guard: 'a changed text of the audit log is revealed',
    file: 'apps/promotion/src/audit-log/audit-texts.ts',
    find: 'return isChanged ? { ...shown, intact: false } : shown;',
    replace: 'return shown;',
    test: { path: 'apps/promotion/src/block-list/block-list.int-spec.ts', name: 'reveals a text that was changed' },
  },
  {
    name: 'column-undeclared',
    guard: 'every column is declared as personal or not',
    file: 'apps/fulfilment/src/person/personal-columns.ts',
    find: "  shipment_doubt: { plain: 'rid' },\n",
    replace: '',
    test: {
      path: 'test/integration/retention/personal-columns.int-spec.ts',
      name: 'name every column that can hold a text',
    },
  },
  {
    name: 'erasure-of-any-word',
    guard: 'only a mail address is searched in the texts about other things',
    file: 'libs/platform/src/personal-data/declaration.ts',
    find: '(:mention IS NOT NULL AND ${text} ~* :mention)',
    replace: '(${text} ~* coalesce(:mention, :person))',
    test: {
      path: 'test/integration/retention/personal-columns.int-spec.ts',
      name: 'is erased only if it has the whole mail address',
    },
  },
  {
    name: 'erased-reference-returns',
    guard: "a late message does not bring an erased order's reference back",
    file: 'apps/fulfilment/src/person/personal-columns.ts',
    find: ", is_erased: 'true'",
    replace: '',
    test: { path: 'apps/fulfilment/src/person/person.int-spec.ts', name: 'a late message brings no reference back' },
  },
  {
    name: 'erased-buyer-is-told',
    guard: 'an event that was on its way makes no message to an erased buyer',
    file: 'apps/notification/src/tell-buyer/buyer-data.controller.ts',
    find: '    await this.messages.noteErased(rids);\n',
    replace: '',
    test: {
      path: 'apps/notification/src/tell-buyer/tell-buyer.consumer.int-spec.ts',
      name: 'an erased buyer gets no message',
    },
  },
  {
    name: 'erasure-of-one-spelling',
    guard: 'an erasure finds the orders of all spellings',
    file: 'apps/order/src/purchase/order/orders-of-person.sql.ts',
    find: 'upper(letter)',
    replace: 'letter',
    test: { path: 'test/integration/person-key.int-spec.ts', name: 'every rule agrees' },
  },
  {
    name: 'erased-order-takes-texts',
    guard: 'the audit log stores no new text about the order of an erased person',
    file: 'apps/promotion/src/audit-log/audit-texts.ts',
    find: 'NOT EXISTS (SELECT FROM erased_subject WHERE subject = $2) AND ',
    replace: '',
    test: { path: 'test/e2e/person.e2e-spec.ts', name: 'a person who has used every feature' },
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
