import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const logins = 'test/integration/ended-logins.int-spec.ts';
const eachWay = { path: logins, name: 'in each way' };
const verifier = 'apps/gateway/src/identity/jwt.ts';
const list = 'apps/gateway/src/identity/logout/ended-logins.ts';
const filter = 'apps/gateway/src/openapi/hide-personal-data.ts';
const filterTest = 'apps/gateway/src/openapi/hide-personal-data.spec.ts';

/** Mutants of ending logins, and of hiding the mail addresses of buyers. */
export const logoutMutants: readonly Mutant[] = [
  {
    name: 'cached-token-outlives-logout',
    guard: 'a token in the cache is refused when its login ends',
    file: verifier,
    find: 'return this.identityAt(known, nowMs);\n    if (token.length',
    replace: 'return actorAt(known, nowMs);\n    if (token.length',
    test: eachWay,
  },
  {
    name: 'restart-forgets-logouts',
    guard: "a gateway accepts no buyer's token before it has the ended logins",
    file: verifier,
    find: "if (!this.endedLogins.isLoaded) return 'unavailable';",
    replace: '',
    test: eachWay,
  },
  {
    name: 'support-logs-out-staff',
    guard: 'only logins of buyers can be ended by the support',
    file: verifier,
    find: ' || !known.isBuyer',
    replace: '',
    test: { path: logins, name: 'but not those of staff' },
  },
  {
    name: 'block-ends-shop-tokens',
    guard: 'a blocked buyer keeps the token of a shop, and so the paid codes',
    file: list,
    find: "...(isMailLogin ? ['mail'] : [])",
    replace: "'mail'",
    test: eachWay,
  },
  {
    name: 'block-keeps-logins',
    guard: 'a block ends the logins by mail',
    file: 'apps/promotion/src/block-list/block-list.store.ts',
    find: 'await this.endedLogins.endByMail(tx, accountId);',
    replace: '',
    test: eachWay,
  },
  {
    name: 'erasure-keeps-logins',
    guard: 'an erasure ends the logins by mail',
    file: 'apps/promotion/src/audit-log/account-data.controller.ts',
    find: 'this.endedLogins.endByMail(tx, accountId)',
    replace: "tx.query('SELECT')",
    test: eachWay,
  },
  {
    name: 'stream-outlives-logout',
    guard: 'an event stream ends with its login',
    file: 'apps/gateway/src/status/reservation-streams.ts',
    find: 'if (personHashes.has(stream.personHash)) stream.end();',
    replace: '',
    test: { path: 'apps/gateway/src/status/reservation-streams.spec.ts', name: 'ends with the login of its buyer' },
  },
  {
    name: 'till-reads-mail-addresses',
    guard: 'a response has no mail address for keys and roles that may not see recipients',
    file: filter,
    find: 'if (isPersonalAddress(text)) return hiddenText;',
    replace: '',
    test: { path: filterTest, name: 'get a mail address from no operation' },
  },
  {
    name: 'till-reads-withdrawal-reasons',
    guard: "keys and roles that may not see recipients get no buyer's reason",
    file: filter,
    find: "if (field === 'buyerWithdrawals') return { reason: null };",
    replace: '',
    test: { path: filterTest, name: 'reason for a withdrawal' },
  },
  {
    name: 'key-removes-hidden-audience',
    guard: 'a key removes no address from an audience that it cannot see',
    file: 'apps/promotion/src/sale/draft/hidden-audience.ts',
    find: ' || isPersonalAddress(account)',
    replace: '',
    test: {
      path: 'apps/promotion/src/sale/draft/edit-draft.int-spec.ts',
      name: 'keeps the mail addresses in its audience',
    },
  },
  {
    name: 'logs-have-mail-addresses',
    guard: 'no log line has a mail address',
    file: 'libs/platform/src/telemetry/logger.ts',
    find: 'hooks: { streamWrite: hideAddressesIn },',
    replace: '',
    test: { path: 'libs/platform/src/telemetry/logger.spec.ts', name: 'a line has no mail address' },
  },
];
