import type { Migration } from '@floodgate/platform';

/** When each sale opens, so that exports can leave the order service to the buyers then. */
export const opening: Migration = {
  name: 'Opening1770000046410',
  sql: `
ALTER TABLE sale_recipient ADD COLUMN opens_at timestamptz;
CREATE INDEX sale_recipient_opening ON sale_recipient (opens_at)`,
};
