import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const tokens = 'apps/gateway/src/identity/jwt.spec.ts';

/** Mutants of the code that stores account ids, and that reads the merchant and the mail address from tokens. */
export const accountMutants: readonly Mutant[] = [
  {
    name: 'account-as-stock-move',
    guard: 'in Redis no account of a buyer looks like a separator, an operator or a lane',
    file: 'libs/contracts/src/ids.ts',
    find: '/^@|[|%]/.test(accountId) ? accountId.replace(/^@|[|%]/g',
    replace: '/[|%]/.test(accountId) ? accountId.replace(/[|%]/g',
    test: { path: 'libs/contracts/src/ids.spec.ts', name: 'is never that of an operator or a lane' },
  },
  {
    name: 'unreadable-merchant',
    guard: 'a token whose merchant cannot be read makes nobody a merchant of their own',
    file: 'apps/gateway/src/identity/jwt-claims.ts',
    find: 'if (merchantId === null)',
    replace: 'if (false)',
    test: { path: tokens, name: 'names the merchant for whom its account acts' },
  },
  {
    name: 'mail-to-unverified-address',
    guard: 'no mail goes to an address that the identity provider has not verified',
    file: 'apps/gateway/src/identity/jwt-claims.ts',
    find: "|| String(claims['email_verified']) === 'false'",
    replace: '',
    test: { path: tokens, name: 'has the mail address of its account' },
  },
  {
    name: 'spellings-pass-limits',
    guard: 'a buyer with two spellings of a mail address has one limit',
    file: 'apps/seckill/src/stock/reserve.lua',
    find: 'personKey(personRule, accountId)',
    replace: 'accountId',
    test: {
      path: 'apps/seckill/src/stock/reserve.limits.int-spec.ts',
      name: 'for all spellings of a mail address together',
    },
  },
  {
    name: 'unknown-filter-matches-all',
    guard: 'a list for staff refuses a filter that it does not know',
    file: 'apps/gateway/src/openapi/request-validator.ts',
    find: 'refusesUnknown ?',
    replace: 'false ?',
    test: { path: 'apps/gateway/src/server/server.spec.ts', name: 'refuses a filter that it does not know' },
  },
];
