import { z } from 'zod';
import type { Sale } from '../sale.js';
import { moveWaves } from '../waves.js';
import { inputOf } from './sale-input.js';

const objectSchema = z.record(z.string(), z.unknown());

/**
 * Fills in what a patch leaves out of `limits`, `shipping` and each of its items, so that only an explicit null removes a value. Malformed
 * parts stay as they are, and are refused later.
 */
export function completePatch(given: unknown, sale: Sale): unknown {
  const { data: patch } = objectSchema.safeParse(given);
  if (!patch) return given;
  const stored = inputOf(sale);
  const movedByMs = Date.parse(String(patch['opensAt'])) - sale.opensAtMs || 0;
  const storedItems = new Map<unknown, object>(moveWaves(stored.items, movedByMs).map((item) => [item.skuId, item]));
  const completeItem = (item: unknown): unknown => {
    const { data: fields } = objectSchema.safeParse(item);
    // New waves decide the quota, unless the patch names that too.
    return fields ? over({ ...storedItems.get(fields['skuId']), ...(fields['waves'] ? noQuota : {}) }, fields) : item;
  };
  return {
    ...patch,
    ...('limits' in patch && { limits: over(stored.limits, patch['limits']) }),
    ...('shipping' in patch && { shipping: over(stored.shipping, patch['shipping']) }),
    ...(Array.isArray(patch['items']) && { items: patch['items'].map(completeItem) }),
  };
}

const noQuota = { quota: undefined };

function over(stored: object | null | undefined, given: unknown): unknown {
  const { data: fields } = objectSchema.safeParse(given);
  return fields ? { ...stored, ...fields } : given;
}
