import type { Migration } from '@floodgate/platform';

/** A reminder goes out as an email or as an event for the shop. The indexes keep the two apart, so neither sender reads the other's rows. */
export const reminderChannel: Migration = {
  name: 'ReminderChannel1799183946227',
  sql: `
ALTER TABLE reminder ADD COLUMN channel text NOT NULL DEFAULT 'email';
DROP INDEX reminder_waiting, reminder_told;
CREATE INDEX reminder_waiting ON reminder (sale_id, channel, claimed_until) WHERE state = 'waiting' AND NOT is_stopped;
CREATE INDEX reminder_told ON reminder (sale_id, channel, told_opens_at)
  WHERE told_opens_at IS NOT NULL AND state IN ('waiting', 'sent') AND NOT is_stopped`,
};
