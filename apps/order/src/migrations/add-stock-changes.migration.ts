import type { Migration } from '@floodgate/platform';

/**
 * Changes of stock by operators, and the versions with which Redis, gateways and promotion apply them. The inventory of
 * a SKU that no operator has set is `assumed`: it equals the units that sales offer.
 */
export const addStockChanges: Migration = {
  name: 'AddStockChanges1765000003001',
  sql: `
      ALTER TABLE lane_item ADD COLUMN allotment_version int NOT NULL DEFAULT 0;
      UPDATE lane_item SET allotment_version = 1 WHERE allotment > 0;
      ALTER TABLE sale_item ADD COLUMN stock_version int NOT NULL DEFAULT 0;
      ALTER TABLE inventory ADD COLUMN assumed boolean NOT NULL DEFAULT false;
      UPDATE inventory v SET assumed = true WHERE NOT EXISTS (SELECT 1 FROM inventory_change c WHERE c.sku_id = v.sku_id);
      -- One row per idempotency key; rid follows from account, item and key. The row is written before the request to
      -- Redis.
      CREATE TABLE stock_change (
        sale_id text COLLATE "C" NOT NULL,
        rid text COLLATE "C" NOT NULL,
        lane int NOT NULL,
        item_id text COLLATE "C" NOT NULL,
        delta int NOT NULL CHECK (delta <> 0),
        account_id text COLLATE "C" NOT NULL,
        reason text NOT NULL,
        -- ASKED: Redis may hold the units. REFUSED: nothing is held, and the key can be used again. BOOKED, REJECTED:
        -- final.
        state text NOT NULL CHECK (state IN ('ASKED', 'REFUSED', 'BOOKED', 'REJECTED')),
        -- From the reservation in Redis that holds the units; 0 and null if there is none.
        number bigint NOT NULL DEFAULT 0,
        reserved_at timestamptz,
        -- The answer to the operator.
        answer jsonb,
        asked_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        decided_at timestamptz,
        PRIMARY KEY (sale_id, rid),
        CONSTRAINT booked_has_answer CHECK ((state = 'BOOKED') = (answer IS NOT NULL))
      );
      CREATE FUNCTION check_stock_change() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        IF TG_OP = 'DELETE' OR OLD.state IN ('BOOKED', 'REJECTED') THEN
          RAISE EXCEPTION 'stock change %: what is decided stays', OLD.rid USING ERRCODE = 'FG012';
        END IF;
        RETURN NEW;
      END $$;
      CREATE TRIGGER stock_change_stays BEFORE UPDATE OR DELETE ON stock_change FOR EACH ROW EXECUTE FUNCTION check_stock_change();
    `,
};
