import type { Migration } from '@floodgate/platform';

/** Activities: several sales under one name. `request_key` and `request_body` are those of the request that made the activity. */
export const activity: Migration = {
  name: 'Activity1769000045010',
  sql: `
      CREATE TABLE activity (id text PRIMARY KEY, title text NOT NULL, request_key text UNIQUE, request_body text);
      ALTER TABLE sale ADD COLUMN activity_id text REFERENCES activity;
      CREATE INDEX sale_of_activity ON sale (activity_id) WHERE activity_id IS NOT NULL`,
};
