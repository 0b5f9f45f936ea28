import type { Migration } from '@floodgate/platform';

// The counts in `inventory` include every unit that was sold before or after the count. With gone_before = 0 the new
// rows do too, so no open sale changes. Merchants who shared a row divide its units: first each gets what its sales
// have set aside.
const takeOverSql = `
  INSERT INTO stock_count (merchant_id, sku_id, units, gone_before)
  WITH offered AS (
    SELECT i.sku_id, s.merchant_id, sum(l.sold + l.burned) AS gone,
      sum(CASE WHEN s.state IN ('ENDED', 'WITHDRAWN') OR s.closes_at_ms <= extract(epoch FROM clock_timestamp()) * 1000 THEN l.held ELSE l.allotment - l.sold - l.burned END) AS set_aside
    FROM sale_item i JOIN sale s USING (sale_id) JOIN lane_item l USING (sale_id, item_id)
    WHERE i.sku_id IN (SELECT sku_id FROM inventory WHERE NOT assumed) GROUP BY i.sku_id, s.merchant_id),
  shares AS (
    SELECT sku_id, merchant_id, gone, set_aside, sum(gone) OVER (PARTITION BY sku_id) AS gone_of_all, count(*) OVER (PARTITION BY sku_id) AS merchants,
      sum(set_aside) OVER before - set_aside AS set_aside_before, row_number() OVER before AS nth
    FROM offered WINDOW before AS (PARTITION BY sku_id ORDER BY merchant_id))
  SELECT coalesce(h.merchant_id, ''), v.sku_id,
    CASE WHEN h.merchants > 1 THEN CASE WHEN h.nth = h.merchants THEN h.rest ELSE least(h.rest, h.set_aside) END ELSE v.units END,
    CASE WHEN h.merchants > 1 THEN h.gone ELSE 0 END
  FROM inventory v LEFT JOIN LATERAL (
    SELECT shares.*, greatest(0, v.units - gone_of_all - set_aside_before) AS rest FROM shares WHERE shares.sku_id = v.sku_id) AS h ON true
  WHERE NOT v.assumed`;

/**
 * The real stock of a SKU, for each merchant. Only the last count is stored; what is on the shelf now follows from it and
 * from the counters of the merchant's sales. So orders need not write a shared row.
 *
 * The table `inventory` is no longer read. It can be dropped once 1.1, which still writes to it, is not the previous release.
 */
export const countStockPerMerchant: Migration = {
  name: 'CountStockPerMerchant1766600018001',
  sql: [
    `
      CREATE TABLE stock_count (
        -- Empty if the SKU was counted before any merchant offered it.
        merchant_id text NOT NULL,
        sku_id text COLLATE "C" NOT NULL,
        -- The last count, and the units that an outside warehouse has granted since.
        units int NOT NULL CHECK (units >= 0),
        -- Units that the merchant's sales had sold or written off before the count.
        gone_before bigint NOT NULL,
        updated_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        PRIMARY KEY (merchant_id, sku_id)
      );
      ALTER TABLE inventory_change ADD COLUMN merchant_id text;
      ALTER TABLE warehouse_block ADD COLUMN merchant_id text NOT NULL DEFAULT '';
      -- True once the sale is over and its unsold units are free for other sales.
      ALTER TABLE sale ADD COLUMN stock_freed boolean NOT NULL DEFAULT false;
      CREATE INDEX sale_stock_not_freed ON sale (closes_at_ms) WHERE NOT stock_freed;
      -- True while sales have set aside more units of the SKU than there are. Orders look at the inventory only then.
      ALTER TABLE sale_item ADD COLUMN scarce boolean NOT NULL DEFAULT false;
      CREATE INDEX sale_item_of_sku ON sale_item (sku_id);
      CREATE INDEX sale_item_scarce ON sale_item (sale_id) WHERE scarce;
    `,
    takeOverSql,
    `
      UPDATE sale_item SET scarce = true WHERE sku_id IN (SELECT sku_id FROM stock_count);
      UPDATE warehouse_block b SET merchant_id = o.merchant_id
        FROM (SELECT i.sku_id, min(s.merchant_id) AS merchant_id FROM sale_item i JOIN sale s USING (sale_id) GROUP BY i.sku_id) AS o
        WHERE o.sku_id = b.sku_id AND b.state = 'WAITING';
    `,
  ],
};
