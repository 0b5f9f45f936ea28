import { allocatesUntilMs } from '@floodgate/contracts';
import type { Database, Transaction } from '@floodgate/platform';
import { leftoverSourcesSql } from './leftovers-sql.js';
import { saleColumns, type SaleCopy } from './sale.store.js';

/** A waitlist ends this long before the next session opens, so that session starts with the leftover units and knows who has bought. */
const beforeNextSessionMs = 60_000;

/** What decides how long a sale's queue is served, besides the columns of its copy. */
export interface WaitlistFacts {
  onePerHousehold?: boolean | undefined;
  firstCome?: boolean | undefined;
  /** When the next session opens that takes its leftovers, or must know its buyers. Null until that session is armed. */
  nextSessionAtMs: number | null;
  /** The queue has ended for good, and its buyers are being told. */
  isQueueClosed: boolean;
  isArchived: boolean;
}

/** For the sale `$1`. */
export const waitlistFactsSql = `one_per_household AS "onePerHousehold", first_come AS "firstCome", archived_at IS NOT NULL AS "isArchived",
  (SELECT min(opens_at_ms) FROM sale later
   WHERE activity_id = sale.activity_id AND opens_at_ms > sale.opens_at_ms AND state <> 'WITHDRAWN'
     AND (one_session_per_buyer OR sale.sale_id = ANY (${leftoverSourcesSql('later')}))) AS "nextSessionAtMs",
  EXISTS (SELECT FROM queue WHERE sale_id = $1 AND closed_at IS NOT NULL) AS "isQueueClosed"`;

/** When the queue stops allocating units. A waitlist that nobody is on ends sooner. */
export function servedUntilMs(sale: Parameters<typeof allocatesUntilMs>[0] & WaitlistFacts): number {
  const untilMs = allocatesUntilMs(sale, (sale.nextSessionAtMs ?? Infinity) - beforeNextSessionMs);
  return sale.isArchived || sale.isQueueClosed ? Math.min(untilMs, sale.closesAtMs) : untilMs;
}

/** Null unless the sale has closed, and its queue still gets free units. */
export async function readRunningWaitlist(
  from: Database | Transaction,
  saleId: string,
): Promise<{ hasEntries: boolean } | null> {
  const [sale] = await from.query<SaleCopy & WaitlistFacts & { hasEntries: boolean }>(
    `SELECT ${saleColumns}, ${waitlistFactsSql},
       EXISTS (SELECT FROM queue_demand WHERE sale_id = $1 AND item_id = '' AND block = -1 AND entries > 0) AS "hasEntries"
     FROM sale WHERE sale_id = $1`,
    [saleId],
  );
  const isRunning = sale?.hasQueue && sale.readAtMs >= sale.closesAtMs && sale.readAtMs < servedUntilMs(sale);
  return isRunning ? { hasEntries: sale.hasEntries } : null;
}
