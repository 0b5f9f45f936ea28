/**
 * Messages of committed changes, deleted after their confirm. `body` is the JSON text that is sent, byte for byte. Vacuumed early, because
 * every row of this table is soon a dead one.
 */
export const outboxTableSql = `
CREATE TABLE outbox (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  message_id uuid NOT NULL DEFAULT gen_random_uuid(),
  name text NOT NULL,
  body text NOT NULL,
  occurred_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  failures integer NOT NULL DEFAULT 0,
  next_at timestamptz NOT NULL DEFAULT '-infinity'
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000)`;

/**
 * The client's request that caused a message, and its trace. A separate statement, because databases of earlier releases have the table
 * without these columns.
 */
export const outboxOriginSql = 'ALTER TABLE outbox ADD COLUMN request_id text, ADD COLUMN traceparent text';
