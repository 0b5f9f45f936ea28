import { productLimitOf } from '../../spreadsheet/products/check.js';
import type { Sale } from './form-field.js';
import type { TermTexts } from './terms-texts.js';

type Texts = Pick<TermTexts['facts'], 'noLimit' | 'inTotal' | 'perProduct' | 'perVariant' | 'byProduct'>;
type Limited = Parameters<typeof productLimitOf>[0];

/** How much one buyer can get: the limits of the sale, of its products and of their variants. */
export function limitText({ limits, items }: Pick<Sale, 'limits'> & { items: readonly Limited[] }, t: Texts): string {
  const describe = (all: (number | null)[], textOf: (limit: number) => string): string | null => {
    const [limit, ...others] = new Set(all);
    if (others.length > 0) return t.byProduct;
    return limit ? textOf(limit) : null;
  };
  const ofVariants = items.filter(({ product }) => product).map(({ perAccount }) => perAccount ?? null);
  const parts = new Set([
    limits.perAccount && t.inTotal(limits.perAccount),
    describe(items.map(productLimitOf), t.perProduct),
    describe(ofVariants, t.perVariant),
  ]);
  return [...parts].filter(Boolean).join(' · ') || t.noLimit;
}
