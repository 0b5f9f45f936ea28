import type { Migration } from '@floodgate/platform';

/** Blocks that can be lifted, entries for which a raffle was called off, and wins that outlast a declined payment. */
export const addEntryStanding: Migration = {
  name: 'AddEntryStanding1779000079201',
  sql: `
      -- The newest change of the block list for the entrant. 'infinity': until an operator lifts the block.
      ALTER TABLE raffle_entry ADD COLUMN blocked_until timestamptz, ADD COLUMN block_version bigint;
      -- The highest number for which the raffle was called off. Written when the losers are told of the end.
      ALTER TABLE raffle_item ADD COLUMN called_off_until int;
      UPDATE sale SET after_decline = 'retry' WHERE sale_id IN (SELECT sale_id FROM raffle);
    `,
};
