import type { Migration } from '@floodgate/platform';

/** Payments name shop and goods. Existing payments get no description, because their providers know them without one. */
export const addPaymentDescriptions: Migration = {
  name: 'AddPaymentDescriptions1772000060401',
  sql: `
      ALTER TABLE sale ADD COLUMN shop_name text;
      ALTER TABLE payment ADD COLUMN description text`,
};
