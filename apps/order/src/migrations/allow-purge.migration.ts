import type { Migration } from '@floodgate/platform';

/**
 * Stripe finds its objects only by its own ids, so a late refund needs the stored session. It is deleted together with
 * the payment's row in `purged_payment`.
 */
const forgetSessionSql = `
  CREATE FUNCTION forget_session() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
  BEGIN
    DELETE FROM stripe_session s USING gone WHERE s.payment_id = gone.payment_id;
    RETURN NULL;
  END $$;
  CREATE TRIGGER forget_session AFTER DELETE ON purged_payment REFERENCING OLD TABLE AS gone
    FOR EACH STATEMENT EXECUTE FUNCTION forget_session();`;

// The first trigger of the ledger runs before the statement and cannot see which rows are deleted. So it allows every
// deletion for which the purge has set `floodgate.purging`. The second trigger sees the deleted rows, and checks that
// their sale is purged.
const rejectionSql = `
  CREATE OR REPLACE FUNCTION reject_change() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF TG_OP = 'DELETE' AND TG_TABLE_NAME IN ('ledger_row', 'ledger_batch', 'ledger_chain') AND current_setting('floodgate.purging', true) = 'on' THEN
      RETURN NULL;
    END IF;
    RAISE EXCEPTION '% is append-only', TG_TABLE_NAME USING ERRCODE = 'FG010';
  END $$;
  CREATE FUNCTION keep_unless_purged() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
  BEGIN
    IF EXISTS (SELECT FROM gone WHERE NOT EXISTS (SELECT FROM sale_purge p WHERE p.sale_id = gone.sale_id)) THEN
      RAISE EXCEPTION 'rows of % are deleted only with all records of their sale', TG_TABLE_NAME USING ERRCODE = TG_ARGV[0];
    END IF;
    RETURN NULL;
  END $$;
  CREATE TRIGGER ledger_row_stays AFTER DELETE ON ledger_row REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION keep_unless_purged('FG010');
  CREATE TRIGGER ledger_batch_stays AFTER DELETE ON ledger_batch REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION keep_unless_purged('FG010');
  CREATE TRIGGER ledger_chain_stays AFTER DELETE ON ledger_chain REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION keep_unless_purged('FG010');
  DROP TRIGGER orders_stay ON orders;
  CREATE TRIGGER orders_stay AFTER DELETE ON orders REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION keep_unless_purged('FG011');
  DROP TRIGGER stock_change_stays ON stock_change;
  CREATE TRIGGER stock_change_stays BEFORE UPDATE ON stock_change FOR EACH ROW EXECUTE FUNCTION check_stock_change();
  CREATE TRIGGER stock_change_is_kept AFTER DELETE ON stock_change REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION keep_unless_purged('FG012');`;

/**
 * The records of a sale can be deleted together, once its export was checked. Ledger, orders and stock changes refuse
 * every other deletion.
 */
export const allowPurge: Migration = {
  name: 'AllowPurge1768000026001',
  sql: [
    `
      -- Stays, so that the sale's id is never used again. The end of the chain says which export proves the sale.
      CREATE TABLE sale_purge (
        sale_id text COLLATE "C" PRIMARY KEY,
        entries int NOT NULL,
        head text NOT NULL,
        purged_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        -- Null until all rows are deleted.
        done_at timestamptz,
        -- When another instance may continue.
        next_attempt_at timestamptz NOT NULL DEFAULT '-infinity'
      );
      CREATE INDEX sale_purge_to_do ON sale_purge (next_attempt_at) WHERE done_at IS NULL;
      -- Payments of purged sales that ended without money. If a provider captures one later, the money is given back.
      CREATE TABLE purged_payment (
        payment_id text COLLATE "C" PRIMARY KEY,
        provider text NOT NULL,
        purged_at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
      CREATE INDEX purged_payment_by_age ON purged_payment USING brin (purged_at);
      -- Finds the notices of a sale's payments: they came while the sale sold, or soon after.
      CREATE INDEX payment_event_by_time ON payment_event USING brin (received_at);
    `,
    forgetSessionSql,
    rejectionSql,
  ],
};
