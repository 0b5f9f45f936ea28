import type { Migration } from '@floodgate/platform';

/** Whether the buyers of a sale pay when they collect the goods: their messages say something else. */
export const pickup: Migration = {
  name: 'Pickup1770000047000',
  sql: 'ALTER TABLE digest_sale ADD COLUMN is_pickup boolean NOT NULL DEFAULT false',
};
