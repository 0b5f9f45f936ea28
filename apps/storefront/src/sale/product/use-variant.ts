import { optionsOf, variantsWith, type ReservationItem, type SaleItem, type Variants } from '@floodgate/client';
import { useStoredState } from '@floodgate/pages';
import { useRef, useState } from 'preact/hooks';
import { swatchOptionOf, valuesOf, type Values } from './products.js';

/** The value of an option whose pick the buyer has taken back. */
export const noValue = '';

export interface ShownVariant {
  values: Values;
  /** The first option for which the buyer has picked no value yet. */
  missing: string | undefined;
  /** The variants with these values: at most one if no option is missing, and none if the product does not come in this combination. */
  matches: SaleItem[];
  show: (values: Values) => void;
}

/**
 * The variant that a product shows. Only the buyer picks a size, so that a press never buys one by chance. The pick survives a reload and
 * a login.
 */
export function useVariant(variants: Variants, chosen: readonly ReservationItem[]): ShownVariant {
  const [first] = useState(() => firstValues(variants));
  // The choice of an account, or its entry in a raffle, is known later than the sale. It stays shown after the buyer has taken it back.
  const selected = useRef<SaleItem>(undefined);
  selected.current = variants.find(({ id }) => chosen.some(({ itemId }) => itemId === id)) ?? selected.current;
  const [picked, setPicked] = useStoredState<[string, string][]>(`floodgate variant ${variants[0].id}`, []);
  const values = new Map([...(selected.current ? valuesOf(selected.current) : first), ...picked]);
  for (const [name, value] of picked) if (value === noValue) values.delete(name);
  return {
    values,
    missing: [...optionsOf(variants).keys()].find((name) => !values.has(name)),
    matches: variantsWith(variants, values),
    show: (next) => setPicked([...new Map([...picked, ...next])]),
  };
}

/** Only the values that a buyer cannot get wrong: the colour that the photos show, and those of options with one value. */
function firstValues(variants: Variants): Values {
  const options = optionsOf(variants);
  const swatchOption = swatchOptionOf(variants);
  const inStock = valuesOf(variants.find(({ soldOut }) => !soldOut) ?? variants[0]);
  return new Map([...inStock].filter(([name]) => name === swatchOption || options.get(name)?.size === 1));
}
