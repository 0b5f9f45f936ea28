import type { Migration } from '@floodgate/platform';

/**
 * Finds the new entries of a sale without reading the old ones. A block range index over all sales was 0.9 µs per entry
 * cheaper to write. But the planner does not know how large a new sale is: it read the whole sale by the primary key
 * for each batch of seals.
 */
export const indexLedgerBySale: Migration = {
  name: 'IndexLedgerBySale1766000014001',
  // In this order readers wait only for a moment, not while the index is built.
  sql: 'CREATE INDEX ledger_by_sale ON ledger (sale_id, seq); DROP INDEX ledger_by_seq',
};
