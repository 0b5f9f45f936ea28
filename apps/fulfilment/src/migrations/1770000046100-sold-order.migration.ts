import type { Migration } from '@floodgate/platform';

/** A row for each order that was ever paid, so that staff find orders without loading the order service's own table. */
export const soldOrder: Migration = {
  name: 'SoldOrder1770000046100',
  sql: `
CREATE TABLE merchant (
  merchant_no  integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  merchant_id  text NOT NULL UNIQUE
);
CREATE TABLE sold_sale (
  sale_id      text COLLATE "C" PRIMARY KEY,
  merchant_no  integer NOT NULL REFERENCES merchant,
  -- When its orders are compared with the order service again.
  compare_at   timestamptz NOT NULL DEFAULT '-infinity',
  -- A large sale is not compared before this time, because the comparison reads all of its orders.
  rest_until   timestamptz NOT NULL DEFAULT '-infinity'
);
CREATE INDEX sold_sale_due ON sold_sale (compare_at);
CREATE TABLE sold_order (
  rid          text COLLATE "C" PRIMARY KEY,
  sale_id      text COLLATE "C" NOT NULL REFERENCES sold_sale,
  merchant_no  integer NOT NULL,
  version      integer NOT NULL,
  paid_at      timestamptz NOT NULL,
  state        text NOT NULL CHECK (state IN ('PAID', 'FULFILLED', 'REFUNDING', 'RELEASED')),
  delivery     text NOT NULL DEFAULT 'open' CHECK (delivery IN ('open', 'packed', 'shipped', 'delivered')),
  -- As the order service stores them.
  items        jsonb NOT NULL,
  reference    text,
  CHECK (starts_with(rid, sale_id || '.'))
);
-- The lists of a sale, of a merchant, and of all sales, each by state and newest first.
CREATE INDEX sold_order_of_sale ON sold_order (sale_id, state, delivery, paid_at);
CREATE INDEX sold_order_of_merchant ON sold_order (merchant_no, state, delivery, paid_at);
CREATE INDEX sold_order_by_time ON sold_order (state, delivery, paid_at);
CREATE INDEX sold_order_by_reference ON sold_order (reference) WHERE reference IS NOT NULL;
-- Every change makes a comparison due, also one that was made by hand. So sales without changes cost nothing.
CREATE FUNCTION compare_soon() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  UPDATE sold_sale s SET compare_at = greatest(clock_timestamp() + interval '15 seconds', s.rest_until)
  WHERE s.sale_id IN (SELECT sale_id FROM changed) AND s.compare_at > greatest(clock_timestamp() + interval '20 seconds', s.rest_until);
  RETURN NULL;
END $$;
CREATE TRIGGER sold_order_added AFTER INSERT ON sold_order REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION compare_soon();
CREATE TRIGGER sold_order_changed AFTER UPDATE ON sold_order REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION compare_soon();
CREATE TRIGGER sold_order_removed AFTER DELETE ON sold_order REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION compare_soon();
CREATE FUNCTION compare_all() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  UPDATE sold_sale SET compare_at = '-infinity';
  RETURN NULL;
END $$;
CREATE TRIGGER sold_order_emptied AFTER TRUNCATE ON sold_order FOR EACH STATEMENT EXECUTE FUNCTION compare_all()`,
};
