import type { Migration } from '@floodgate/platform';

/**
 * Copies of approved sales, their lanes and counters, the ledger that explains each counter, and the real stock.
 * COLLATE "C" compares ids by bytes, as JavaScript does: locks are taken in this order.
 */
export const createSaleTables: Migration = {
  name: 'CreateSaleTables1764000000001',
  sql: [
    `
      CREATE TABLE sale (
        sale_id text COLLATE "C" PRIMARY KEY,
        version int NOT NULL,
        state text NOT NULL,
        title text NOT NULL,
        merchant_id text NOT NULL,
        opens_at_ms bigint NOT NULL,
        closes_at_ms bigint NOT NULL,
        payment_window_ms bigint NOT NULL CHECK (payment_window_ms > 0),
        late_payment text NOT NULL,
        currency text NOT NULL,
        per_account int,
        per_ip int,
        rid_secret text NOT NULL,
        lanes int NOT NULL CHECK (lanes > 0),
        armed boolean NOT NULL DEFAULT false,
        -- Set when every open order of a withdrawn sale is closing or being refunded. Until then the job continues,
        -- also after a restart.
        withdrawal_done boolean NOT NULL DEFAULT false,
        copied_at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
      CREATE TABLE sale_item (
        sale_id text COLLATE "C" NOT NULL REFERENCES sale,
        item_id text COLLATE "C" NOT NULL,
        item_no int NOT NULL,
        sku_id text COLLATE "C" NOT NULL,
        title text NOT NULL,
        image_url text,
        kind text NOT NULL,
        price bigint NOT NULL CHECK (price >= 0),
        list_price bigint,
        quota int NOT NULL CHECK (quota >= 0),
        per_account int,
        PRIMARY KEY (sale_id, item_id)
      );
      CREATE TABLE lane (
        sale_id text COLLATE "C" NOT NULL REFERENCES sale,
        lane int NOT NULL,
        epoch int NOT NULL DEFAULT 1 CHECK (epoch >= 1),
        loaded_epoch int NOT NULL DEFAULT 0,
        PRIMARY KEY (sale_id, lane)
      );
      -- Refuses to sell a unit twice, whatever Redis has promised.
      CREATE TABLE lane_item (
        sale_id text COLLATE "C" NOT NULL,
        lane int NOT NULL,
        item_id text COLLATE "C" NOT NULL,
        allotment int NOT NULL DEFAULT 0,
        held int NOT NULL DEFAULT 0,
        sold int NOT NULL DEFAULT 0,
        burned int NOT NULL DEFAULT 0,
        PRIMARY KEY (sale_id, lane, item_id),
        FOREIGN KEY (sale_id, lane) REFERENCES lane,
        FOREIGN KEY (sale_id, item_id) REFERENCES sale_item,
        CONSTRAINT no_oversell CHECK (held >= 0 AND sold >= 0 AND burned >= 0 AND held + sold + burned <= allotment)
      ) WITH (fillfactor = 50);
      -- Units that an account holds or has paid. There are rows only for items and sales with a limit. An empty item_id
      -- stands for the whole sale.
      CREATE TABLE account_usage (
        sale_id text COLLATE "C" NOT NULL,
        account_id text COLLATE "C" NOT NULL,
        item_id text COLLATE "C" NOT NULL,
        units int NOT NULL CHECK (units >= 0),
        PRIMARY KEY (sale_id, account_id, item_id)
      );
      -- taken may exceed units: the warehouse can have less than was promised.
      CREATE TABLE inventory (
        sku_id text COLLATE "C" PRIMARY KEY,
        units int NOT NULL CHECK (units >= 0),
        taken int NOT NULL DEFAULT 0 CHECK (taken >= 0),
        updated_at timestamptz NOT NULL DEFAULT clock_timestamp()
      ) WITH (fillfactor = 50);
      CREATE TABLE inventory_change (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        sku_id text COLLATE "C" NOT NULL,
        actor text NOT NULL,
        units_before int,
        units_after int NOT NULL,
        at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
    `,
    `
      -- operation_id is the id of the reservation or of the operator's change. The key refuses to repeat an entry.
      CREATE TABLE ledger (
        seq bigint GENERATED ALWAYS AS IDENTITY,
        sale_id text COLLATE "C" NOT NULL,
        lane int NOT NULL,
        operation_id text COLLATE "C" NOT NULL,
        item_id text COLLATE "C" NOT NULL,
        entry text NOT NULL CHECK (entry IN ('HOLD', 'SELL', 'RELEASE', 'BURN', 'STOCK_IN', 'STOCK_OUT')),
        quantity int NOT NULL CHECK (quantity > 0 OR entry IN ('STOCK_IN', 'STOCK_OUT')),
        -- Free units of the item in this lane after the entry. Explains why an attempt succeeded or failed.
        free_after int NOT NULL,
        at timestamptz NOT NULL,
        PRIMARY KEY (sale_id, operation_id, item_id, entry)
      );
      CREATE FUNCTION reject_change() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        RAISE EXCEPTION '% is append-only', TG_TABLE_NAME USING ERRCODE = 'FG010';
      END $$;
      CREATE TRIGGER ledger_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON ledger
        FOR EACH STATEMENT EXECUTE FUNCTION reject_change();
      CREATE TRIGGER inventory_change_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON inventory_change
        FOR EACH STATEMENT EXECUTE FUNCTION reject_change();
    `,
  ],
};
