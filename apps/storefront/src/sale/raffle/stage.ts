import type { Raffle, RaffleEntry, SaleItem, SalePhase, SaleSummary } from '@floodgate/client';

export type Stage = 'upcoming' | 'open' | 'closed' | 'drawn' | 'over';

/**
 * How far a raffle is. It opens, closes and ends by the clock, so pages need not ask at these moments.
 * @param nowMs the platform's time; 0 while it is unknown
 */
export function stageOf(
  { entriesCloseAt }: Pick<SaleSummary, 'entriesCloseAt'>,
  phase: SalePhase,
  raffle: Pick<Raffle, 'state'> | null,
  nowMs: number,
): Stage {
  if (phase === 'ended' || raffle?.state === 'OVER') return 'over';
  if (raffle?.state === 'DRAWN') return 'drawn';
  if (raffle?.state === 'CLOSED' || nowMs >= Date.parse(entriesCloseAt ?? '')) return 'closed';
  return phase === 'upcoming' ? 'upcoming' : 'open';
}

export const takesEntries = (stage: Stage): boolean => stage === 'upcoming' || stage === 'open';

export const itemOf = (raffle: Pick<Raffle, 'items'> | null, itemId: string): Raffle['items'][number] | undefined =>
  raffle?.items.find((item) => item.itemId === itemId);

/** All units of an item, also those that are won already. */
export const unitsOf = (raffle: Pick<Raffle, 'items'> | null, { id, quota }: Pick<SaleItem, 'id' | 'quota'>): number =>
  itemOf(raffle, id)?.units ?? quota;

/** Whether the public state shows that the entry has changed. No cache has entries, so a page reads its own only then. */
export function hasUpdate(
  { state, itemId, number }: Pick<RaffleEntry, 'state' | 'itemId' | 'number'>,
  raffle: Pick<Raffle, 'state' | 'items'>,
): boolean {
  if (state === 'ENTERED') return raffle.state === 'DRAWN' || raffle.state === 'OVER';
  if (state !== 'WAITING') return false;
  return raffle.state === 'OVER' || (itemOf(raffle, itemId)?.lastNumber ?? 0) >= (number ?? 1);
}

/** The round of the beacon comes a minute after the digest, and pages should see the digest before that. */
const pauseMs = { beforeClosing: 60_000, untilDigest: 30_000, least: 5_000, most: 120_000, perEntry: 2 };

/**
 * The average pause between two requests for the raffle. After the closing it grows with the entries, so that a small raffle shows its
 * results soon, and the pages of a large one do not all ask for theirs at once.
 */
export function pauseOf(stage: Stage, raffle: Pick<Raffle, 'entries' | 'digest'> | null): number {
  if (takesEntries(stage) || !raffle) return pauseMs.beforeClosing;
  const mostMs = raffle.digest ? pauseMs.most : pauseMs.untilDigest;
  return Math.min(mostMs, Math.max(pauseMs.least, raffle.entries * pauseMs.perEntry));
}
