import type { Migration } from '@floodgate/platform';

/** The mode of each sale, and whether its merchant was told of the draw. Running sales get their mode when the service starts. */
export const raffleNews: Migration = {
  name: 'RaffleNews1779000079202',
  sql: `
ALTER TABLE sale_news ADD COLUMN mode text NOT NULL DEFAULT 'race', ADD COLUMN told_draw boolean NOT NULL DEFAULT false`,
};
