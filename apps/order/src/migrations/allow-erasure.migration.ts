import type { Migration } from '@floodgate/platform';

/**
 * Allows to erase a person from decided orders: a pseudonym replaces the account. The triggers of this migration check
 * such an update. `check_order_transition` checks all other updates.
 */
export const allowErasure: Migration = {
  name: 'AllowErasure1768000023021',
  sql: `
      CREATE FUNCTION check_order_erasure() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        IF OLD.state NOT IN ('PAID', 'FULFILLED', 'CLOSED')
           OR to_jsonb(NEW) - ARRAY['account_id', 'ip_hash', 'reference'] <> to_jsonb(OLD) - ARRAY['account_id', 'ip_hash', 'reference'] THEN
          RAISE EXCEPTION 'order %: an erasure changes only who bought, and only when the order is decided', OLD.rid USING ERRCODE = 'FG011';
        END IF;
        RETURN NEW;
      END $$;
      DROP TRIGGER orders_transition ON orders;
      CREATE TRIGGER orders_transition BEFORE UPDATE ON orders FOR EACH ROW
        WHEN (NEW.account_id = OLD.account_id OR NEW.account_id NOT LIKE 'person-%') EXECUTE FUNCTION check_order_transition();
      CREATE TRIGGER orders_erasure BEFORE UPDATE ON orders FOR EACH ROW
        WHEN (NEW.account_id <> OLD.account_id AND NEW.account_id LIKE 'person-%') EXECUTE FUNCTION check_order_erasure();
      CREATE TRIGGER orders_stay BEFORE DELETE ON orders FOR EACH ROW EXECUTE FUNCTION check_order_transition();
    `,
};
