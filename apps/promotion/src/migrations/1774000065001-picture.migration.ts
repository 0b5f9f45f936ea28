import type { Migration } from '@floodgate/platform';

/** Uploaded pictures. Their content is stored without compression, so that Postgres can read a part without the rest. */
export const picture: Migration = {
  name: 'Picture1774000065001',
  sql: `
      CREATE TABLE picture (
        name text NOT NULL,
        merchant_id text NOT NULL,
        number bigint GENERATED ALWAYS AS IDENTITY,
        type text NOT NULL,
        bytes integer NOT NULL,
        content bytea NOT NULL,
        uploaded_at timestamptz NOT NULL DEFAULT now(),
        used_at timestamptz NOT NULL DEFAULT now(),
        PRIMARY KEY (name, merchant_id)
      );
      ALTER TABLE picture ALTER COLUMN content SET STORAGE EXTERNAL;
      CREATE INDEX picture_of_merchant ON picture (merchant_id, number) INCLUDE (bytes);
      CREATE INDEX picture_by_use ON picture (used_at)`,
};
