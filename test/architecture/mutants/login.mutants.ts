import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const store = 'apps/notification/src/login/login-code.store.ts';
const rules = 'apps/notification/src/login/code-rules.ts';
const turns = 'apps/notification/src/channels/mail-turns.ts';
const gateway = 'apps/gateway/src/entry/mail-login';
const ofCodes = (name: string) => ({ path: 'apps/notification/src/login/login-code.int-spec.ts', name });
const ofGateway = (name: string) => ({ path: `${gateway}/mail-login.spec.ts`, name });
const ofTurns = (name: string) => ({ path: 'apps/notification/src/channels/mail-turns.spec.ts', name });

/** Mutants of the login by a code in a mail. */
export const loginMutants: readonly Mutant[] = [
  {
    name: 'login-code-works-twice',
    guard: 'a login code works once',
    file: store,
    find: 'AND NOT is_used AND tries',
    replace: 'AND tries',
    test: ofCodes('works once, also if it is sent many times at once'),
  },
  {
    name: 'login-code-endless-tries',
    guard: 'a login code has five tries',
    file: store,
    find: 'tries < $4',
    replace: '0 < $4',
    test: ofCodes('has five tries, also if they come at once'),
  },
  {
    name: 'login-code-never-expires',
    guard: 'a login code expires',
    file: store,
    find: "$5 * interval '1 millisecond'",
    replace: "$5 * interval '1 second'",
    test: ofCodes('expires after ten minutes'),
  },
  {
    name: 'login-code-of-any-address',
    guard: 'a login code is for one address',
    file: store,
    find: 'mail = $1 AND login_hash',
    replace: "$1 <> '' AND login_hash",
    test: ofCodes('does not log in to another address'),
  },
  {
    name: 'login-tries-of-strangers',
    guard: "a stranger's tries do not count for the buyer's code",
    file: store,
    find: 'login_hash = $2',
    replace: '$2::bytea IS NOT NULL',
    test: ofCodes('is neither replaced nor used up by a stranger'),
  },
  {
    name: 'login-codes-stay-short',
    guard: 'an address with many codes gets longer ones',
    file: rules,
    find: 'inDay < calmMax ? digits.calm : digits.frequent',
    replace: 'digits.calm',
    test: ofCodes('need a puzzle after three unused codes in a day, and then get longer codes'),
  },
  {
    name: 'login-stranger-takes-all-codes',
    guard: 'one client cannot use up the codes of an address',
    file: rules,
    find: 'own.at(-ofClientMax) ?? ',
    replace: '',
    test: ofCodes('are limited for one client, so that the buyer still gets a code'),
  },
  {
    name: 'login-address-unlimited',
    guard: 'an address gets a limited number of codes',
    file: rules,
    find: ' ?? young.at(-ofAddressMax)',
    replace: '',
    test: ofCodes('are limited for all clients together, for ten minutes'),
  },
  {
    name: 'login-client-without-puzzle',
    guard: 'a client that asks for many codes must solve puzzles',
    file: `${gateway}/login-limits.ts`,
    find: 'nowMs) > 0) return true;',
    replace: 'nowMs) < 0) return true;',
    test: ofGateway('demands a puzzle from a client that asks often, then refuses it, and serves other clients'),
  },
  {
    name: 'login-client-unlimited',
    guard: 'the requests and tries of a client are limited',
    file: `${gateway}/login-limits.ts`,
    find: 'waitMs === 0 ?',
    replace: 'waitMs >= 0 ?',
    test: ofGateway('limits the tries of a client'),
  },
  {
    name: 'login-solution-unchecked',
    guard: 'the solution for a login code is checked',
    file: `${gateway}/mail-login.controller.ts`,
    find: 'await this.puzzles.refusal(solution, mail)',
    replace: 'null',
    test: ofGateway('accepts a solution once, and only for its address'),
  },
  {
    name: 'login-token-unsigned',
    guard: 'the token of a login by mail must be signed',
    file: 'apps/gateway/src/identity/mail-login.tokens.ts',
    find: '!this.keys.hasSigned(keyId, `${header}.${payload}`, signature)',
    replace: 'false',
    test: ofGateway('cannot be changed, and its secret makes no token of staff'),
  },
  {
    name: 'login-mail-waits',
    guard: 'a login code is sent while all other connections are in use',
    file: turns,
    find: 'this.sending <= this.connections',
    replace: 'this.sending < this.connections',
    test: ofTurns('sends the most urgent mail first, and a login code even while all connections are in use'),
  },
  {
    name: 'bulk-mails-take-all-connections',
    guard: 'bulk mails leave connections free for other mails',
    file: turns,
    find: 'this.sendingBulk < this.bulkMax',
    replace: 'true',
    test: ofTurns('keeps half of the connections free of bulk mails'),
  },
];
