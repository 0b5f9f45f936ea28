/** `hasLastingWaitlist`, for a sale that has a queue. */
export const hasLastingWaitlistSql = (sale: string): string =>
  `(${sale}.winners_window_seconds IS NOT NULL OR ${sale}.one_per_household OR ${sale}.waitlist_ends_at_ms IS NOT NULL)`;

/** Whether a lasting waitlist still lets the queue of this sale take units. Once `QueueJob` has closed a queue, it never does again. */
export const keepsWaitlistSql = (sale: string): string => `(${hasLastingWaitlistSql(sale)}
  AND EXISTS (SELECT FROM queue WHERE sale_id = ${sale}.sale_id AND closed_at IS NULL OFFSET 0))`;
