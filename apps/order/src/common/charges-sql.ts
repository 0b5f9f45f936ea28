import { chargeKinds, chargeName, type ChargeKind } from '@floodgate/contracts';

/** A charge has two columns with this name: its terms in `sale`, and its amount in `orders`. */
export const chargeColumn = (kind: ChargeKind): string => chargeName(kind).replaceAll(' ', '_');

/** Selects the `ChargeTerms` of the sale with this alias. */
export const chargeTermsSql = (sale: string): string =>
  chargeKinds.map((kind) => `${sale}.${chargeColumn(kind)} AS "${kind}"`).join(', ');

/** Selects the `ChargeAmounts` of the orders with this alias. */
export const chargeColumnsSql = (orders: string): string =>
  chargeKinds.map((kind) => `${orders}.${chargeColumn(kind)}::float8 AS "${kind}"`).join(', ');
