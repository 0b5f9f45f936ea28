import type { Migration } from '@floodgate/platform';

/** Records what was refunded for each withdrawal of a buyer. It writes only the withdrawals of orders with a refund by item. */
export const recordWithdrawalRefunds: Migration = {
  name: 'RecordWithdrawalRefunds1776000076501',
  sql: `
      -- The type Declared in buyer-withdrawal.ts.
      ALTER TABLE buyer_withdrawal
        ADD COLUMN refunded_items jsonb NOT NULL DEFAULT '[]',
        ADD COLUMN credit bigint NOT NULL DEFAULT 0,
        ADD COLUMN refund_ids jsonb NOT NULL DEFAULT '[]',
        ADD COLUMN refunded_at timestamptz;

      -- Earlier releases count: the units of a withdrawal are refunded when the order has "upTo" refunded units of that item.
      CREATE FUNCTION record_counted_refunds(of_sale text, of_order text) RETURNS void LANGUAGE sql SET search_path FROM CURRENT AS $$
        UPDATE buyer_withdrawal w SET (refunded_items, refunded_at) = (
          SELECT coalesce(jsonb_agg(jsonb_build_object('itemId', n."itemId", 'quantity', r.units)) FILTER (WHERE r.units > 0), '[]'),
            CASE WHEN bool_and(r.units = n.quantity) THEN max(m.at) END
          FROM jsonb_to_recordset(w.items) AS n ("itemId" text, quantity int, "upTo" int),
            LATERAL (SELECT coalesce(sum(quantity), 0) AS units, max(at) AS at FROM move
              WHERE sale_id = w.sale_id AND rid = w.rid AND item_id = n."itemId" AND cause = 'refund') AS m,
            LATERAL (SELECT greatest(units_of(w.refunded_items, n."itemId"), n.quantity - greatest(0, n."upTo" - m.units)) AS units) AS r)
        WHERE w.sale_id = of_sale AND w.rid = of_order AND w.refunded_at IS NULL $$;

      -- During an update, instances of the previous release still refund items, and record nothing.
      CREATE FUNCTION count_refund() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
      BEGIN
        PERFORM record_counted_refunds(NEW.sale_id, NEW.rid);
        RETURN NULL;
      END $$;
      CREATE TRIGGER move_counts_refund AFTER INSERT ON move FOR EACH ROW
        WHEN (NEW.cause = 'refund' AND current_setting('floodgate.withdrawals', true) IS DISTINCT FROM 'recorded')
        EXECUTE FUNCTION count_refund();

      SELECT count(record_counted_refunds(sale_id, rid)) FROM (SELECT DISTINCT sale_id, rid FROM buyer_withdrawal) AS w
      WHERE EXISTS (SELECT FROM move m WHERE m.sale_id = w.sale_id AND m.rid = w.rid AND m.cause = 'refund')`,
};
