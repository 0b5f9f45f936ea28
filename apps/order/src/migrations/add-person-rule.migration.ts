import { letterCaseKeySql } from '@floodgate/contracts';
import type { Migration } from '@floodgate/platform';

/** How each sale counts people, and one waiting wish for each person. The defaults are for the rows of earlier releases. */
export const addPersonRule: Migration = {
  name: 'AddPersonRule1777000077102',
  sql: `
      ALTER TABLE sale ADD COLUMN person_rule text NOT NULL DEFAULT 'letter-case';
      -- The key of the person by the sale's rule. Null in wishes of earlier releases, and after an erasure.
      ALTER TABLE wish ADD COLUMN person text COLLATE "C";
      CREATE UNIQUE INDEX wish_of_key ON wish (sale_id, coalesce(person, ${letterCaseKeySql('account_id')})) WHERE rid IS NULL;
      -- Earlier releases still read by this index. As a unique one, it would take two ids that differ only in letter case for one person.
      DROP INDEX wish_of_person;
      CREATE INDEX wish_of_person ON wish (sale_id, ${letterCaseKeySql('account_id')}) WHERE rid IS NULL;
    `,
};
