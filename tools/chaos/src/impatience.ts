import { Pool } from 'pg';

import type { Arena } from './arena.js';

const everyMs = 500;
/** The age of an open payment from which on its order expires early. Most buyers who pay at once have paid by then. */
const openForMs = 1_500;
/** SKIP LOCKED, because this must not delay a service. */
const query = `WITH due AS (
    SELECT o.sale_id, o.rid FROM orders.orders o JOIN orders.payment p USING (sale_id, rid)
    WHERE o.sale_id = ANY($1) AND o.state = 'PENDING' AND o.pay_by > clock_timestamp()
      AND p.state = 'OPEN' AND p.created_at < clock_timestamp() - make_interval(secs => $2)
    FOR UPDATE OF o SKIP LOCKED)
  UPDATE orders.orders o SET pay_by = clock_timestamp() FROM due WHERE o.sale_id = due.sale_id AND o.rid = due.rid`;
/** The server has the same limit, so that an abandoned statement does not keep its locks. */
const timeoutMs = 2_000;

/**
 * Shortens the payment window of orders with an open payment. Without this, a payment and its order expire at the same
 * moment, so the platform would seldom close a payment, and seldom get a late one.
 * @returns a function that stops it
 */
export function startImpatience(arena: Arena, saleIds: readonly string[]): () => Promise<void> {
  const stop = new AbortController();
  const pool = new Pool({
    connectionString: arena.platform.run.postgres.url,
    connectionTimeoutMillis: timeoutMs,
    query_timeout: timeoutMs,
    statement_timeout: timeoutMs,
  });
  // The database may be down because of a fault. The pool then connects again for the next query.
  const ignore = (): void => undefined;
  pool.on('error', ignore);
  const work = async (): Promise<void> => {
    while (!stop.signal.aborted && !arena.pauses.stopped) {
      await pool.query(query, [saleIds, openForMs / 1_000]).catch(ignore);
      await arena.pauses.sleep(everyMs);
    }
    // Not awaited, because a dead or frozen server never answers.
    pool.end().catch(ignore);
  };
  const working = work();
  return () => {
    stop.abort();
    return working;
  };
}
