import { operationRoles } from '@floodgate/contracts/api';

/** An operation that needs a role. */
export type GuardedOperation = keyof typeof operationRoles;

const orList = new Intl.ListFormat('en-GB', { type: 'disjunction' });

/** The roles that may call an operation, from `x-roles` of the OpenAPI document: `operator or auditor`. */
export function rolesOf(operation: GuardedOperation): string {
  const roles: readonly string[] = operationRoles[operation];
  // Beside staff, who reach every shop, a merchant and a buyer reach only their own.
  const limits: Record<string, string> = roles.length > 1 ? { merchant: ' (own shop)', buyer: ' (own orders)' } : {};
  return orList.format(roles.map((role) => role + (limits[role] ?? '')));
}

/** The roles of a command, as the end of a sentence. Null if it needs no token. */
export function roleText({ operation, roleNote }: { operation?: GuardedOperation; roleNote?: string }): string | null {
  if (!operation) return null;
  return roleNote ? `${rolesOf(operation)}. ${roleNote}` : `${rolesOf(operation)}.`;
}
