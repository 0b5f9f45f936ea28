import type { Migration } from '@floodgate/platform';

/** A sale's limit of unpaid reservations, and the abandoned orders that staff have taken out of the count. */
export const addUnpaidLimit: Migration = {
  name: 'AddUnpaidLimit1775000066601',
  sql: `
      ALTER TABLE sale ADD COLUMN unpaid_max int;
      CREATE TABLE forgiven_order (
        sale_id text COLLATE "C" NOT NULL,
        rid text COLLATE "C" NOT NULL,
        PRIMARY KEY (sale_id, rid)
      )`,
};
