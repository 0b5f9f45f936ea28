import type { Migration } from '@floodgate/platform';

/** Raffles and their entries. A transaction that changes entries locks the row of their raffle first, before the lane. */
export const addRaffles: Migration = {
  name: 'AddRaffles1775000068101',
  sql: `
      -- Null: the sale is no raffle.
      ALTER TABLE sale ADD COLUMN entries_close_at_ms bigint;
      CREATE TABLE raffle (
        sale_id text COLLATE "C" PRIMARY KEY,
        -- These five are written together, when the list is closed.
        closed_at timestamptz,
        entries int,
        digest text,
        round jsonb,
        -- The first pseudonym on each page of the list.
        page_starts text[],
        -- When an operator allowed a draw without the round.
        go_ahead_at timestamptz,
        drawn_at timestamptz,
        -- Null after the draw: it was made without the round.
        beacon jsonb,
        -- The result that the losers are being told, and the last pseudonym that has got it. Null: all have.
        telling text NOT NULL DEFAULT 'drawn' CHECK (telling IN ('drawn', 'over')),
        told_until text COLLATE "C" DEFAULT ''
      ) WITH (fillfactor = 50);
      CREATE INDEX raffle_unfinished ON raffle (sale_id) WHERE telling = 'drawn' OR told_until IS NOT NULL;
      -- The entries that have chosen an item, so that no request counts them.
      CREATE TABLE raffle_item (
        sale_id text COLLATE "C" NOT NULL,
        item_id text COLLATE "C" NOT NULL,
        entries int NOT NULL,
        PRIMARY KEY (sale_id, item_id)
      ) WITH (fillfactor = 50);
      CREATE TABLE raffle_entry (
        sale_id text COLLATE "C" NOT NULL,
        pseudonym text COLLATE "C" NOT NULL,
        account_id text COLLATE "C" NOT NULL,
        -- Null after an erasure.
        mailbox text COLLATE "C",
        -- Of the first request. Empty if the sale has no limit per address.
        ip_hash text COLLATE "C" NOT NULL DEFAULT '',
        item_id text COLLATE "C" NOT NULL,
        entered_at timestamptz NOT NULL,
        -- The rank in the draw: among all entries, and among those for the same item.
        number int,
        place int,
        -- The order that the entry has won.
        rid text COLLATE "C",
        out_reason text CHECK (out_reason IN ('withdrawn', 'blocked', 'erased')),
        out_at timestamptz,
        PRIMARY KEY (sale_id, pseudonym),
        UNIQUE (mailbox, sale_id),
        CHECK (rid IS NULL OR number IS NOT NULL AND out_reason IS NULL)
      );
      CREATE INDEX raffle_entry_of_address ON raffle_entry (ip_hash, sale_id) WHERE ip_hash <> '' AND number IS NULL;
      CREATE INDEX raffle_entry_waiting ON raffle_entry (sale_id, item_id, number) WHERE number IS NOT NULL AND rid IS NULL AND out_reason IS NULL;
      CREATE INDEX raffle_entry_won ON raffle_entry (sale_id, item_id, number) WHERE rid IS NOT NULL;
      CREATE INDEX raffle_entry_out ON raffle_entry (sale_id, item_id, number) WHERE out_reason IS NOT NULL;
    `,
};
