import type { Migration } from '@floodgate/platform';

/**
 * The hash chain of the ledger. A job writes it into separate tables, so that orders do not wait for it. The number of
 * an entry is its position in its sale. `lane_item.entries` counts the entries in the same UPDATE as the counters. So
 * the job finds unsealed entries without reading the ledger, and an audit notices missing entries at the end.
 */
export const addLedgerSeals: Migration = {
  name: 'AddLedgerSeals1765000009001',
  sql: `
      ALTER TABLE lane_item ADD COLUMN entries int NOT NULL DEFAULT 0;
      UPDATE lane_item s SET entries = c.entries FROM (SELECT sale_id, lane, item_id, count(*) AS entries FROM ledger GROUP BY 1, 2, 3) AS c
        WHERE s.sale_id = c.sale_id AND s.lane = c.lane AND s.item_id = c.item_id;
      -- Rows are stored in the order of seq, because none is ever changed. So a block range index of a few bytes per
      -- megabyte finds the newest entries; a tree would slow down every INSERT.
      CREATE INDEX ledger_by_seq ON ledger USING brin (seq) WITH (pages_per_range = 32, autosummarize = on);
      CREATE TABLE ledger_seal (
        sale_id text COLLATE "C" NOT NULL,
        number int NOT NULL CHECK (number > 0),
        seq bigint NOT NULL UNIQUE,
        hash text NOT NULL CHECK (hash ~ '^[0-9a-f]{64}$'),
        PRIMARY KEY (sale_id, number)
      );
      CREATE TRIGGER ledger_seal_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON ledger_seal
        FOR EACH STATEMENT EXECUTE FUNCTION reject_change();
      -- How far each lane is sealed. The entries of a lane commit in the order of seq, because their transactions hold
      -- the lane's lock.
      CREATE TABLE ledger_sealed (
        sale_id text COLLATE "C" NOT NULL,
        lane int NOT NULL,
        entries int NOT NULL,
        seq bigint NOT NULL,
        PRIMARY KEY (sale_id, lane)
      ) WITH (fillfactor = 50);
      -- The service owns these tables. The triggers stop it from changing them; the missing rights stop it if the
      -- triggers are disabled.
      REVOKE UPDATE, DELETE, TRUNCATE ON ledger, ledger_seal FROM PUBLIC, CURRENT_USER;
    `,
};
