import type { Migration } from '@floodgate/platform';

/**
 * Entries that are sealed together share one row: a row and an index entry per seal cost as much as reading and hashing
 * the entry. The view `ledger_seal` still has a row per seal and accepts new ones, because the previous release reads
 * and writes the chain there, during the upgrade and after a downgrade.
 */
export const batchLedgerSeals: Migration = {
  name: 'BatchLedgerSeals1766000014002',
  sql: `
      -- Before Postgres 17, only a superuser can lock a table without this right.
      GRANT UPDATE ON ledger_seal TO CURRENT_USER;
      LOCK TABLE ledger_seal IN ACCESS EXCLUSIVE MODE;
      CREATE TABLE ledger_chain (
        sale_id text COLLATE "C" NOT NULL,
        first int NOT NULL CHECK (first > 0),
        seqs bigint[] NOT NULL CHECK (cardinality(seqs) > 0),
        hashes bytea[] NOT NULL CHECK (cardinality(hashes) = cardinality(seqs)),
        -- Only one of two concurrent writers can continue the chain after the same entry.
        PRIMARY KEY (sale_id, first)
      );
      -- Hashes cannot be compressed.
      ALTER TABLE ledger_chain ALTER hashes SET STORAGE EXTERNAL;
      INSERT INTO ledger_chain (sale_id, first, seqs, hashes)
        SELECT sale_id, min(number), array_agg(seq ORDER BY number), array_agg(decode(hash, 'hex') ORDER BY number) FROM ledger_seal GROUP BY sale_id, (number - 1) / 5000;
      DROP TABLE ledger_seal;
      CREATE TRIGGER ledger_chain_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON ledger_chain
        FOR EACH STATEMENT EXECUTE FUNCTION reject_change();
      REVOKE UPDATE, DELETE, TRUNCATE ON ledger_chain FROM PUBLIC, CURRENT_USER;
      CREATE VIEW ledger_seal AS SELECT c.sale_id, c.first + s.place::int - 1 AS number, s.seq, encode(s.hash, 'hex') AS hash
        FROM ledger_chain c CROSS JOIN LATERAL unnest(c.seqs, c.hashes) WITH ORDINALITY AS s (seq, hash, place);
      CREATE FUNCTION keep_seal() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        INSERT INTO ledger_chain VALUES (NEW.sale_id, NEW.number, ARRAY[NEW.seq], ARRAY[decode(NEW.hash, 'hex')]);
        RETURN NEW;
      END $$;
      CREATE TRIGGER ledger_seal_is_kept INSTEAD OF INSERT ON ledger_seal FOR EACH ROW EXECUTE FUNCTION keep_seal();
      REVOKE UPDATE, DELETE, TRUNCATE ON ledger_seal FROM PUBLIC, CURRENT_USER;
    `,
};
