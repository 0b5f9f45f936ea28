import type { Migration } from '@floodgate/platform';

/** Which wishes can be verified. Instances of earlier releases may commit a wish after one with a higher number has got units. */
export const addWishSequence: Migration = {
  name: 'AddWishSequence1775000068401',
  sql: `
      -- The wish was committed before the next one with this mark got its number.
      ALTER TABLE wish ADD COLUMN in_sequence boolean NOT NULL DEFAULT false`,
};
