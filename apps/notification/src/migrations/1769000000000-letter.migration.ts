import type { Migration } from '@floodgate/platform';

/** What a friendly message needs: the items of each sale, and the time zone of each buyer. */
export const letter: Migration = {
  name: 'Letter1769000000000',
  sql: `
-- goods: the items with their titles and units. document_version: the version of the sale that title, times and items are from.
-- Both are null for sales that an earlier release stored.
ALTER TABLE digest_sale ADD COLUMN goods jsonb, ADD COLUMN document_version integer;
ALTER TABLE buyer_contact ADD COLUMN time_zone text;
-- The parts of the message. Null for messages of an earlier release, which have only a body.
ALTER TABLE buyer_message ADD COLUMN letter jsonb`,
};
