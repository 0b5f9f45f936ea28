import type { Migration } from '@floodgate/platform';

/** Voucher codes: their pools and owners, the imports, and the orders that wait for codes. */
export const createCodeTables: Migration = {
  name: 'CreateCodeTables1765000004001',
  sql: `
      -- No foreign keys: codes are imported before the sale is approved, when this service does not have it yet.
      CREATE TABLE code_pool (
        pool_id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        sale_id text COLLATE "C" NOT NULL,
        item_id text COLLATE "C" NOT NULL,
        -- What happens to codes when their order is refunded. Buyers have seen them, so they are burned unless the
        -- merchant chose otherwise.
        on_refund text NOT NULL DEFAULT 'burn' CHECK (on_refund IN ('burn', 'return')),
        UNIQUE (sale_id, item_id)
      );
      -- No foreign key for pool_id: an import writes a million rows and reads the id from code_pool in the same
      -- transaction.
      CREATE TABLE code (
        code_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        pool_id int NOT NULL,
        -- HMAC of the code, so that a pool cannot contain a code twice and the code cannot be read here.
        fingerprint bytea NOT NULL,
        key_id text NOT NULL,
        sealed bytea NOT NULL,
        state text NOT NULL DEFAULT 'FREE' CHECK (state IN ('FREE', 'ISSUED', 'REDEEMED', 'BURNED')),
        -- An order's rid, or the order id of a partner. Burned codes keep their last owner.
        owner text COLLATE "C",
        redeemed_at timestamptz,
        CONSTRAINT free_is_unowned CHECK ((state = 'FREE') = (owner IS NULL))
      );
      CREATE UNIQUE INDEX code_once ON code (pool_id, fingerprint);
      CREATE INDEX code_free ON code (pool_id, code_id) WHERE state = 'FREE';
      CREATE INDEX code_of_owner ON code (owner, code_id) WHERE owner IS NOT NULL;
      -- Who imported what. A repeated chunk gets its answer from here.
      CREATE TABLE code_import_chunk (
        import_id uuid NOT NULL,
        chunk int NOT NULL,
        pool_id int NOT NULL,
        actor text NOT NULL,
        added int NOT NULL DEFAULT 0,
        duplicates int NOT NULL DEFAULT 0,
        at timestamptz NOT NULL DEFAULT clock_timestamp(),
        PRIMARY KEY (import_id, chunk)
      );
      -- Paid orders with voucher items. WAITING: the codes are not issued yet. SHORT: there were too few codes, which
      -- is final. VOID: the order is no longer paid.
      CREATE TABLE code_claim (
        sale_id text COLLATE "C" NOT NULL,
        rid text COLLATE "C" NOT NULL,
        items jsonb NOT NULL,
        state text NOT NULL DEFAULT 'WAITING' CHECK (state IN ('WAITING', 'ISSUED', 'SHORT', 'VOID')),
        attempts int NOT NULL DEFAULT 0,
        next_attempt_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        updated_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        PRIMARY KEY (sale_id, rid)
      );
      CREATE INDEX code_claim_waiting ON code_claim (next_attempt_at) WHERE state = 'WAITING';
      -- Who replaced, returned or redeemed codes or changed the refund rule, and why. Append-only.
      CREATE TABLE code_event (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event text NOT NULL,
        actor text NOT NULL,
        owner text COLLATE "C" NOT NULL,
        reason text NOT NULL DEFAULT '',
        code_ids bigint[] NOT NULL DEFAULT '{}',
        at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
      CREATE INDEX code_event_of_owner ON code_event (owner);
    `,
};
