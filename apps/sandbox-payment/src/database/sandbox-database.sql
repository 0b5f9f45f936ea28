-- The provider's records: payments, and notices that are not delivered yet. Times are epoch milliseconds.
CREATE TABLE IF NOT EXISTS payment (
  payment_id    TEXT PRIMARY KEY,
  order_id      TEXT NOT NULL,
  amount        INTEGER NOT NULL CHECK (amount >= 0),
  currency      TEXT NOT NULL,
  callback_url  TEXT NOT NULL,
  return_url    TEXT,
  -- The secret part of the address of the buyer's page.
  secret        TEXT NOT NULL,
  state         TEXT NOT NULL CHECK (state IN ('open', 'captured', 'declined', 'closed', 'expired', 'refunded')),
  created_at_ms INTEGER NOT NULL,
  expires_at_ms INTEGER NOT NULL,
  -- The buyer's decision until its delay is over, and the number of extra notices.
  outcome       TEXT CHECK (outcome IN ('capture', 'decline')),
  settle_at_ms  INTEGER,
  repeat        INTEGER NOT NULL DEFAULT 0,
  settled_at_ms INTEGER,
  -- The last refund, and the money returned so far. A payment that an earlier version has refunded has 0 in `returned`.
  refund_id     TEXT,
  refunded_at_ms INTEGER,
  returned      INTEGER NOT NULL DEFAULT 0,
  -- For misbehaviour: when a closed payment is captured anyway, and the number of failed refunds.
  late_capture_at_ms INTEGER,
  refund_failures INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE INDEX IF NOT EXISTS payment_by_order ON payment (order_id, payment_id);
CREATE INDEX IF NOT EXISTS payment_due ON payment (min(expires_at_ms, coalesce(settle_at_ms, expires_at_ms))) WHERE state = 'open';

-- Refunds by the ids that the shop gave them, so that a repeated request returns money once.
CREATE TABLE IF NOT EXISTS refund (
  payment_id    TEXT NOT NULL REFERENCES payment (payment_id),
  refund_id     TEXT NOT NULL,
  amount        INTEGER NOT NULL CHECK (amount >= 0),
  made_at_ms    INTEGER NOT NULL,
  PRIMARY KEY (payment_id, refund_id)
) STRICT, WITHOUT ROWID;

-- The data with which a trade of the fake Alipay was made. A page with other data is refused.
CREATE TABLE IF NOT EXISTS alipay_trade (
  trade_no      TEXT PRIMARY KEY,
  product       TEXT NOT NULL,
  subject       TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE IF NOT EXISTS notice (
  id            TEXT PRIMARY KEY,
  payment_id    TEXT NOT NULL REFERENCES payment (payment_id),
  callback_url  TEXT NOT NULL,
  -- The signed and sent bytes, the same in every delivery.
  body          TEXT NOT NULL,
  -- Deliveries that still need an answer 200. The row is deleted after the last one.
  owed          INTEGER NOT NULL CHECK (owed > 0),
  failures      INTEGER NOT NULL DEFAULT 0,
  next_at_ms    INTEGER NOT NULL,
  -- For misbehaviour: deliver concurrently, and the false notices (comma-separated) to send before the first delivery.
  concurrent    INTEGER NOT NULL DEFAULT 0,
  lies          TEXT NOT NULL DEFAULT ''
) STRICT;
CREATE INDEX IF NOT EXISTS notice_due ON notice (next_at_ms);
CREATE INDEX IF NOT EXISTS notice_of_payment ON notice (payment_id);
