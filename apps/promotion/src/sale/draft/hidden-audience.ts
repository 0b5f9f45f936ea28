import { hasRight, isPersonalAddress, type Actor } from '@floodgate/contracts';
import { z } from 'zod';
import type { Sale } from '../sale.js';

const patchSchema = z.looseObject({
  audience: z.strictObject({ accounts: z.array(z.string()), omitted: z.int().min(0).optional() }),
});

/**
 * A key that may not see recipients reads an audience without its mail addresses. So its patch can add addresses, but removes none. A
 * malformed patch does not change here, and is refused later.
 */
export function keepHiddenAudience(patch: unknown, sale: Sale, actor: Actor): unknown {
  if (!sale.audience || hasRight(actor, 'see-recipients')) return patch;
  const { data } = patchSchema.safeParse(patch);
  if (!data) return patch;
  const { accounts, omitted = 0 } = data.audience;
  const given = new Set(accounts);
  const kept = sale.audience.accounts.filter(
    (account) => omitted > 0 || given.has(account) || isPersonalAddress(account),
  );
  return { ...data, audience: { accounts: [...new Set([...kept, ...accounts])] } };
}
