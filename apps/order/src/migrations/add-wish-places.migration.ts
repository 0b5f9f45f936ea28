import type { Migration } from '@floodgate/platform';

/** The waitlist follows the numbers of the waiting line. */
export const addWishPlaces: Migration = {
  name: 'AddWishPlaces1798677200000',
  sql: `
      -- Lower values get units first. Entries that exist already get 0, so they keep their places.
      ALTER TABLE wish ADD COLUMN line_number int NOT NULL DEFAULT 0,
        -- The highest number that an entry of the sale had when this one got units. Null if an earlier release served it.
        ADD COLUMN newest_when_served bigint;
      -- Earlier releases know no number, so the entries that they add from now on come last.
      ALTER TABLE wish ALTER COLUMN line_number SET DEFAULT 2147483647;
      CREATE INDEX wish_by_place ON wish (sale_id, line_number, number) WHERE rid IS NULL;
      CREATE INDEX wish_by_item_and_place ON wish (sale_id, item_id, line_number, number) WHERE rid IS NULL`,
};
