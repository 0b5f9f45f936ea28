import type { Migration } from '@floodgate/platform';

/**
 * The accounts that may buy in a restricted sale, stored only as hashes of eight bytes (`audienceHash`). Members come from the merchant's
 * lists, which are fixed when the sale is submitted. Guests join with a code, from the approval on.
 */
export const audience: Migration = {
  name: 'Audience1765000008004',
  sql: `
      ALTER TABLE sale ADD COLUMN audience jsonb;
      CREATE TABLE audience_member (
        sale_id text NOT NULL,
        hash    bigint NOT NULL,
        PRIMARY KEY (sale_id, hash)
      );
      CREATE TABLE audience_guest (
        sale_id   text NOT NULL,
        hash      bigint NOT NULL,
        -- Assigned under the lock of the sale's guests, so that a reader of all guests up to a number has missed none.
        seq       bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
        PRIMARY KEY (sale_id, hash)
      );
      CREATE INDEX audience_guest_in_order ON audience_guest (sale_id, seq);
      CREATE TABLE audience_code (
        sale_id text NOT NULL,
        -- HMAC of the code with the sale's secret.
        code    text NOT NULL,
        uses    integer NOT NULL,
        used    integer NOT NULL DEFAULT 0,
        PRIMARY KEY (sale_id, code),
        CONSTRAINT not_used_up CHECK (used >= 0 AND used <= uses)
      );
    `,
};
