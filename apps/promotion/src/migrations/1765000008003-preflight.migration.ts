import type { Migration } from '@floodgate/platform';

/** When a failed checklist last delayed the arming of a sale, and who edited the sale last. */
export const preflight: Migration = {
  name: 'Preflight1765000008003',
  sql: `
      ALTER TABLE sale ADD COLUMN held_back_at timestamptz, ADD COLUMN edited_by text;
      UPDATE sale SET edited_by = merchant_id;
      ALTER TABLE sale ALTER COLUMN edited_by SET NOT NULL;
    `,
};
