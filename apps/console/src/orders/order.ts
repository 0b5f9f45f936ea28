import { currencyDecimals, type Schemas } from '@floodgate/client';

export type Order = Schemas['OrderDocument'];
export type Parcel = NonNullable<Order['parcels']>[number];
export type Recipient = NonNullable<Order['recipient']>;

/** What somebody has to do with an order, or what became of it. Each has a text and a colour. */
export type Standing = 'unpaid' | 'released' | 'refunding' | 'refunded' | 'codes' | 'open' | Parcel['state'];

export function standingOf({ state, refunding, paidAt, parcel }: Order): Standing {
  if (state === 'RELEASED') return paidAt ? 'refunded' : 'released';
  if (refunding) return 'refunding';
  if (state === 'FULFILLED' && !parcel) return 'codes';
  if (state !== 'PAID' && state !== 'FULFILLED') return 'unpaid';
  return parcel?.state ?? 'open';
}

/** The end of an order's number, by which people tell orders apart. */
export const shortId = (id: string): string => id.slice(-6);

/** An address as it stands on a parcel. */
export function addressLines({ name, lines = [], postalCode, city, region, country }: Recipient): string[] {
  const place = [postalCode, city].filter(Boolean).join(' ');
  return [name, ...lines, place, region, country].flatMap((line) => line || []);
}

/** `12.50` or `12,5` in minor units; null if it is no amount of this currency. */
export function minorUnits(text: string, currency: string): number | null {
  const decimals = currencyDecimals(currency);
  const [, whole, part = ''] = /^(\d{1,9})(?:[.,](\d+))?$/.exec(text.trim()) ?? [];
  if (whole === undefined || part.length > decimals) return null;
  return Number(whole + part.padEnd(decimals, '0'));
}

/** The filters of the API, by the names that the address has. */
export const filterNames = [
  'search',
  'saleId',
  'state',
  'delivery',
  'itemId',
  'recipient',
  'paidFrom',
  'paidUntil',
] as const;
export type Filters = Partial<Record<(typeof filterNames)[number], string>>;

export const filtersIn = (query: Readonly<Record<string, string>>): Filters =>
  Object.fromEntries(filterNames.flatMap((name) => (query[name] ? [[name, query[name]]] : [])));

export const listPath = (filters: Filters, more: Readonly<Record<string, string>> = {}): string =>
  `/v1/admin/orders?${new URLSearchParams({ ...filters, ...more }).toString()}`;
