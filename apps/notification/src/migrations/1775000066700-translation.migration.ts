import type { Migration } from '@floodgate/platform';

/** A buyer's language other than English and Chinese. It is not in `language`, because the previous release could not write that mail. */
export const translation: Migration = {
  name: 'Translation1775000066700',
  sql: 'ALTER TABLE buyer_contact ADD COLUMN translation text',
};
