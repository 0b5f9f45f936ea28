import type { Migration } from '@floodgate/platform';

/** What is known of a payment's trade at Alipay or WeChat Pay. */
export const addWalletTrades: Migration = {
  name: 'AddWalletTrades1770000047201',
  sql: 'ALTER TABLE payment ADD COLUMN wallet jsonb',
};
