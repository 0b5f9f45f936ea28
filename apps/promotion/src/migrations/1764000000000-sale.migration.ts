import { outboxTableSql, type Migration } from '@floodgate/platform';

// All items of a sale are one jsonb value, because a sale is always read and written as a whole, and no query searches for an item across
// sales.
const saleTableSql = `
CREATE TABLE sale (
  id                     text PRIMARY KEY,
  -- Order of creation, for paging; never shown.
  position               bigint GENERATED ALWAYS AS IDENTITY UNIQUE,
  merchant_id            text NOT NULL,
  state                  text NOT NULL CHECK (state IN ('DRAFT', 'SUBMITTED', 'APPROVED', 'ARMED', 'PAUSED', 'ENDED', 'REJECTED', 'WITHDRAWN')),
  version                integer NOT NULL CHECK (version > 0),
  title                  text NOT NULL,
  mode                   text NOT NULL,
  opens_at               timestamptz NOT NULL,
  closes_at              timestamptz NOT NULL CHECK (closes_at > opens_at),
  payment_window_seconds integer NOT NULL,
  late_payment           text NOT NULL,
  limits                 jsonb NOT NULL,
  challenge              text NOT NULL,
  items                  jsonb NOT NULL,
  rid_secret             text NOT NULL,
  submitted_by           text,
  approved_by            text,
  arm_error              text,
  -- When the arming was last requested, and how often.
  arm_asked_at           timestamptz,
  arm_asks               integer NOT NULL DEFAULT 0,
  created_at             timestamptz NOT NULL,
  updated_at             timestamptz NOT NULL
);
CREATE INDEX sale_of_merchant ON sale (merchant_id, position);
CREATE INDEX sale_to_arm ON sale (opens_at) WHERE state = 'APPROVED';
CREATE INDEX sale_published ON sale (closes_at) WHERE state NOT IN ('DRAFT', 'SUBMITTED', 'REJECTED');
`;

// A trigger refuses changes of the audit log. Revoked rights would not stop the table's owner, which is this service.
const auditLogTableSql = `
CREATE TABLE audit_log (
  id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  at         timestamptz NOT NULL DEFAULT clock_timestamp(),
  account_id text NOT NULL,
  action     text NOT NULL,
  subject    text NOT NULL,
  reason     text,
  before     jsonb,
  after      jsonb
);
CREATE INDEX audit_log_of_subject ON audit_log (subject, id);
CREATE FUNCTION refuse_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  RAISE EXCEPTION 'the audit log is append-only';
END $$;
CREATE TRIGGER audit_log_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON audit_log
  FOR EACH STATEMENT EXECUTE FUNCTION refuse_change();
`;

/** Sales, the audit log of their changes, and the outbox. */
export const sale: Migration = {
  name: 'Sale1764000000000',
  sql: [saleTableSql, auditLogTableSql, outboxTableSql],
};
