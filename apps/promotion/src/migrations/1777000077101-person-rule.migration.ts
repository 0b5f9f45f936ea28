import type { Migration } from '@floodgate/platform';

/**
 * How each sale counts people. The default is for the sales that earlier releases have made, or still make. A draft takes the new rule,
 * unless its audience is stored under the old keys.
 */
export const personRule: Migration = {
  name: 'PersonRule1777000077101',
  sql: `
      ALTER TABLE sale ADD COLUMN person_rule text NOT NULL DEFAULT 'letter-case';
      UPDATE sale SET person_rule = 'mailbox' WHERE state IN ('DRAFT', 'SUBMITTED', 'REJECTED') AND audience IS NULL;
    `,
};
