import type { Migration } from '@floodgate/platform';

const buyerMessageTableSql = `
CREATE TABLE buyer_message (
  rid          text NOT NULL,
  kind         text NOT NULL CHECK (kind IN ('created', 'paid', 'closed')),
  account_id   text NOT NULL,
  -- Version of the order in this message.
  version      integer NOT NULL,
  body         text NOT NULL,
  -- superseded: the buyer already had newer news of the order, so this message was not sent.
  state        text NOT NULL CHECK (state IN ('pending', 'delivered', 'superseded')),
  attempts     integer NOT NULL DEFAULT 0,
  -- Until then the message belongs to the instance that claimed it.
  claimed_until timestamptz NOT NULL,
  created_at   timestamptz NOT NULL DEFAULT clock_timestamp(),
  delivered_at timestamptz,
  PRIMARY KEY (rid, kind)
);
CREATE INDEX buyer_message_pending ON buyer_message (claimed_until) WHERE state = 'pending';
`;

/** Messages to buyers: one row per reservation and kind. These two are the key, so a repeated event adds no second row. */
export const buyerMessage: Migration = {
  name: 'BuyerMessage1764000000000',
  sql: buyerMessageTableSql,
};
