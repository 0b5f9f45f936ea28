import { keyRights } from '@floodgate/contracts';
import type { Operation } from '../../../apps/gateway/src/openapi/openapi-document.js';
import { expectStatus, type Api } from '../../support/api.js';

/** A kind of caller, with whom the tests try every operation. */
export interface Caller {
  name: string;
  /** The roles in which the caller may call the operation. None: the response must be 403. */
  rolesIn(operation: Operation): readonly string[];
  /** It gets no names and addresses, not even those of its own merchant's orders. */
  lacksRecipients?: boolean;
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

const key = (held: readonly string[]): Caller => ({
  name: `key with ${held.join('+')}`,
  rolesIn: (operation) => (held.some((right) => operation.rights.includes(right)) ? ['merchant'] : []),
  lacksRecipients: !held.includes('read-orders') && !held.includes('ship'),
  tokenOf: async (api, accountId) => {
    const request = { token: api.as(accountId, 'merchant'), body: { name: held.join(), rights: held } };
    return expectStatus(201, await api.call('POST', '/v1/admin/keys', request)).secret;
  },
});

/** Every single role, every pair of roles, and all roles together. Then every single right of a key, and all together. */
export const callers: readonly Caller[] = [
  ...[...roles.map((role) => [role]), ...pairs, roles].map(person),
  ...[...keyRights.map((right) => [right]), keyRights].map(key),
];
