import type { Migration } from '@floodgate/platform';

/** The free texts of the audit log. An entry has only the text's hash, so the text can be deleted and the chain stays valid. */
export const auditText: Migration = {
  name: 'AuditText1772000059303',
  sql: `
      CREATE TABLE audit_text (token text PRIMARY KEY, subject text COLLATE "C" NOT NULL, salt text NOT NULL, text text NOT NULL);
      CREATE INDEX audit_text_of_subject ON audit_text (subject);
      -- The orders, payments and dead letters of erased people. Later texts about them are not stored.
      CREATE TABLE erased_subject (subject text PRIMARY KEY)`,
};
