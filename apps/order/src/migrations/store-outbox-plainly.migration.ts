import type { Migration } from '@floodgate/platform';

/** Messages stay in the outbox only for moments, so compressing them would cost more than it saves. */
export const storeOutboxPlainly: Migration = {
  name: 'StoreOutboxPlainly1768000027001',
  sql: 'ALTER TABLE outbox ALTER COLUMN body SET STORAGE EXTERNAL',
};
