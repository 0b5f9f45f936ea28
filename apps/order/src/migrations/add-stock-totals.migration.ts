import type { Migration } from '@floodgate/platform';

/**
 * A SKU's stock was summed over every sale that ever had it. Sales that have stopped selling now go into running totals, which
 * `TotalStockJob` also does for the stored ones. The trigger records later changes, such as refunds, as rows of their own, so it takes no
 * lock that another sale could wait for.
 */
export const addStockTotals: Migration = {
  name: 'AddStockTotals1799184357393',
  sql: [
    `CREATE TABLE stock_total (
      id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
      merchant_id text NOT NULL,
      sku_id text COLLATE "C" NOT NULL,
      allotment bigint NOT NULL,
      held bigint NOT NULL,
      gone bigint NOT NULL)`,
    'CREATE INDEX stock_total_of_sku ON stock_total (sku_id, merchant_id)',
    'ALTER TABLE sale ADD COLUMN is_totalled boolean NOT NULL DEFAULT false',
    'CREATE INDEX sale_to_total ON sale (selling_ended_at_ms) WHERE stock_freed AND NOT is_totalled',
  ],
};

export const addTotalledItems: Migration = {
  name: 'AddTotalledItems1799184357394',
  sql: [
    'ALTER TABLE sale_item ADD COLUMN is_totalled boolean NOT NULL DEFAULT false',
    'CREATE INDEX sale_item_not_totalled ON sale_item (sku_id) WHERE NOT is_totalled',
  ],
};

export const addTotalledCounters: Migration = {
  name: 'AddTotalledCounters1799184357395',
  sql: [
    'ALTER TABLE lane_item ADD COLUMN is_totalled boolean NOT NULL DEFAULT false',
    `CREATE FUNCTION correct_stock_total() RETURNS trigger LANGUAGE plpgsql
      SET search_path FROM CURRENT SET enable_seqscan = off AS $$
    BEGIN
      -- NEW is null after a deletion.
      INSERT INTO stock_total (merchant_id, sku_id, allotment, held, gone)
      SELECT s.merchant_id, i.sku_id, coalesce(NEW.allotment, 0) - OLD.allotment, coalesce(NEW.held, 0) - OLD.held,
        coalesce(NEW.sold + NEW.burned, 0) - OLD.sold - OLD.burned
      FROM sale s JOIN sale_item i USING (sale_id) WHERE s.sale_id = OLD.sale_id AND i.item_id = OLD.item_id;
      RETURN NULL;
    END $$`,
    `CREATE TRIGGER lane_item_corrects_total AFTER UPDATE OF allotment, held, sold, burned OR DELETE ON lane_item
       FOR EACH ROW WHEN (OLD.is_totalled) EXECUTE FUNCTION correct_stock_total()`,
  ],
};
