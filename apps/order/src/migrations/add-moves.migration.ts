import type { Migration } from '@floodgate/platform';

const tablesSql = `
  -- The type Move in order-lines.ts. The moves of one act have the same number.
  CREATE TABLE move (
    sale_id   text COLLATE "C" NOT NULL,
    rid       text COLLATE "C" NOT NULL,
    number    int NOT NULL CHECK (number > 0),
    item_id   text COLLATE "C" NOT NULL,
    quantity  int NOT NULL CHECK (quantity > 0),
    kind      text NOT NULL CHECK (kind IN ('out', 'undone', 'dropped')),
    cause     text NOT NULL,
    cause_id  text,
    undoes    int CHECK ((undoes IS NOT NULL) = (kind = 'undone')),
    at        timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (sale_id, rid, number, item_id)
  );
  CREATE UNIQUE INDEX move_undone_once ON move (sale_id, rid, undoes, item_id) WHERE undoes IS NOT NULL;
  CREATE TRIGGER move_is_kept BEFORE UPDATE OR TRUNCATE ON move FOR EACH STATEMENT EXECUTE FUNCTION reject_change();
  CREATE TRIGGER move_stays AFTER DELETE ON move REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION keep_unless_purged('FG010');

  -- The orders that earlier releases have shipped or handed over. There can be millions, so they are not copied: the view
  -- below shows them as moves. No row is added any more.
  ALTER TABLE shipment RENAME TO old_move;
  -- Why the order ends, if its reason does not say it.
  ALTER TABLE orders ADD COLUMN cause text;

  CREATE FUNCTION units_of(items jsonb, item_id text) RETURNS int LANGUAGE sql IMMUTABLE AS
    $$ SELECT coalesce(sum((one->>'quantity')::int), 0)::int FROM jsonb_array_elements(items) AS one WHERE one->>'itemId' = item_id $$;

  -- Until the commit, instances of the previous release must wait with further refunds.
  LOCK TABLE refund IN SHARE ROW EXCLUSIVE MODE;
  INSERT INTO move (sale_id, rid, number, item_id, quantity, kind, cause, cause_id, at)
  SELECT r.sale_id, r.rid, dense_rank() OVER (PARTITION BY r.sale_id, r.rid ORDER BY r.payment_id, r.number), i."itemId", i.quantity, 'dropped', 'refund',
    CASE r.number WHEN 0 THEN r.payment_id ELSE r.payment_id || '~' || r.number END, r.created_at
  FROM refund r, jsonb_to_recordset(r.items) AS i ("itemId" text, quantity int) WHERE r.items IS NOT NULL`;

// An old shipment has taken out all goods that were not refunded before. Only a hand-over made an order of goods
// FULFILLED, and the row of a code says already that it was redeemed.
const viewSql = `
  CREATE VIEW order_move AS
    SELECT sale_id, rid, number, item_id, quantity, kind, cause, cause_id, undoes, at FROM move
    UNION ALL
    SELECT s.sale_id, s.rid, 0, l.item_id, l.quantity, 'out', l.cause, NULL, NULL, s.created_at FROM old_move s CROSS JOIN LATERAL (
      SELECT i.item_id, n.quantity - (SELECT coalesce(sum(m.quantity), 0)::int FROM move m
          WHERE m.sale_id = s.sale_id AND m.rid = s.rid AND m.item_id = i.item_id AND m.kind = 'dropped' AND m.at < s.created_at) AS quantity,
        CASE WHEN o.state = 'FULFILLED' AND NOT EXISTS (SELECT FROM code_claim c WHERE c.sale_id = s.sale_id AND c.rid = s.rid)
          THEN 'receipt' ELSE 'parcel' END AS cause
      FROM orders o CROSS JOIN LATERAL jsonb_to_recordset(o.items) AS n ("itemId" text, quantity int)
      JOIN LATERAL (SELECT item_id FROM sale_item WHERE sale_id = s.sale_id AND item_id = n."itemId" AND kind = 'goods' OFFSET 0) AS i ON true
      WHERE o.sale_id = s.sale_id AND o.rid = s.rid OFFSET 0) AS l WHERE l.quantity > 0
    UNION ALL
    SELECT p.sale_id, c.owner, 0, p.item_id, 1, 'out', 'code', c.code_id::text, NULL, c.redeemed_at
    FROM code c JOIN code_pool p USING (pool_id) WHERE c.state = 'REDEEMED' AND c.owner IS NOT NULL`;

// The last line of defence, also against instances of the previous release, which know no moves. Their transactions
// fail, and a new instance repeats the work.
const guardsSql = `
  CREATE FUNCTION check_units_kept() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
  BEGIN
    IF EXISTS (SELECT FROM order_move WHERE sale_id = NEW.sale_id AND rid = NEW.rid AND kind <> 'dropped' GROUP BY item_id
        HAVING sum(CASE kind WHEN 'out' THEN quantity ELSE -quantity END) > units_of(NEW.missing, item_id)) THEN
      RAISE EXCEPTION 'order %: units that have left cannot be sold again', NEW.rid USING ERRCODE = 'FG011';
    END IF;
    RETURN NULL;
  END $$;
  CREATE TRIGGER orders_keep_units AFTER UPDATE OF state ON orders FOR EACH ROW
    WHEN (OLD.state = 'REFUNDING' AND (NEW.missing IS NOT NULL OR NEW.reason <> 'out-of-inventory')) EXECUTE FUNCTION check_units_kept();

  CREATE FUNCTION check_units_dropped() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
  BEGIN
    IF NOT EXISTS (SELECT FROM move WHERE sale_id = NEW.sale_id AND rid = NEW.rid AND cause = 'refund'
        AND cause_id = CASE NEW.number WHEN 0 THEN NEW.payment_id ELSE NEW.payment_id || '~' || NEW.number END) THEN
      RAISE EXCEPTION 'order %: a refund by item must drop its units', NEW.rid USING ERRCODE = 'FG011';
    END IF;
    RETURN NULL;
  END $$;
  CREATE CONSTRAINT TRIGGER refund_drops_units AFTER INSERT ON refund DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
    WHEN (NEW.is_part AND NEW.items IS NOT NULL) EXECUTE FUNCTION check_units_dropped()`;

/**
 * What happens to the units of an order after its payment. The only rows that this migration writes are those of refunds
 * by item, which staff make one by one.
 */
export const addMoves: Migration = {
  name: 'AddMoves1771000058101',
  sql: [tablesSql, viewSql, guardsSql],
};
