import type { Migration } from '@floodgate/platform';

/** Sales partners, their orders, and what is left to do for these. */
export const addPartners: Migration = {
  name: 'AddPartners1770000049001',
  sql: `
      CREATE TABLE partner (
        name text COLLATE "C" PRIMARY KEY,
        merchant_id text NOT NULL,
        dialect text NOT NULL,
        sku_ids text[] NOT NULL,
        callback_url text,
        client_key text,
        -- The encrypted secrets. Null: the partner was removed. The row stays, so that no other merchant gets its orders.
        key_id text,
        sealed bytea,
        saved_by text NOT NULL,
        saved_at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
      CREATE INDEX partner_of_merchant ON partner (merchant_id);
      CREATE TABLE partner_order (
        partner text COLLATE "C" NOT NULL,
        order_id text COLLATE "C" NOT NULL,
        state text NOT NULL CHECK (state IN ('PRE_ORDERED', 'REFUSED', 'ISSUING', 'ISSUED', 'FAILED', 'CANCELLED')),
        reason text,
        -- Null: the order was cancelled before any other call.
        sku_id text,
        quantity int NOT NULL,
        -- These four are null if no sale has the SKU.
        sale_id text COLLATE "C",
        item_id text,
        lane int,
        account_id text,
        -- Our order of each voucher, and the code that it got first.
        rids text[] COLLATE "C" NOT NULL,
        code_ids bigint[] NOT NULL DEFAULT '{}',
        -- What the buyer paid for all vouchers, if the partner has said it: { amount, currency }.
        paid jsonb,
        created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        -- When the partner first asked for the codes.
        asked_at timestamptz,
        -- When ended reservations were last replaced by new ones.
        renewed_at timestamptz,
        PRIMARY KEY (partner, order_id)
      );
      CREATE INDEX partner_order_of_sale ON partner_order (sale_id, created_at);
      -- Orders that a job finishes and reports to the partner, unless a request does so first.
      CREATE TABLE partner_task (
        partner text COLLATE "C" NOT NULL,
        order_id text COLLATE "C" NOT NULL,
        -- Changes with each new reason for the task. It is deleted only by a process that has seen the newest.
        version uuid NOT NULL DEFAULT gen_random_uuid(),
        -- No request will tell the partner, so only the job may delete the task.
        needs_callback boolean NOT NULL DEFAULT false,
        -- The partner may not know yet whether the codes were issued.
        needs_result boolean NOT NULL DEFAULT false,
        attempts int NOT NULL DEFAULT 0,
        next_attempt_at timestamptz NOT NULL,
        last_error text,
        created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        PRIMARY KEY (partner, order_id),
        FOREIGN KEY (partner, order_id) REFERENCES partner_order ON DELETE CASCADE
      );
      CREATE INDEX partner_task_due ON partner_task (next_attempt_at);
      CREATE TABLE partner_nonce (
        partner text COLLATE "C" NOT NULL,
        nonce text COLLATE "C" NOT NULL,
        used_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        PRIMARY KEY (partner, nonce)
      );
      CREATE INDEX partner_nonce_used ON partner_nonce (used_at);
    `,
};
