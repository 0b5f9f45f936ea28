import { personKeyInSale, personRules, type QueueEntryView } from '@floodgate/contracts';
import { texts, type Database } from '@floodgate/platform';
import { findEntries } from '../state/entry-sql.js';
import type { QueueSales } from '../state/queue-sales.js';
import { viewsOf } from './entry-views.js';
import { isWaitingSql } from '../../purchase/gate/queue-entry-sql.js';

/** A buyer's waiting entries in all sales, newest first. */
export async function listWaitingEntries(
  database: Database,
  sales: QueueSales,
  accountId: string,
): Promise<QueueEntryView[]> {
  // This finds candidates under every rule. Each sale's own rule then decides whether the entry is this person's.
  const keys = personRules.map((personRule) => personKeyInSale({ personRule }, accountId));
  const candidates = await database.query<{ saleId: string }>(candidatesSql, [texts(keys)]);
  const entries: QueueEntryView[] = [];
  for (const { saleId } of candidates) {
    const sale = await sales.find(saleId);
    if (!sale) continue;
    const [found] = await findEntries(database, sale, [accountId]);
    const [view] = await viewsOf(database, sale, found ? [found] : []);
    if (view?.entry.state === 'WAITING') entries.push(view.entry);
  }
  return entries;
}

/** Probes `queue_entry_of_key` once per running queue, so that joining doesn't pay for another index. */
const candidatesSql = `
SELECT q.sale_id AS "saleId" FROM queue q, unnest($1::text[]) AS wanted (key),
LATERAL (
  SELECT entry_id FROM queue_entry
  WHERE ${isWaitingSql('q.sale_id', 'wanted.key')} OFFSET 0) AS w
WHERE q.phase <> 'over' GROUP BY q.sale_id ORDER BY max(w.entry_id) DESC`;
