import type { Migration } from '@floodgate/platform';

/** Every version of the merchants' texts about terms and withdrawal, under its SHA-256. */
export const termsText: Migration = {
  name: 'TermsText1778000078401',
  sql: 'CREATE TABLE terms_text (id text PRIMARY KEY, text text NOT NULL)',
};
