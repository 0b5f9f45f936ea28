/** How many products these items are. The variants of a product count as one. */
export const productCountOf = (items: readonly { product?: string | null | undefined }[]): number =>
  new Set(items.map((item) => item.product ?? item)).size;
