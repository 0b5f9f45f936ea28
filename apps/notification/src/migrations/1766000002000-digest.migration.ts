import type { Migration } from '@floodgate/platform';

/** The sales, and which digests of each were sent. Only the instance that inserts the row of a digest sends the digest. */
export const digest: Migration = {
  name: 'Digest1766000002000',
  sql: [
    `CREATE TABLE digest_sale (
      sale_id   text PRIMARY KEY,
      version   integer NOT NULL,
      state     text NOT NULL,
      -- Null until the sale itself has arrived, which a later change of state may overtake.
      title     text,
      opens_at  timestamptz,
      closes_at timestamptz,
      units     integer,
      items     integer,
      -- Its last digest was sent.
      done      boolean NOT NULL DEFAULT false
    )`,
    'CREATE INDEX digest_sale_open ON digest_sale (opens_at) WHERE NOT done',
    `CREATE TABLE digest (
      sale_id  text NOT NULL,
      occasion text NOT NULL,
      told_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
      PRIMARY KEY (sale_id, occasion)
    )`,
  ],
};
