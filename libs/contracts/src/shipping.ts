// Pages import this part alone, because it needs no schemas.

interface Amount {
  amount: number;
  currency: string;
}

/** What a sale charges for the delivery of an order, and where it delivers. */
export interface Shipping {
  fee: Amount;
  /** Orders whose items cost at least this much ship for free. Null: all pay the fee. */
  freeFrom: Amount | null;
  /** Codes of ISO 3166-1. Null: all countries. */
  countries: string[] | null;
  /** The percentage of tax that the fee includes. */
  taxRate?: number | undefined;
}

/** Units of one item in a basket or an order. `price` is that of one unit, in minor units. */
export interface PricedUnits {
  kind: string;
  price: number;
  quantity: number;
}

export const subtotalOf = (lines: readonly PricedUnits[]): number =>
  lines.reduce((sum, { price, quantity }) => sum + price * quantity, 0);

const hasGoods = (lines: readonly Pick<PricedUnits, 'kind'>[]): boolean => lines.some(({ kind }) => kind === 'goods');

/** The countries to which an order with these lines can go. Null: all, or it has nothing to ship. */
export const servedCountries = (
  shipping: Shipping | null | undefined,
  lines: readonly Pick<PricedUnits, 'kind'>[],
): string[] | null => (hasGoods(lines) ? (shipping?.countries ?? null) : null);

/** The fee of an order with these lines, in minor units. Null: the order has no goods, or its sale has no terms of shipping. */
export function shippingFee(shipping: Shipping | null | undefined, lines: readonly PricedUnits[]): number | null {
  if (!shipping || !hasGoods(lines)) return null;
  return subtotalOf(lines) >= (shipping.freeFrom?.amount ?? Infinity) ? 0 : shipping.fee.amount;
}
