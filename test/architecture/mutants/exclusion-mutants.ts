import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const purchase = 'apps/order/src/purchase';
const path = 'apps/order/src/exclusion/exclusions.int-spec.ts';

/** An exclusion holds in its own sale only, and can't steer a draw unnoticed. */
export const exclusionMutants: readonly Mutant[] = [
  {
    name: 'public-suffix-excluded',
    guard: 'strangers who share a suffix such as uk.com are never excluded together',
    file: 'apps/order/src/exclusion/domains.ts',
    find: 'allowPrivateDomains: true',
    replace: 'allowPrivateDomains: false',
    test: { path: 'apps/order/src/exclusion/target.spec.ts', name: 'refuses the shared domain' },
  },
  {
    name: 'pasted-name-erases-its-address',
    guard: 'an ID that looks like an address line never erases or exports the owner of that address',
    file: 'apps/gateway/src/openapi/pasted-accounts.ts',
    find: "mode === 'refuse' && !isAsWritten",
    replace: 'false',
    test: { path: 'apps/gateway/src/openapi/pasted-accounts.spec.ts', name: 'never guesses' },
  },
  {
    name: 'merchant-excludes-in-any-sale',
    guard: 'a merchant previews and excludes only in their own sales',
    file: 'apps/order/src/exclusion/exclusions.ts',
    find: 'rights.some((right) => may(actor, right, sale))',
    replace: 'rights.length > 0',
    test: { path, name: 'no merchant sees' },
  },
  {
    name: 'merchant-lists-all-exclusions',
    guard: 'a merchant lists only their own exclusions',
    file: 'apps/order/src/exclusion/exclusion.controller.ts',
    find: 'seesAllSales(actor) ? null : merchantOf(actor)',
    replace: 'null',
    test: { path, name: 'no merchant sees' },
  },
  {
    name: 'exclusion-reached-through-own-sale',
    guard: 'an exclusion is found only in its own sale',
    file: 'apps/order/src/exclusion/exclusion.store.ts',
    find: 'sale_id = $1 AND exclusion_id::text',
    replace: '$1::text IS NOT NULL AND exclusion_id::text',
    test: { path, name: 'no merchant sees' },
  },
  {
    name: 'exclusion-covers-other-sales',
    guard: 'an excluded account can still buy in other sales',
    file: `${purchase}/gate/excluded-sql.ts`,
    find: ' AND listed.sale_id = ${saleId}',
    replace: '',
    test: { path, name: 'no merchant sees' },
  },
  {
    name: 'exclusion-steers-the-draw',
    guard: 'excluding and undoing need approval after the draw',
    file: 'apps/order/src/exclusion/exclusions.ts',
    find: "isAlone ? 'alone' : 'proposed'",
    replace: "'alone'",
    test: { path, name: 'each wait for an approver' },
  },
  {
    name: 'author-approves-exclusion',
    guard: 'the approver of an exclusion is a second person',
    file: 'apps/order/src/exclusion/exclusions.ts',
    find: '!isAlone && isAuthor(',
    replace: 'false && isAuthor(',
    test: { path, name: 'their own key' },
  },
  {
    name: 'queue-serves-excluded-buyer',
    guard: 'exclusions are checked again at the allocation',
    file: 'apps/order/src/queue/dispatch/allocation-checks.ts',
    find: 'await this.loadExcluded(entries);',
    replace: '',
    test: { path, name: 'a stale gateway admits' },
  },
  {
    name: 'undo-passes-over-a-rank',
    guard: 'nothing is allocated while some marks are outdated',
    file: 'apps/order/src/queue/dispatch/queue-round.ts',
    find: ' && !queue.isReadmitting',
    replace: '',
    test: { path, name: 'all pages of a long queue' },
  },
  {
    name: 'groups-of-another-merchant',
    guard: 'a merchant sees only their own groups of entrants',
    file: 'apps/order/src/exclusion/groups/entrant-groups.ts',
    find: " || !may(actor, 'see', sale)",
    replace: '',
    test: { path: 'apps/order/src/exclusion/groups/entrant-groups.int-spec.ts', name: 'shows no merchant' },
  },
  {
    name: 'entrants-of-another-merchant',
    guard: 'a merchant lists only their own entrants',
    file: 'apps/order/src/exclusion/groups/entrant-groups.ts',
    find: " || !may(actor, 'sell', sale)",
    replace: '',
    test: { path: 'apps/order/src/exclusion/groups/entrant-groups.int-spec.ts', name: 'shows no merchant' },
  },
];
