import type { Operation } from '../../../apps/gateway/src/openapi/openapi.document.js';
import type { Api } from '../../support/api.js';

/** A kind of caller, with whom the tests try every operation. */
export interface Caller {
  name: string;
  /** The roles in which the caller may call the operation. None: the answer must be 403. */
  rolesIn(operation: Operation): readonly string[];
  /** A bearer token of this kind for an account, which is its own merchant. The tests ask once for each account. */
  tokenOf(api: Api, accountId: string): string | Promise<string>;
}

const roles = ['buyer', 'merchant', 'approver', 'operator', 'auditor', 'support'];
const pairs = roles.flatMap((role, at) => roles.slice(at + 1).map((other) => [role, other]));

const person = (held: string[]): Caller => ({
  name: held.join('+'),
  rolesIn: (operation) => held.filter((role) => operation.roles.includes(role)),
  tokenOf: (api, accountId) => api.as(accountId, ...held),
});

/** Every single role, every pair of roles, and all roles together. */
export const callers: readonly Caller[] = [...roles.map((role) => [role]), ...pairs, roles].map(person);
