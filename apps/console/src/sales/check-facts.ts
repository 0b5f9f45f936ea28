/** A product that a check names. `short`: it has fewer codes, or less stock, than units. */
export interface NamedProduct {
  sku: string;
  row: number;
  short?: { has: number; needs: number };
}

/** The products in the English sentence of a check, such as `GIFT-10 (row 2: 5 for 20 units)`. Each appears once. */
export function productsIn(detail: string): NamedProduct[] {
  const found = [...detail.matchAll(/(?:: |\), )((?:(?!: |\), ).)+?) \(row (\d+)(?:: (\d+) (?:for|of) (\d+))?/g)];
  const products = found.map(([, sku, row, has, needs]) => ({
    sku: sku!,
    row: Number(row),
    ...(has ? { short: { has: Number(has), needs: Number(needs) } } : {}),
  }));
  return [...new Map(products.map((product) => [product.row, product])).values()];
}

/** Whether a check has failed only because the service that knows the facts is down. */
export const isUnchecked = (detail: string): boolean => /^The \w+ service does not answer/.test(detail);
