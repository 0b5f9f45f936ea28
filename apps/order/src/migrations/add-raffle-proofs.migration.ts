import type { Migration } from '@floodgate/platform';

/** What proves a raffle of format 2: the terms of its draw, the Merkle tree of its list, and the witness's time stamp. */
export const addRaffleProofs: Migration = {
  name: 'AddRaffleProofs1779000079101',
  sql: `
      ALTER TABLE raffle
        -- Null: an earlier release has approved the raffle.
        ADD COLUMN terms jsonb,
        -- These two are written when the list is closed.
        ADD COLUMN root text,
        ADD COLUMN closing jsonb,
        -- The token in base64, and its time.
        ADD COLUMN stamp text,
        ADD COLUMN stamped_at timestamptz;
      -- The list in blocks of equal size. The lower part of a path is computed from the entries of one block.
      CREATE TABLE raffle_block (
        sale_id text COLLATE "C" NOT NULL,
        -- The first pseudonym of the block.
        start text COLLATE "C" NOT NULL,
        -- From 0.
        number int NOT NULL,
        -- The hashes from the block's root to the list's root.
        path bytea NOT NULL,
        PRIMARY KEY (sale_id, start)
      );
    `,
};
