import type { Migration } from '@floodgate/platform';

/** How many orders each person of the support has changed on the last day on which there was a change. */
export const addSupportDay: Migration = {
  name: 'AddSupportDay1769000046002',
  sql: `
      CREATE TABLE support_day (
        account_id text COLLATE "C" PRIMARY KEY,
        -- In UTC.
        day date NOT NULL,
        changes int NOT NULL
      )`,
};
