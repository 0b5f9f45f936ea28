import type { EventFeed } from '@floodgate/contracts';

const main = {
  key: 'merchant_no',
  feed: 'merchant',
  event: 'event',
  cursor: 'webhook',
  failure: 'webhook_failure',
  eventColumns: `e.number, e.type, e.at, e.subject, '' AS "accountId"`,
} as const;

const optIn = {
  key: 'feed_no',
  feed: 'opt_in_feed',
  event: 'opt_in_event',
  cursor: 'opt_in_cursor',
  failure: 'opt_in_failure',
  eventColumns: 'e.number, e.type, e.at, e.subject, e.account_id AS "accountId"',
} as const;

/** Where each feed is stored. The column `key` identifies one merchant's feed in all four tables. */
export const feedTables = { main, wins: optIn, losses: optIn, reminders: optIn } as const satisfies Record<
  EventFeed,
  object
>;

/** Every merchant's feeds, with `feed_no` as their `key`. */
export const allFeedsSql = `(SELECT merchant_no, 'main' AS feed, merchant_no AS feed_no, last_event FROM merchant
  UNION ALL SELECT merchant_no, feed, feed_no, last_event FROM opt_in_feed)`;

const failureColumns = 'name, number, state, attempts, next_attempt_at, status, answer, first_failed_at, failed_at';

/** The refused events of all feeds. */
export const allFailuresSql = `(SELECT merchant_no, 'main' AS feed, ${failureColumns} FROM webhook_failure
  UNION ALL SELECT merchant_no, feed, ${failureColumns} FROM opt_in_failure JOIN opt_in_feed USING (feed_no))`;

/** When the cursor `w` is due after a new event: at once, or in a minute if its server refuses events. */
export const wakeSql = `least(w.due_at, clock_timestamp() + CASE WHEN w.failures = 0 THEN interval '0' ELSE interval '1 minute' END)`;
