import type { Migration } from '@floodgate/platform';

/** A first-come sale must never get a queue. */
export const addFirstCome: Migration = {
  name: 'AddFirstCome1799060005000',
  sql: 'ALTER TABLE sale ADD COLUMN first_come boolean NOT NULL DEFAULT false',
};
