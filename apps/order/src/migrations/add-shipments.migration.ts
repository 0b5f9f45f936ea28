import type { Migration } from '@floodgate/platform';

/** The orders whose goods are on their way to the buyer. */
export const addShipments: Migration = {
  name: 'AddShipments1769000046301',
  sql: `
      CREATE TABLE shipment (
        sale_id     text COLLATE "C" NOT NULL,
        rid         text COLLATE "C" NOT NULL,
        created_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
        PRIMARY KEY (sale_id, rid)
      )`,
};
