import type { Migration } from '@floodgate/platform';

/** The waiting line of a sale: what its draw was computed from, and the places of the accounts, by pseudonym. */
export const createLineTables: Migration = {
  name: 'CreateLineTables1768000025001',
  sql: `
      CREATE TABLE sale_draw (
        sale_id text COLLATE "C" PRIMARY KEY,
        joined int NOT NULL CHECK (joined > 0),
        digest text NOT NULL,
        beacon jsonb
      );
      CREATE TABLE line_place (
        sale_id text COLLATE "C" NOT NULL,
        pseudonym text COLLATE "C" NOT NULL,
        in_draw boolean NOT NULL,
        number int CHECK (number > 0),
        PRIMARY KEY (sale_id, pseudonym)
      );
      COMMENT ON COLUMN line_place.number IS 'The last number by arrival; null: only the one of the draw, which follows from sale_draw.';
    `,
};
