import type { Migration } from '@floodgate/platform';

/** A product can be taken off sale, as in a recall, while the rest of its sale goes on. */
export const addPulledProducts: Migration = {
  name: 'AddPulledProducts1799184187490',
  sql: [
    'ALTER TABLE sale_item ADD COLUMN pulled_by text',
    `COMMENT ON COLUMN sale_item.pulled_by IS 'Who has taken the item off sale: merchant or operator. Null while it is on sale.'`,
  ],
};
