import type { Migration } from '@floodgate/platform';

/** A person gets one reminder of a sale. Those of earlier releases have no key, and stay one for each account. */
export const reminderPerson: Migration = {
  name: 'ReminderPerson1777000077103',
  sql: `
ALTER TABLE reminder ADD COLUMN person text COLLATE "C";
CREATE UNIQUE INDEX reminder_of_person ON reminder (sale_id, person) WHERE person IS NOT NULL`,
};
