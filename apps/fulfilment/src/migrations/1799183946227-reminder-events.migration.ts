import type { Migration } from '@floodgate/platform';

/** A sale can move more than once, so its version tells a new event about a reminder from a repeated message. */
export const reminderEvents: Migration = {
  name: 'ReminderEvents1799183946227',
  sql: `ALTER TABLE opt_in_event ADD COLUMN sale_version integer`,
};
