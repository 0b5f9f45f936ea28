import { accept, isRaffle, refuse, type DrawTerms, type Outcome } from '@floodgate/contracts';
import type { Sale } from './sale.js';
import { lanesFor } from './sale-lanes.js';

/** What an approval settles: the lanes, and how a raffle is drawn. Refuses a raffle with `UNAVAILABLE` if that isn't known. */
export function approvedTerms(sale: Sale, lanesMax: number, drawTerms?: DrawTerms | null): Outcome<Partial<Sale>> {
  const lanes = lanesFor(sale, lanesMax);
  if (!isRaffle(sale)) return accept({ lanes });
  return drawTerms ? accept({ lanes, drawTerms }) : refuse('UNAVAILABLE', 'draw-round-unavailable');
}
