import { unitsOfWaves, type DeclaredSale, type Schema } from '@floodgate/contracts';
import { wellFormedPart } from '../../sale/draft/sale-input.js';
import type { Sale } from '../../sale/sale.js';

type Terms = DeclaredSale['terms'];
type Quotas = Schema<'AppliedSale'>['quotas'];

/**
 * The terms with the quotas that the sale can really have, and the items for which those differ from the file. Malformed items stay as
 * they are, and are refused later.
 * @param left the stock by SKU, from which this takes the sale's quotas
 */
export function settleQuotas(
  terms: Terms,
  stored: Sale | undefined,
  left: Map<string, number>,
): { terms: Terms; quotas: Quotas } {
  const { items } = wellFormedPart({ items: terms['items'] });
  if (!items) return { terms, quotas: [] };
  const storedQuotas = new Map(stored?.items.map(({ skuId, quota }) => [skuId, quota]));
  const quotas: Quotas = [];
  const settled = items.map((item) => {
    const { skuId } = item;
    const { quota: stated, waves, ...others } = item;
    const current = storedQuotas.get(skuId);
    const requested = stated ?? (waves ? unitsOfWaves(waves) : current);
    if (requested === undefined) return item;
    // From the arming on, restocks and leftovers change the quota, and an old file must not undo them.
    if (stored?.isCopied && current !== undefined) {
      if (current !== requested) quotas.push({ skuId, requested, quota: current, limitedBy: 'arming' });
      return others;
    }
    const available = left.get(skuId);
    if (available === undefined) return item;
    const quota = Math.min(requested, Math.max(0, available));
    left.set(skuId, available - quota);
    if (quota < requested) quotas.push({ skuId, requested, quota, limitedBy: 'stock' });
    return { ...item, quota };
  });
  return { terms: { ...terms, items: settled }, quotas };
}
