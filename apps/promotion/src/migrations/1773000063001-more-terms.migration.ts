import type { Migration } from '@floodgate/platform';

/** The terms of a sale that have no column of their own. With a constant default, Postgres does not rewrite the table. */
export const moreTerms: Migration = {
  name: 'MoreTerms1773000063001',
  sql: `ALTER TABLE sale ADD COLUMN more_terms jsonb NOT NULL DEFAULT '{}'`,
};
