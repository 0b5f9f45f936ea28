import type { Migration } from '@floodgate/platform';

/**
 * The previous release runs beside this one during an update, and alone after a rollback. It reads and writes `shipment`, so
 * this view turns its statements into moves. No code of this release uses it.
 */
export const showMovesAsShipments: Migration = {
  name: 'ShowMovesAsShipments1771000058103',
  sql: `
      CREATE VIEW shipment AS SELECT sale_id, rid FROM order_move WHERE cause IN ('parcel', 'receipt') GROUP BY sale_id, rid
        HAVING sum(CASE kind WHEN 'out' THEN quantity ELSE -quantity END) > 0;
      CREATE FUNCTION move_shipment() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
      DECLARE
        one shipment := CASE TG_OP WHEN 'INSERT' THEN NEW ELSE OLD END;
        fresh int := (SELECT coalesce(max(number), 0) + 1 FROM move WHERE sale_id = one.sale_id AND rid = one.rid);
      BEGIN
        INSERT INTO move (sale_id, rid, number, item_id, quantity, kind, cause, cause_id, undoes)
        SELECT m.sale_id, m.rid, fresh, m.item_id, m.quantity, 'undone', m.cause, m.cause_id, m.number FROM order_move m
        WHERE TG_OP = 'DELETE' AND m.sale_id = one.sale_id AND m.rid = one.rid AND m.kind = 'out' AND m.cause = 'parcel' ON CONFLICT DO NOTHING;
        INSERT INTO move (sale_id, rid, number, item_id, quantity, kind, cause)
        SELECT o.sale_id, o.rid, fresh, i.item_id, l.owed, 'out',
          CASE WHEN o.state = 'FULFILLED' AND NOT EXISTS (SELECT FROM code_claim c WHERE c.sale_id = o.sale_id AND c.rid = o.rid) THEN 'receipt' ELSE 'parcel' END
        FROM orders o CROSS JOIN LATERAL jsonb_to_recordset(o.items) AS n ("itemId" text, quantity int)
        JOIN sale_item i ON i.sale_id = o.sale_id AND i.item_id = n."itemId" AND i.kind = 'goods'
        CROSS JOIN LATERAL (SELECT n.quantity - coalesce(sum(CASE m.kind WHEN 'undone' THEN -m.quantity ELSE m.quantity END), 0) AS owed
          FROM order_move m WHERE m.sale_id = one.sale_id AND m.rid = one.rid AND m.item_id = i.item_id) AS l
        WHERE TG_OP = 'INSERT' AND o.sale_id = one.sale_id AND o.rid = one.rid AND l.owed > 0;
        RETURN one;
      END $$;
      CREATE TRIGGER shipment_is_move INSTEAD OF INSERT OR DELETE ON shipment FOR EACH ROW EXECUTE FUNCTION move_shipment()`,
};
