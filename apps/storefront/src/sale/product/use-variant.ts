import type { ReservationItem, SaleItem } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import { useState } from 'preact/hooks';
import { valuesOf, variantWith, type Values, type Variants } from './products.js';

export interface ShownVariant {
  values: Values;
  /** Undefined if the product does not come in this combination. */
  item: SaleItem | undefined;
  show: (values: Values) => void;
}

/**
 * The variant that a product shows: at first the selected one, or one that is in stock. Only the buyer changes it, so that a press never
 * buys another size than the buyer saw. It survives a reload and a login.
 */
export function useVariant(variants: Variants, chosen: readonly ReservationItem[]): ShownVariant {
  const [firstId] = useState(
    () =>
      (
        variants.find(({ id }) => chosen.some(({ itemId }) => itemId === id)) ??
        variants.find(({ soldOut }) => !soldOut)
      )?.id,
  );
  const [picked, setPicked] = useStoredState<[string, string][]>(`floodgate variant ${variants[0].id}`, []);
  const values = new Map([...valuesOf(variants.find(({ id }) => id === firstId) ?? variants[0]), ...picked]);
  return { values, item: variantWith(variants, values), show: (next) => setPicked([...next]) };
}
