import type { Migration } from '@floodgate/platform';

/** Lets `body` be null, because the text of a message is deleted after its delivery. */
export const buyerMessageBody: Migration = {
  name: 'BuyerMessageBody1766000003000',
  sql: 'ALTER TABLE buyer_message ALTER COLUMN body DROP NOT NULL',
};
