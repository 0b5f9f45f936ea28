import type { Migration } from '@floodgate/platform';

/** Files with orders, in pieces, and the time of each order's last change, so that a file can have only what is new. */
export const orderExport: Migration = {
  name: 'OrderExport1770000046400',
  sql: `
ALTER TABLE sold_order ADD COLUMN changed_at timestamptz NOT NULL DEFAULT now();
CREATE TABLE order_export (
  export_id        text PRIMARY KEY,
  account_id       text NOT NULL,
  -- Whose orders it has. Null: those of all merchants.
  merchant_id      text,
  format           text NOT NULL CHECK (format IN ('csv', 'xlsx')),
  filters          jsonb NOT NULL,
  -- The orders that a search found. Null: there was no search.
  rids             text[],
  since            text,
  changed_since    timestamptz,
  -- All changes before this time were visible when the export began. An export that follows has the later ones.
  covers_until     timestamptz NOT NULL,
  state            text NOT NULL DEFAULT 'WAITING' CHECK (state IN ('WAITING', 'DONE', 'FAILED')),
  problem          text,
  orders_expected  integer NOT NULL,
  orders           integer NOT NULL DEFAULT 0,
  rows             integer NOT NULL DEFAULT 0,
  -- The last order in the file, the number of pieces, and what they amount to.
  position         jsonb,
  pieces           integer NOT NULL DEFAULT 0,
  bytes            bigint NOT NULL DEFAULT 0,
  crc              bigint NOT NULL DEFAULT 0,
  text_bytes       bigint NOT NULL DEFAULT 0,
  attempts         integer NOT NULL DEFAULT 0,
  next_attempt_at  timestamptz NOT NULL DEFAULT now(),
  last_error       text,
  created_at       timestamptz NOT NULL DEFAULT clock_timestamp(),
  updated_at       timestamptz NOT NULL DEFAULT clock_timestamp()
);
CREATE INDEX order_export_waiting ON order_export (next_attempt_at) WHERE state = 'WAITING';
CREATE INDEX order_export_of_merchant ON order_export (merchant_id, created_at);
-- Encrypted, because the orders have recipients. Piece 0 is written last.
CREATE TABLE order_export_piece (
  export_id  text NOT NULL,
  number     integer NOT NULL,
  key_id     text NOT NULL,
  sealed     bytea NOT NULL,
  PRIMARY KEY (export_id, number)
);
-- Encrypted bytes cannot be compressed.
ALTER TABLE order_export_piece ALTER COLUMN sealed SET STORAGE EXTERNAL`,
};
