import { placePseudonymsOf, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import type { Queue } from '../state/queue-row.js';
import type { QueueSale } from '../state/queue-sales.js';
import { Places, type Place } from '../state/places.js';

/** A reservation request that is open right now. Unlike an entry, it can only get units in the round that answers it. */
export type DirectAttempt = RequestOf<'reserve-in-queue'>['attempts'][number];
export type DirectResult = ResponseOf<'reserve-in-queue'>['results'][number];

export interface RankedAttempt extends DirectAttempt {
  rank: number;
  place: Place | null;
}

export const waits: DirectResult = { word: 'waits', waitMs: 250 };

/** An attempt has the rank of its buyer's unused entry token. All others come after the whole queue. */
export async function rankAttempts(
  tx: Transaction,
  queue: Queue,
  sale: QueueSale,
  attempts: readonly DirectAttempt[],
): Promise<RankedAttempt[]> {
  const people = queue.silent > 0 ? attempts.map(({ accountId }) => placePseudonymsOf(sale, accountId)) : [];
  const places = await Places.load(tx, queue, people);
  const taken = new Set<Place>();
  return attempts.map((attempt, index) => {
    const place = places.find(people[index] ?? []);
    if (place?.token !== 'silent' || place.rank === null || attempt.isReadmitted || taken.has(place))
      return { ...attempt, rank: Infinity, place: null };
    taken.add(place);
    return { ...attempt, rank: place.rank, place };
  });
}
