import type { Migration } from '@floodgate/platform';

/** Staff find an order by the last six characters of its id. */
export const shortNumber: Migration = {
  name: 'ShortNumber1772000059400',
  sql: 'CREATE INDEX sold_order_by_short_number ON sold_order (lower(right(rid, 6) COLLATE "C"))',
};
