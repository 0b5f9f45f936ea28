import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const source = 'apps/notification/src';
const history = `${source}/tell-buyer/mail-history.store.ts`;
const samples = `${source}/staff-mails/sample-mail.controller.ts`;
const limits = `${source}/staff-mails/test-mail.store.ts`;
const test = (name: string) => ({ path: `${source}/staff-mails/staff-mails.int-spec.ts`, name });

/** Mutants of the code with which staff see, repeat, preview and test mails. */
export const staffMailMutants: readonly Mutant[] = [
  {
    name: 'mails-of-another-merchant',
    guard: "a merchant sees and repeats only the mails about their own sales' orders",
    file: `${source}/staff-mails/buyer-mail.controller.ts`,
    find: '{ rids: [rid], actor }',
    replace: '{ rids: [rid], actor: null }',
    test: test('are hidden from another merchant'),
  },
  {
    name: 'mail-sent-again-without-end',
    guard: 'a mail is sent again at most five times',
    file: history,
    find: ', resends = resends + 1',
    replace: '',
    test: test('at most five times'),
  },
  {
    name: 'paid-order-is-asked-to-pay',
    guard: 'a mail that asks for a payment is not repeated after the order has changed',
    file: history,
    find: "'other.version > mail.version'",
    replace: "'false'",
    test: test('do not ask again for a payment'),
  },
  {
    name: 'mail-list-shows-internals',
    guard: 'staff do not get the words of an internal error',
    file: `${source}/staff-mails/buyer-mails.ts`,
    find: " && problem !== 'error'",
    replace: '',
    test: test('not the words of an internal error'),
  },
  {
    name: 'preview-of-another-merchant',
    guard: 'a preview has only a sale that the caller may see',
    file: samples,
    find: '{ actor, saleId, nowMs',
    replace: "{ actor: { ...actor, roles: ['auditor'] }, saleId, nowMs",
    test: test('a sale which the caller may see'),
  },
  {
    name: 'test-mail-looks-real',
    guard: 'a test mail says that it is a test',
    file: samples,
    find: 'this.write(wanted, true)',
    replace: 'this.write(wanted, false)',
    test: test('says that it is a test'),
  },
  {
    name: 'test-mail-tells-server-words',
    guard: "merchants get only the codes of the mail server's reply",
    file: samples,
    find: "hasRight(actor, 'operate')",
    replace: "hasRight(actor, 'see')",
    test: test('tells only an operator'),
  },
  {
    name: 'test-mails-to-anybody',
    guard: "a merchant's whole team sends tests to five addresses a day",
    file: limits,
    find: 'const sender = merchantOf(actor);',
    replace: 'const sender = actor.accountId;',
    test: test('goes to five addresses a day'),
  },
  {
    name: 'test-mails-race',
    guard: 'tests at the same time cannot pass the limits together',
    file: limits,
    find: 'pg_advisory_xact_lock(',
    replace: 'pg_advisory_xact_lock_shared(',
    test: test('goes to five addresses a day'),
  },
  {
    name: 'test-mails-without-end',
    guard: 'a merchant makes at most 50 tests a day',
    file: limits,
    find: 'mails >= testLimits.mails',
    replace: 'mails > testLimits.mails',
    test: test('is attempted 50 times a day'),
  },
  {
    name: 'mail-frame-runs-scripts',
    guard: "the frame of a mail's preview runs no script",
    file: 'apps/gateway/src/pages/page-files.ts',
    find: `"default-src 'none'",\n    "style-src 'unsafe-inline'",`,
    replace: `"style-src 'unsafe-inline'",`,
    test: { path: 'apps/gateway/src/pages/page-files.spec.ts', name: 'include an empty frame for mails' },
  },
];
