import type { Migration } from '@floodgate/platform';

/**
 * What merchants' own systems are told. A trigger writes the events of orders, so that no code can forget one. They get their numbers after
 * their transaction has committed: a reader that continues after a number misses nothing, and no transaction waits for another.
 */
export const event: Migration = {
  name: 'Event1770000046500',
  sql: [
    'SELECT now()::text AS now',
    ([row]) => `
-- The number of the merchant's last event.
ALTER TABLE merchant ADD COLUMN last_event bigint NOT NULL DEFAULT 0;
-- Events without a number. Vacuumed early, because every row is soon a dead one.
CREATE TABLE new_event (
  id           bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  merchant_no  integer NOT NULL,
  at           timestamptz NOT NULL DEFAULT clock_timestamp(),
  type         text NOT NULL,
  -- The id of the order, sale or item.
  subject      text NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000);
CREATE TABLE event (
  merchant_no  integer NOT NULL,
  number       bigint NOT NULL,
  at           timestamptz NOT NULL,
  type         text NOT NULL,
  subject      text NOT NULL,
  PRIMARY KEY (merchant_no, number)
);
CREATE INDEX event_by_time ON event (at);
-- The sales, and what their merchants were told of them. A message about a sale can come before the one that names its merchant.
CREATE TABLE sale_news (
  sale_id       text COLLATE "C" PRIMARY KEY,
  merchant_no   integer,
  lanes         integer,
  version       integer NOT NULL,
  state         text NOT NULL,
  opens_at      timestamptz,
  closes_at     timestamptz,
  told_version  integer NOT NULL DEFAULT 0,
  told_state    text NOT NULL DEFAULT '',
  -- The items of which nothing was left, and the time of that reading by the clock of Redis.
  sold_out      text[] NOT NULL DEFAULT '{}',
  read_at_ms    bigint NOT NULL DEFAULT 0
);
CREATE INDEX sale_news_live ON sale_news (sale_id) WHERE told_version < version OR told_state NOT IN ('ENDED', 'WITHDRAWN');
-- Orders that were paid before this migration are no news when the list of paid orders is filled or repaired.
CREATE FUNCTION note_paid_orders() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  INSERT INTO new_event (merchant_no, type, subject)
  SELECT o.merchant_no, t.type, o.rid FROM changed o, LATERAL (VALUES (1, 'order.paid'),
    (2, CASE o.state WHEN 'FULFILLED' THEN 'order.fulfilled' WHEN 'REFUNDING' THEN 'order.refunding' WHEN 'RELEASED' THEN 'order.released' END)
  ) AS t (place, type) WHERE o.paid_at >= '${row!['now'] as string}' AND t.type IS NOT NULL ORDER BY o.rid, t.place;
  RETURN NULL;
END $$;
CREATE TRIGGER sold_order_paid AFTER INSERT ON sold_order REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION note_paid_orders();
-- Every change of an order's document changes \`changed_at\`.
CREATE FUNCTION note_changed_orders() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  INSERT INTO new_event (merchant_no, type, subject)
  SELECT n.merchant_no, CASE
      WHEN n.state <> o.state AND n.state <> 'PAID' THEN 'order.' || lower(n.state)
      WHEN n.delivery <> o.delivery AND n.delivery <> 'open' THEN 'order.' || n.delivery
      ELSE 'order.changed' END, n.rid
  FROM changed n JOIN before o USING (rid)
  WHERE (n.changed_at, n.state, n.delivery) IS DISTINCT FROM (o.changed_at, o.state, o.delivery) ORDER BY n.rid;
  RETURN NULL;
END $$;
CREATE TRIGGER sold_order_news AFTER UPDATE ON sold_order REFERENCING OLD TABLE AS before NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION note_changed_orders()`,
  ],
};
