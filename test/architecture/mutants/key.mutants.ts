import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const verifier = 'apps/gateway/src/identity/stored-secrets.ts';
const store = 'apps/promotion/src/api-keys/api-key.store.ts';
const rights = 'libs/contracts/src/requests/rights.ts';
const verifierTest = 'apps/gateway/src/identity/api-keys/api-key.verifier.spec.ts';
const storeTest = 'apps/promotion/src/api-keys/api-key.int-spec.ts';
const e2eTest = 'test/e2e/api-keys.e2e-spec.ts';

/** Mutants of the keys for machines. */
export const keyMutants: readonly Mutant[] = [
  {
    name: 'key-trusted-for-ever',
    guard: 'every gateway refuses a revoked key within two seconds',
    file: verifier,
    find: 'known && nowMs < known.untilMs',
    replace: 'known',
    test: { path: verifierTest, name: 'refuses a revoked key without any message' },
  },
  {
    name: 'key-trusted-from-answer',
    guard: 'a slow answer does not prolong the life of a revoked key',
    file: verifier,
    find: 'untilMs: askedMs +',
    replace: 'untilMs: performance.now() +',
    test: { path: verifierTest, name: 'does not use a slow answer' },
  },
  {
    name: 'key-wrong-in-outage',
    guard: 'a key that cannot be checked gets 503, not 401',
    file: verifier,
    find: '.catch(() => this.inOutage(hash))',
    replace: '.catch(() => null)',
    test: { path: verifierTest, name: 'while promotion does not answer' },
  },
  {
    name: 'key-flood-unpaced',
    guard: 'a flood of wrong keys causes a bounded number of statements',
    file: verifier,
    find: 'paceMs: () => paceMs',
    replace: 'paceMs: () => 0',
    test: { path: verifierTest, name: 'a flood of wrong keys' },
  },
  {
    name: 'key-valid-after-revocation',
    guard: 'a revoked or expired key is not valid',
    file: store,
    find: "hash = ANY($1::text[]) AND ${stateSql} = 'active'",
    replace: 'hash = ANY($1::text[])',
    test: { path: storeTest, name: 'is valid until it is revoked or expires' },
  },
  {
    name: 'key-revoked-by-stranger',
    guard: "a merchant cannot revoke another merchant's key",
    file: store,
    find: 'where: { id, merchantId }, lock',
    replace: 'where: { id }, lock',
    test: { path: storeTest, name: 'only its merchant and operators revoke' },
  },
  {
    name: 'key-with-every-right',
    guard: 'a key can call only the operations that name one of its rights',
    file: rights,
    find: 'key.rights.filter((right) => permitting.includes(right))',
    replace: 'key.rights',
    test: {
      path: 'apps/gateway/src/identity/api-keys/api-key.controller.spec.ts',
      name: 'with the names of the missing rights',
    },
  },
  {
    name: 'key-hides-its-maker',
    guard: 'nobody approves their own sale by submitting it with a key',
    file: 'libs/contracts/src/requests/fields.ts',
    find: 'key?.createdBy ?? accountId',
    replace: 'accountId',
    test: { path: storeTest, name: 'the person who made a key cannot approve' },
  },
  {
    name: 'key-of-till-reads-addresses',
    guard: "a till's key gets no names and addresses",
    file: rights,
    find: "key && right === 'see-recipients'",
    replace: 'key && false',
    test: { path: e2eTest, name: 'machines plan a sale' },
  },
  {
    name: 'key-in-audit-log',
    guard: 'a key in the URL of a refused request does not reach the audit log',
    file: 'apps/gateway/src/entry/refusal-report.ts',
    find: 'withoutSecrets(path)',
    replace: 'path',
    test: { path: e2eTest, name: 'no log and no table contains a key' },
  },
];
