import type { Migration } from '@floodgate/platform';

/** Counts submissions, so that the approval of a resubmitted sale must name its version. Only unapproved sales need their history. */
export const submissions: Migration = {
  name: 'Submissions1799172539018',
  sql: [
    'ALTER TABLE sale ADD COLUMN submissions integer NOT NULL DEFAULT 0',
    `UPDATE sale SET submissions = (SELECT count(*) FROM audit_log WHERE subject = sale.id AND action = 'submit')
     WHERE state IN ('DRAFT', 'SUBMITTED', 'REJECTED')`,
  ],
};
