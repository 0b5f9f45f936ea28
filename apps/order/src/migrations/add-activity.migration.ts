import type { Migration } from '@floodgate/platform';

/** Sessions of an activity, and the units that move from one to the next. */
export const addActivity: Migration = {
  name: 'AddActivity1769000045021',
  sql: `
      ALTER TABLE sale ADD COLUMN activity_id text COLLATE "C";
      CREATE INDEX sale_of_activity ON sale (activity_id, opens_at_ms) WHERE activity_id IS NOT NULL;
      ALTER TABLE sale_item
        -- Unsold units that later sessions have got.
        ADD COLUMN passed_on int NOT NULL DEFAULT 0,
        -- Units that came from earlier sessions. The quota contains them.
        ADD COLUMN received int NOT NULL DEFAULT 0`,
};
