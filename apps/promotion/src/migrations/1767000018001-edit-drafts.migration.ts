import type { Migration } from '@floodgate/platform';

/** Stores the numbers of removed items, why a sale was rejected, and whether a sale was withdrawn before it opened. */
export const editDrafts: Migration = {
  name: 'EditDrafts1767000018001',
  sql: `
      ALTER TABLE sale
        ADD COLUMN former_items jsonb NOT NULL DEFAULT '[]',
        ADD COLUMN rejection_reason text,
        ADD COLUMN never_opened boolean NOT NULL DEFAULT false;
      UPDATE sale SET rejection_reason =
        (SELECT reason FROM audit_log WHERE subject = sale.id AND action = 'reject' ORDER BY id DESC LIMIT 1)
      WHERE state = 'REJECTED';
      -- The withdrawal is the last change of a sale.
      UPDATE sale SET never_opened = true WHERE state = 'WITHDRAWN' AND updated_at < opens_at;
    `,
};
