import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const key = 'libs/contracts/src/person.ts';
const agrees = { path: 'test/integration/person-key.int-spec.ts', name: 'every rule agrees' };
const keepsRule = { path: agrees.path, name: 'a sale of an earlier release ignores only letter case' };
const orders = 'apps/order/src/records/person/spellings.int-spec.ts';

/** Mutants of the key of a person: who counts as one, and who must not. */
export const personKeyMutants: readonly Mutant[] = [
  {
    name: 'dots-fold-everywhere',
    guard: "only Gmail's dots are ignored",
    file: key,
    find: 'return { name, domain, ignoresDots: false }',
    replace: "return { name: name.replaceAll('.', ''), domain, ignoresDots: true }",
    test: agrees,
  },
  {
    name: 'spellings-get-other-lanes',
    guard: 'all spellings of a person have one lane',
    file: 'libs/contracts/src/ids.ts',
    find: 'hash32(personKeyInSale(sale, accountId))',
    replace: 'hash32(accountId)',
    test: agrees,
  },
  {
    name: 'running-sale-changes-its-rule',
    guard: 'a sale of an earlier release keeps its keys in the services',
    file: key,
    find: "personRule === 'mailbox' ? personKey(accountId) : letterCaseKey(accountId)",
    replace: 'personKey(accountId)',
    test: keepsRule,
  },
  {
    name: 'running-lane-changes-its-rule',
    guard: 'a sale of an earlier release keeps its keys in Redis',
    file: 'apps/seckill/src/stock/person-key.lua',
    find: "rule == 'mailbox' and mailboxKey(holder) or string.lower(holder)",
    replace: 'mailboxKey(holder)',
    test: keepsRule,
  },
  {
    name: 'search-finds-other-domains',
    guard: 'the same name at another domain is another person',
    file: 'apps/order/src/purchase/order/orders-of-person.sql.ts',
    find: "WHERE ${isPerson('o.account_id')}",
    replace: 'WHERE true',
    test: { path: orders, name: 'are all in the export' },
  },
  {
    name: 'wish-shows-order-of-other-spelling',
    guard: 'only its own account sees the order of a wish',
    file: 'apps/order/src/purchase/wish/wish.store.ts',
    find: ' AND account_id = $2 AND rid IS NOT NULL',
    replace: ' AND rid IS NOT NULL',
    test: { path: orders, name: 'are each seen only by their own account' },
  },
  {
    name: 'erasure-merges-two-limits',
    guard: 'spellings that a sale has counted apart get pseudonyms of their own',
    file: 'apps/order/src/records/person/person.store.ts',
    find: 'further.get(key) ?? pseudonym',
    replace: 'pseudonym',
    test: { path: orders, name: 'an erasure covers all spellings' },
  },
  {
    name: 'erasure-takes-entry-of-stranger',
    guard: 'an erasure leaves the entry of a stranger whose id had the same key in an earlier release',
    file: 'apps/order/src/purchase/raffle/entries.sql.ts',
    find: "WHERE ${isPerson('e.account_id')}",
    replace: '',
    test: { path: 'apps/order/src/purchase/raffle/raffle.int-spec.ts', name: 'of a raffle of an earlier release' },
  },
  {
    name: 'update-changes-rule-of-approved-sale',
    guard: 'the update gives the new rule only to drafts',
    file: 'apps/promotion/src/migrations/1777000077101-person-rule.migration.ts',
    find: "state IN ('DRAFT', 'SUBMITTED', 'REJECTED') AND ",
    replace: '',
    test: {
      path: 'apps/promotion/src/audience/audience.int-spec.ts',
      name: 'changes at the update only for drafts without an audience',
    },
  },
  {
    name: 'reminder-per-spelling',
    guard: 'all spellings of a mailbox share one reminder',
    file: 'apps/notification/src/remind/reminder.store.ts',
    find: '[saleId, accountId, personKey(accountId), randomBytes',
    replace: '[saleId, accountId, accountId, randomBytes',
    test: agrees,
  },
  {
    name: 'spelling-approves-own-sale',
    guard: "another spelling of the author's address is no second person",
    file: 'apps/promotion/src/sale/second-person.ts',
    find: 'personKey(author) === personKey(accountId)',
    replace: 'author === accountId',
    test: { path: 'apps/promotion/src/sale/sale.transitions.spec.ts', name: 'approve is refused for another spelling' },
  },
];
