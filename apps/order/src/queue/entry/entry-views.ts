import type { QueueEntryView, QueueEntryWithOrder } from '@floodgate/contracts';
import { isoTime, numbers, texts, type Database } from '@floodgate/platform';
import { withWindowUsed } from '../state/winners-window.js';
import { EntryCheck } from '../edits/entry-check.js';
import { readRanks } from '../state/places.js';
import { rankedUpTo, readQueue } from '../state/queue-row.js';
import { readOffer, servedUntilMs, waitlistUntilOf, type QueueSale } from '../state/queue-sales.js';
import { firstSilentRanks } from '../token-clients/silent-places.js';
import { essentialsOf, type FoundEntry } from '../state/entry-sql.js';
import { extrasOf } from '../state/extras.js';

const undeclaredCountedMax = 1_000;

/** Entries as their buyers see them, in the same order. */
export async function viewsOf(
  database: Database,
  sale: QueueSale,
  entries: readonly FoundEntry[],
): Promise<QueueEntryWithOrder[]> {
  if (entries.length === 0) return [];
  const { saleId, currency } = sale;
  const queue = await readQueue(database, saleId);
  const offer = await readOffer(database, sale, entries);
  const check = new EntryCheck(sale, offer);
  const nowMs = queue?.nowMs ?? Date.now();
  const hasEnded = nowMs >= servedUntilMs(sale);
  // Behind this rank, a position would count only some of those ahead, and a rank may not have been copied from its place yet.
  const lastKnown = queue && !hasEnded ? rankedUpTo(queue) : 0;
  const placed = new Set(entries.filter(({ rid, rank }) => !rid && rank && rank <= lastKnown));
  const unranked = entries.flatMap(({ rank, pseudonym }) =>
    lastKnown > 0 && rank === null && pseudonym ? pseudonym : [],
  );
  const drawnRanks = await readRanks(database, saleId, unranked);
  const wanted = [...placed].flatMap(({ items, rank }) => items.map(({ itemId }) => ({ itemId, rank: rank! })));
  const ahead = await countAhead(database, saleId, wanted);
  const silent =
    placed.size > 0 && queue?.silent ? await firstSilentRanks(database, saleId, 0, undeclaredCountedMax) : [];
  const windowUsed = await withWindowUsed(database, sale.copy, entries);
  const waitlist = waitlistUntilOf(sale, nowMs);

  return entries.map((entry) => {
    const { maxTotal, order } = entry;
    const rank = entry.rank ?? drawnRanks.get(entry.pseudonym) ?? null;
    const state = stateOf(entry, hasEnded);
    const { total, skipReason, changes } = check.standingOf(entry);
    const essentialItemIds = essentialsOf(entry);
    const extraItemIds = extrasOf(entry, offer);
    const view: QueueEntryView = {
      saleId,
      state,
      items: entry.items.map((item) => ({ ...item, ahead: placed.has(entry) ? ahead(item.itemId, rank!) : null })),
      allowPartial: entry.allowPartial,
      ...(essentialItemIds.length > 0 && { essentialItemIds }),
      ...(extraItemIds && { extraItemIds }),
      maxTotal: maxTotal === null ? null : { amount: maxTotal, currency },
      total: { amount: total, currency },
      rank,
      ...(rank === null && entry.pseudonym && { pseudonym: entry.pseudonym }),
      drawAt: isoTime(queue?.drawAtMs ?? sale.opensAtMs),
      ...(typeof queue?.beaconRound === 'object' && { ranksAt: isoTime(queue.beaconRound.atMs) }),
      undeclaredAhead: placed.has(entry) ? silent.filter((other) => other < rank!).length : 0,
      ...skipOf(state === 'WAITING' ? skipReason : null),
      ...(state === 'WAITING' && changes.size > 0 && { changes: [...changes.values()] }),
      reservationId: entry.rid,
      orderedItems: order?.items ?? entry.grantedItems,
      enteredAt: isoTime(entry.madeAtMs),
      ...waitlist,
      ...(windowUsed.has(entry) && { winnersWindowUsed: true }),
    };
    return { entry: view, order: order && { number: order.number, reservedAtMs: order.reservedAtMs } };
  });
}

/** Counts the waiting entries ahead of these ranks, and returns a look-up. The item '' stands for all items. */
export async function countAhead(
  database: Database,
  saleId: string,
  wanted: readonly { itemId: string; rank: number }[],
): Promise<(itemId: string, rank: number) => number> {
  if (wanted.length === 0) return () => 0;
  const rows = await database.query<{ key: string; ahead: number }>({
    name: 'entries-ahead',
    text: `SELECT n.item_id || '/' || n.rank AS key,
        (SELECT coalesce(sum(CASE WHEN block < n.rank / 2048 THEN entries ELSE bit_count(substring(ranks FOR n.rank % 2048))::int END), 0)
         FROM queue_demand WHERE sale_id = n.sale_id AND item_id = n.item_id AND block BETWEEN 0 AND n.rank / 2048) AS ahead
      FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[], $3::int[]) AS m (item_id, rank) OFFSET 0) AS n`,
    values: [saleId, texts(wanted.map(({ itemId }) => itemId)), numbers(wanted.map(({ rank }) => rank))],
  });
  const counts = new Map(rows.map(({ key, ahead }) => [key, ahead]));
  return (itemId, rank) => counts.get(`${itemId}/${rank}`)!;
}

export const isAllocated = ({ grantedItems, order }: FoundEntry): boolean => grantedItems !== null && order === null;

/** Released clients look up `skipReason`, so it can't get new values. */
const skipOf = (skipReason: FoundEntry['skipReason']): Pick<QueueEntryView, 'skipReason' | 'excluded'> =>
  skipReason === 'excluded' ? { skipReason: 'buyer-blocked', excluded: true } : { skipReason };

function stateOf(entry: FoundEntry, hasEnded: boolean): QueueEntryView['state'] {
  if (entry.rid === null) return hasEnded ? 'ENDED' : 'WAITING';
  return isAllocated(entry) ? 'ALLOCATED' : 'ORDERED';
}
