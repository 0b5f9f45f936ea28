import type { Migration } from '@floodgate/platform';

/** Whether a sale needs a code for every unit of its vouchers before it is armed. */
export const saleCodes: Migration = {
  name: 'SaleCodes1767000019001',
  sql: "ALTER TABLE sale ADD COLUMN codes text CHECK (codes = 'all')",
};
