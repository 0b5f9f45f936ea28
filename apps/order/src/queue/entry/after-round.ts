import type { Database } from '@floodgate/platform';
import { findEntries, hasSameItems, type FoundEntry } from '../state/entry-sql.js';
import { grantsOfRanks } from '../state/grant-sql.js';
import type { QueueSale } from '../state/queue-sales.js';

/**
 * What a round has made of entries that were stored just before it. While there is stock, almost all of them have a grant for their whole
 * cart, which is much cheaper to find than the entry. Only the others are read again.
 * @param stored each entry with the account that sent it, which may be another spelling of the entry's
 */
export async function entriesAfterRound(
  database: Database,
  sale: QueueSale,
  stored: readonly { accountId: string; entry: FoundEntry }[],
): Promise<FoundEntry[]> {
  const ranks = stored.flatMap(({ entry }) => entry.rank ?? []);
  const grants = await grantsOfRanks(database, sale.saleId, ranks);
  const won = stored.map(({ accountId, entry }): FoundEntry | null => {
    const grant = entry.rid === null && entry.rank !== null ? grants.get(entry.rank) : undefined;
    const isWhole = grant?.accountId === accountId && hasSameItems(grant, entry);
    return isWhole ? { ...entry, rid: grant.rid, grantedItems: [...grant.items] } : null;
  });
  const others = stored.flatMap(({ accountId }, index) => (won[index] ? [] : accountId));
  const reread = others.length > 0 ? await findEntries(database, sale, others) : [];
  return stored.map(({ entry }, index) => won[index] ?? reread.shift() ?? entry);
}
