import { randomBytes } from 'node:crypto';

/** Replaces an erased account in its orders. */
export const newPseudonym = (): string => `person-${randomBytes(16).toString('hex')}`;

export const isErased = (accountId: string): boolean => /^person-[0-9a-f]{32}$/.test(accountId);

/**
 * New pseudonyms for all keys of a person's orders but the first, by key. A sale of an earlier release has counted `ann@` and `ann+2@` as
 * two people. Under one pseudonym, their orders would break its limits, and its export would not verify.
 */
export function furtherPseudonyms(orders: readonly { key: string }[]): ReadonlyMap<string, string> {
  const keys = [...new Set(orders.map(({ key }) => key))];
  return new Map(keys.slice(1).map((key) => [key, newPseudonym()]));
}
