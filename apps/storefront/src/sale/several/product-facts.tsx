import type { Variants } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { productLimitOf } from '../limits.js';
import type { ProductProps } from '../product/use-product.js';

export const isGone = (variants: Variants): boolean =>
  variants.every(({ soldOut, nextUnitsAt }) => soldOut && !nextUnitsAt);

/** A product's purchase limit, if it is stricter than the one in the terms of the sale. */
export function OwnLimit({ variants, view, sale, rows }: ProductProps): JSX.Element | null {
  const { t } = useWords();
  const limit = productLimitOf(variants[0]);
  const isStricter = !rows && view.phase !== 'ended' && limit < (sale.limits.perAccount ?? Infinity);
  return isStricter ? <small>{t.perAccount(limit)}</small> : null;
}
