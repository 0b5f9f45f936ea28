import type { Migration } from '@floodgate/platform';

/** What a merchant's new sales start with. It is not in `shop.profile`, which is public, and which each `save-shop` replaces. */
export const saleDefaults: Migration = {
  name: 'SaleDefaults1781000081201',
  sql: 'CREATE TABLE sale_defaults (merchant_id text PRIMARY KEY, defaults jsonb NOT NULL)',
};
