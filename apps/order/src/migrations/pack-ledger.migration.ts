import type { Migration } from '@floodgate/platform';

/**
 * The entries of orders that are written together share one row. A row each, with two index entries, needed six times as many bytes
 * and most of the time of an order's transaction.
 *
 * The view `ledger` has a row per entry. It also accepts new ones, because the previous release reads and writes the ledger there.
 */
export const packLedger: Migration = {
  name: 'PackLedger1768000023102',
  sql: `
      -- Before Postgres 17, only a superuser can lock a table without this right.
      GRANT UPDATE ON ledger TO CURRENT_USER;
      LOCK TABLE ledger IN ACCESS EXCLUSIVE MODE;
      REVOKE UPDATE ON ledger FROM CURRENT_USER;
      -- Keeps the entries of earlier releases, and gets those about stock that operators put in or take out. Its key refuses to
      -- repeat them. The orders' own rows refuse to repeat the other entries: each order is created, paid and closed once.
      ALTER TABLE ledger RENAME TO ledger_row;
      CREATE TABLE ledger_batch (
        id bigint GENERATED ALWAYS AS IDENTITY,
        sale_id text COLLATE "C" NOT NULL,
        lane int NOT NULL,
        at timestamptz NOT NULL,
        count int NOT NULL CHECK (count BETWEEN 1 AND 4096),
        -- A line per entry: its kind, operation, item, quantity, and the free units after it. Ids without the sale's id that they
        -- begin with.
        lines text NOT NULL,
        -- For the job that seals new entries, the audit and the export.
        PRIMARY KEY (sale_id, id)
      );
      CREATE TRIGGER ledger_batch_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON ledger_batch
        FOR EACH STATEMENT EXECUTE FUNCTION reject_change();
      -- A batch has 4096 places in the order of all entries, and a row one. They begin after the last entry so far.
      SELECT setval('ledger_batch_id_seq', (SELECT last_value / 4096 + 1 FROM ledger_seq_seq));
      ALTER TABLE ledger_row ALTER seq DROP IDENTITY, ALTER seq SET DEFAULT nextval('ledger_batch_id_seq') * 4096;
      CREATE FUNCTION ledger_entries(sale_id text, id bigint, lines text)
        RETURNS TABLE (seq bigint, operation_id text, item_id text, entry text, quantity int, free_after int) LANGUAGE sql IMMUTABLE AS $$
        SELECT id * 4096 + l.place - 1, (CASE WHEN starts_with(l.parts[2], '.') THEN sale_id ELSE '' END || l.parts[2]) COLLATE "C",
          (CASE WHEN starts_with(l.parts[3], '-') THEN sale_id ELSE '' END || l.parts[3]) COLLATE "C", l.parts[1], l.parts[4]::int, l.parts[5]::int
        FROM (SELECT string_to_array(line, ' ') AS parts, place FROM unnest(string_to_array(lines, E'\\n')) WITH ORDINALITY AS u (line, place)) AS l $$;
      CREATE VIEW ledger AS
        SELECT seq, sale_id, lane, operation_id, item_id, entry, quantity, free_after, at FROM ledger_row
        UNION ALL SELECT e.seq, b.sale_id, b.lane, e.operation_id, e.item_id, e.entry, e.quantity, e.free_after, b.at
        FROM ledger_batch b CROSS JOIN LATERAL ledger_entries(b.sale_id, b.id, b.lines) AS e;
      CREATE FUNCTION keep_entry() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        INSERT INTO ledger_row (sale_id, lane, operation_id, item_id, entry, quantity, free_after, at)
          VALUES (NEW.sale_id, NEW.lane, NEW.operation_id, NEW.item_id, NEW.entry, NEW.quantity, NEW.free_after, NEW.at);
        RETURN NEW;
      END $$;
      CREATE TRIGGER ledger_entry_is_kept INSTEAD OF INSERT ON ledger FOR EACH ROW EXECUTE FUNCTION keep_entry();
      REVOKE UPDATE, DELETE, TRUNCATE ON ledger, ledger_batch FROM PUBLIC, CURRENT_USER;
    `,
};
