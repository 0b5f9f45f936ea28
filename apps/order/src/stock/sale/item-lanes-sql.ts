/**
 * Joins the sale item `i` with its rows in `lane_item`, as `l`. The key of that table has the lane before the item, so
 * a plain join reads the index entries of the whole sale for each item. `OFFSET 0` keeps Postgres from making a plain
 * join of this.
 */
export const joinItemLanesSql = `CROSS JOIN LATERAL (
  SELECT counters.* FROM lane CROSS JOIN LATERAL (
    SELECT * FROM lane_item WHERE sale_id = lane.sale_id AND lane_item.lane = lane.lane AND item_id = i.item_id OFFSET 0) AS counters
  WHERE lane.sale_id = i.sale_id OFFSET 0) AS l`;
