import type { Migration } from '@floodgate/platform';

/** Whether each buyer can buy in only one session of an activity. */
export const oneSession: Migration = {
  name: 'OneSession1769000045011',
  sql: 'ALTER TABLE activity ADD COLUMN one_session_per_buyer boolean NOT NULL DEFAULT false',
};
