import { createContext } from 'preact';

/** Which product of a sale with several is open, and how the buyer gets to another. */
export interface ShownProduct {
  /** The ID of any of its items. Null for the overview. */
  productId: string | null;
  /** The sale's link in the storefront. Null in a shop's own page, whose URL isn't ours to change. */
  saleUrl: string | null;
  /** Opens a product, or the overview, without a link. */
  open: (productId: string | null) => void;
}

export const ShownProductContext = createContext<ShownProduct | null>(null);
