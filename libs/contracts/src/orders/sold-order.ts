import type { OrderView, ParcelView } from '../views/views.js';

/**
 * The states of an order that was ever paid, as staff see them. REFUNDING: its money is on the way back; the buyer still sees PAID.
 * RELEASED: the money was given back.
 */
export const soldStates = ['PAID', 'FULFILLED', 'REFUNDING', 'RELEASED'] as const;

/** What staff can filter by. ORDERED: the buyer has reserved, and pays when collecting the goods. */
export const listedStates = [...soldStates, 'ORDERED'] as const;

/** How far the delivery of an order is. */
export const deliveryStates = ['open', 'packed', 'shipped', 'delivered'] as const;

/** What an order says about its parcels. `parcel` is for programs that know only one: the parcel that is least far. */
export function parcelsOfOrder(parcels: readonly ParcelView[] = []): Pick<OrderView, 'parcel' | 'parcels'> {
  const rankOf = ({ state }: ParcelView): number => deliveryStates.indexOf(state);
  const [parcel] = parcels.toSorted((a, b) => rankOf(a) - rankOf(b));
  return parcel ? { parcel, parcels: [...parcels] } : {};
}

/** The orders of a sale are compared in parts: by the first character of the random part of their ids. */
export const soldPartSql = 'substr(o.rid, length(o.sale_id) + 2, 1)';

/**
 * Summarizes a part of a sale's paid orders: their number, and a hash of everything that the order service and the list of fulfilment both
 * store. Both use this SQL, each for its own table with the alias o.
 * @param state the state as in {@link soldStates}
 * @param linesVersion the version of the order's lines
 */
export const soldSumSql = (state: string, linesVersion: string): string =>
  `count(*) AS count, bit_xor(hashtextextended(o.rid, hashtextextended(coalesce(o.reference, ''), jsonb_hash_extended(o.items,
    hashfloat8extended(date_part('epoch', o.paid_at),
      hashtextextended(${state}, hashint4extended(${linesVersion}, o.version)))))))::text AS hash`;
