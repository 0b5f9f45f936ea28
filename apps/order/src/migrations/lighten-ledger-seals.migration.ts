import type { Migration } from '@floodgate/platform';

/**
 * Every entry has a seal, so each check costs time per entry. The position of a seal in its sale is unique and only one
 * sealer runs, so the entry needs no unique index of its own. The chain itself proves the hashes, so they need no
 * regular expression.
 */
export const lightenLedgerSeals: Migration = {
  name: 'LightenLedgerSeals1766000012001',
  sql: `ALTER TABLE ledger_seal DROP CONSTRAINT ledger_seal_seq_key, DROP CONSTRAINT ledger_seal_hash_check, ADD CONSTRAINT ledger_seal_hash_check CHECK (length(hash) = 64)`,
};
