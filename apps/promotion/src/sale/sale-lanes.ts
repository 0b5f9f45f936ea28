import { isRaffle } from '@floodgate/contracts';
import type { Sale } from './sale.js';

/** Injection token: the most lanes of a sale. */
export const lanesMaxToken = Symbol('lanes max');

/**
 * Each lane gets at least this many units of every item, also in its smallest wave. With fewer units, the lanes would
 * often have to transfer units to each other.
 */
const unitsPerLaneMin = 100;

/**
 * The number of lanes that a sale gets at its approval. It is 1 if the sale has a limit per IP address, because a lane counts only its own
 * reservations, or a list for units that come back, because the first on the list may be in another lane than the units. The same
 * holds for a raffle.
 */
export function lanesFor(
  { items, limits, returns, mode }: Pick<Sale, 'items' | 'limits' | 'returns' | 'mode'>,
  lanesMax: number,
): number {
  if (limits.perIp || returns === 'list' || isRaffle({ mode })) return 1;
  const scarcest = Math.min(
    ...items.map(({ quota, waves }) => Math.min(quota, ...(waves ?? []).map(({ units }) => units))),
  );
  return Math.max(1, Math.min(lanesMax, Math.floor(scarcest / unitsPerLaneMin)));
}

/** Adds the number of lanes to an approved change. It follows from limits and quotas, which change only before the lanes exist. */
export const withLanes = (sale: Sale, changes: Partial<Sale>, lanesMax: number): Partial<Sale> =>
  sale.isCopied ? changes : { ...changes, lanes: lanesFor({ ...sale, ...changes }, lanesMax) };
