import type { Migration } from '@floodgate/platform';

/** The terms of shipping of a sale, the fee in the amount of an order and of its payment, and the part of a refund that returns it. */
export const addShipping: Migration = {
  name: 'AddShipping1775000066201',
  sql: `
      ALTER TABLE sale ADD COLUMN shipping jsonb;
      ALTER TABLE orders ADD COLUMN shipping bigint;
      ALTER TABLE payment ADD COLUMN shipping bigint;
      ALTER TABLE refund ADD COLUMN shipping bigint;
      CREATE FUNCTION keep_order_shipping() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        RAISE EXCEPTION 'order %: its shipping fee does not change', OLD.rid USING ERRCODE = 'FG011';
      END $$;
      -- Only statements that name the column run this trigger, so it costs a purchase nothing.
      CREATE TRIGGER orders_keep_shipping BEFORE UPDATE OF shipping ON orders FOR EACH ROW EXECUTE FUNCTION keep_order_shipping()`,
};
