import type { Migration } from '@floodgate/platform';

/** What a partner such as Douyin needs: reports of redeemed vouchers, refunds without codes, retries, and one token. */
export const addPartnerSettlement: Migration = {
  name: 'AddPartnerSettlement1772000060301',
  sql: `
      ALTER TABLE partner ADD COLUMN store_id text;
      ALTER TABLE partner_order
        -- The vouchers whose redemption the partner has accepted.
        ADD COLUMN settled_rids text[] COLLATE "C" NOT NULL DEFAULT '{}',
        -- In the sequence of rids: the partner's id of each voucher that it has named without a code, otherwise null.
        ADD COLUMN aliases text[] NOT NULL DEFAULT '{}';
      -- The call that may be repeated with this nonce. Null: none.
      ALTER TABLE partner_nonce ADD COLUMN retried_call text;
      CREATE TABLE partner_token (
        -- A hash of the address of the API, the client key and the secret.
        app text COLLATE "C" PRIMARY KEY,
        -- The encrypted token. These three are null until the first one has arrived.
        key_id text,
        sealed bytea,
        expires_at timestamptz,
        -- When an instance last began to fetch a token, and why it failed.
        asked_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        last_error text
      )`,
};
