import type { Migration } from '@floodgate/platform';

/**
 * The accounts behind the pseudonyms of the audit log. An entry never changes, so it names people only by a pseudonym. When the pseudonym's
 * row in this table is deleted, the entry is anonymous, and its hash is still valid.
 */
export const pseudonym: Migration = {
  name: 'Pseudonym1768000023011',
  sql: 'CREATE TABLE pseudonym (account_id text PRIMARY KEY, pseudonym text NOT NULL UNIQUE)',
};
