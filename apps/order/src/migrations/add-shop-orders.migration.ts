import type { Migration } from '@floodgate/platform';

/** A shop's server places, confirms and releases orders under its own numbers. A release can arrive before its order exists. */
export const addShopOrders: Migration = {
  name: 'AddShopOrders1799174428021',
  sql: [
    `CREATE TABLE shop_order (
      order_number text COLLATE "C" NOT NULL,
      merchant_id text NOT NULL,
      sale_id text COLLATE "C",
      rid text COLLATE "C",
      released_at timestamptz,
      PRIMARY KEY (order_number, merchant_id),
      CHECK (rid IS NOT NULL OR released_at IS NOT NULL))`,
    'CREATE INDEX shop_order_of_sale ON shop_order (sale_id)',
    'ALTER TABLE orders ADD COLUMN shop_order_number text',
  ],
};
