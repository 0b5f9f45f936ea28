import { describe, expect, it } from '@jest/globals';
import { actor as actorSchema, type Actor } from './fields.js';
import { actorFor, may, maySeeSale } from './rights.js';

const own = { merchantId: 'ann' };
const other = { merchantId: 'ben' };
const ann = (...roles: string[]): Actor => ({ accountId: 'ann', roles });
/** Ann as a service receives her for an operation that these roles permit. */
const received = (caller: Actor, permitting: string[]): Actor => actorSchema.parse(actorFor(caller, permitting));

describe('the rights of a person with several roles', () => {
  it('come only from the roles that permit the operation', () => {
    const person = ann('merchant', 'approver');
    expect(maySeeSale(received(person, ['merchant', 'operator']), other)).toBe(false);
    expect(maySeeSale(received(person, ['merchant', 'approver']), other)).toBe(true);
    expect(actorFor(person, ['operator'])).toBeNull();
  });

  it('are also right in a service of an earlier release, which reads only the roles', () => {
    expect(actorFor(ann('merchant', 'approver'), ['merchant', 'operator'])).toEqual(ann('merchant'));
  });

  it('have the narrowest scope if a gateway of an earlier release sends all roles', () => {
    const person = ann('merchant', 'approver');
    expect([maySeeSale(person, own), maySeeSale(person, other)]).toEqual([true, false]);
    // Only one of the roles has this right, so its scope is certain.
    expect(may(person, 'approve', other)).toBe(true);
  });
});
