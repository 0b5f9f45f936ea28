import type { Migration } from '@floodgate/platform';

/** A login mail has a link, is for buyers or for staff, and counts for a person. The table has only the rows of one day. */
export const loginLink: Migration = {
  name: 'LoginLink1777000077500',
  sql: `
ALTER TABLE login_code
  ADD COLUMN person    text COLLATE "C",
  ADD COLUMN link_hash bytea,
  ADD COLUMN is_staff  boolean NOT NULL DEFAULT false;
CREATE INDEX login_code_person ON login_code (person) WHERE person IS NOT NULL`,
};
