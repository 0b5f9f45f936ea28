import type { QueueEntry, Sale } from '../types.js';
import { numberOf } from '../waiting-line/drawn-number.js';

/** The entry with an estimated rank and positions. Undefined if this stock gives it a chance, so that it has to be read. */
export type Estimate = (sale: Pick<Sale, 'items' | 'queue'>) => QueueEntry | undefined;

/** A drawn number differs from its rank by about its square root. Six times that is exceeded about once in a billion. */
const bestPossibleRank = (number: number): number => number - 6 * Math.sqrt(number);

/** Lets the pages of a large crowd learn from the cached stock that they are far behind, without a request of their own. */
export async function estimatorOf(entry: QueueEntry, draw: { key: string; joined: number }): Promise<Estimate> {
  const { pseudonym } = entry;
  const rank = pseudonym ? await numberOf({ number: entry.rank, pseudonym }, { draw }) : entry.rank;
  return ({ items: stock, queue }) => {
    if (rank === null || !queue) return undefined;
    const items = [];
    for (const item of entry.items) {
      const { waiting = 0, servedUpToRank = 0 } = queue.items.find(({ itemId }) => itemId === item.itemId) ?? {};
      const { remaining = 0, unpaid = 0 } = stock.find(({ id }) => id === item.itemId) ?? {};
      const ahead = waiting * Math.min(1, (rank - servedUpToRank) / queue.waiting);
      // Unpaid units count because they may return, and because `servedUpToRank` can lag behind their allocation.
      const isFarBehind = bestPossibleRank(rank) > servedUpToRank && ahead > 2 * (remaining + unpaid) + 20;
      if (!isFarBehind) return undefined;
      items.push({ ...item, ahead: Number(ahead.toPrecision(2)) });
    }
    return { ...entry, rank, items };
  };
}
