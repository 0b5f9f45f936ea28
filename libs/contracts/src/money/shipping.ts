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
  /** The percentage of tax that the fee includes. Absent: the fee is taxed like the goods of its order. */
  taxRate?: number | undefined;
  countryTaxRates?: CountryTaxRate[] | undefined;
}

/** Goods and fees with the rate `insteadOf` have `taxRate` if they go to `country`. Their prices stay the same. */
export interface CountryTaxRate {
  country: string;
  insteadOf: number;
  taxRate: number;
}

/** A rate in percent, or null for none. It has a `country` if it is one of the sale's `countryTaxRates`. */
export interface AppliedRate {
  rate: number | null;
  country?: string | undefined;
}

/** The rate that replaces `rate` for a delivery to `country`, or `rate` itself. */
export function deliveredRate(
  shipping: Shipping | null | undefined,
  country: string | null | undefined,
  rate: number | null,
): AppliedRate {
  const found = shipping?.countryTaxRates?.find((one) => one.country === country && one.insteadOf === rate);
  return found ? { rate: found.taxRate, country: found.country } : { rate };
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

/** Whether the country of an order with these lines decides if it can be delivered, or what its tax is. */
export const dependsOnCountry = (
  shipping: Shipping | null | undefined,
  lines: readonly Pick<PricedUnits, 'kind'>[],
): boolean => servedCountries(shipping, lines) !== null || isTaxedByCountry(shipping, lines);

export const isTaxedByCountry = (
  shipping: Shipping | null | undefined,
  lines: readonly Pick<PricedUnits, 'kind'>[],
): boolean => shipping?.countryTaxRates !== undefined && hasGoods(lines);

/**
 * Whether a paid order waits for goods, and its buyer has got nothing of it. An issued code counts, because the buyer may have spent it
 * at a till that has not reported this yet.
 */
export const awaitsFirstDelivery = (
  lines: readonly { kind: string; owed: number; out: number; issued?: number | undefined }[],
): boolean =>
  lines.some(({ kind, owed }) => kind === 'goods' && owed > 0) &&
  lines.every(({ out, issued }) => out === 0 && !issued);

/** The fee of an order with these lines, in minor units. Null: the order has no goods, or its sale has no terms of shipping. */
export function shippingFee(shipping: Shipping | null | undefined, lines: readonly PricedUnits[]): number | null {
  if (!shipping || !hasGoods(lines)) return null;
  return subtotalOf(lines) >= (shipping.freeFrom?.amount ?? Infinity) ? 0 : shipping.fee.amount;
}
