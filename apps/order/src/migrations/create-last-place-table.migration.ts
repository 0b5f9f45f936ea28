import type { Migration } from '@floodgate/platform';

/** For each item, the highest number of the waiting line that reserved it. */
export const createLastPlaceTable: Migration = {
  name: 'CreateLastPlaceTable1798677100000',
  sql: `
      CREATE TABLE last_place (
        sale_id text COLLATE "C" NOT NULL,
        item_id text COLLATE "C" NOT NULL,
        number int NOT NULL CHECK (number > 0),
        PRIMARY KEY (sale_id, item_id)
      )`,
};
