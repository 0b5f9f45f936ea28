import type { Migration } from '@floodgate/platform';

/** A refund by item frees its units or writes them off at once. Orders with earlier refunds are not changed. */
export const addRefundedUnits: Migration = {
  name: 'AddRefundedUnits1776000076401',
  sql: `
      -- The type RefundedUnits in refunded-units.ts.
      ALTER TABLE orders ADD COLUMN refunded_units jsonb;

      CREATE FUNCTION check_refunded_units() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
      BEGIN
        IF EXISTS (SELECT FROM jsonb_to_recordset(NEW.items) AS i ("itemId" text, quantity int)
            CROSS JOIN LATERAL (SELECT units_of(NEW.refunded_units->'freed', i."itemId") AS freed,
              units_of(NEW.refunded_units->'writtenOff', i."itemId") AS written_off) AS r
            CROSS JOIN LATERAL (
              SELECT coalesce(sum(CASE kind WHEN 'out' THEN quantity WHEN 'undone' THEN -quantity END), 0) AS out,
                coalesce(sum(quantity) FILTER (WHERE kind = 'dropped'), 0) AS dropped
              FROM order_move WHERE sale_id = NEW.sale_id AND rid = NEW.rid AND item_id = i."itemId") AS m
            WHERE r.freed + m.out > i.quantity OR r.freed + r.written_off > least(i.quantity, m.dropped)) THEN
          RAISE EXCEPTION 'order %: units that have left or are still owed cannot be sold again', NEW.rid USING ERRCODE = 'FG011';
        END IF;
        RETURN NULL;
      END $$;
      CREATE TRIGGER orders_refund_units AFTER UPDATE OF refunded_units ON orders FOR EACH ROW EXECUTE FUNCTION check_refunded_units();

      -- An instance of the previous release would write the entries of these units a second time when it closes the order.
      -- Its transaction fails, and a new instance repeats the work.
      CREATE FUNCTION check_refunded_units_known() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        IF current_setting('floodgate.refunded_units', true) IS DISTINCT FROM 'known' THEN
          RAISE EXCEPTION 'order %: only a later release can close an order with refunded units', NEW.rid USING ERRCODE = 'FG011';
        END IF;
        RETURN NULL;
      END $$;
      CREATE TRIGGER orders_know_refunded_units AFTER UPDATE OF state ON orders FOR EACH ROW
        WHEN (NEW.refunded_units IS NOT NULL AND NEW.state = 'CLOSED') EXECUTE FUNCTION check_refunded_units_known()`,
};
