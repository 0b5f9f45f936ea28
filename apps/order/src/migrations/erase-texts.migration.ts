import type { Migration } from '@floodgate/platform';

/**
 * An erasure can remove the receipt's number from a move. And the order of an erased person takes no new texts of staff, because no later
 * erasure of the account would find them.
 */
export const eraseTexts: Migration = {
  name: 'EraseTexts1772000059301',
  sql: `
      DROP TRIGGER move_is_kept ON move;
      CREATE TRIGGER move_is_kept BEFORE TRUNCATE ON move FOR EACH STATEMENT EXECUTE FUNCTION reject_change();
      CREATE TRIGGER move_loses_only_receipt BEFORE UPDATE ON move FOR EACH ROW
        WHEN (OLD.cause <> 'receipt' OR NEW.cause_id IS NOT NULL OR to_jsonb(NEW) - 'cause_id' <> to_jsonb(OLD) - 'cause_id')
        EXECUTE FUNCTION reject_change();

      -- The argument is the column with the id of the order.
      CREATE FUNCTION withhold_text() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
      DECLARE id text := to_jsonb(NEW) ->> TG_ARGV[0];
      BEGIN
        IF (SELECT account_id FROM orders WHERE sale_id = split_part(id, '.', 1) AND rid = id) ~ '^person-[0-9a-f]{32}$' THEN
          CASE TG_TABLE_NAME
            WHEN 'orders' THEN NEW.reference := NULL;
            WHEN 'outside_money' THEN NEW.reference := NEW.payment_id;
            WHEN 'move' THEN NEW.cause_id := NULL;
            ELSE NEW.reason := '[erased]';
          END CASE;
        END IF;
        RETURN NEW;
      END $$;
      CREATE TRIGGER withhold_text BEFORE UPDATE OF reference ON orders FOR EACH ROW
        WHEN (NEW.reference IS NOT NULL AND NEW.account_id LIKE 'person-%') EXECUTE FUNCTION withhold_text('rid');
      CREATE TRIGGER withhold_text BEFORE INSERT ON outside_money FOR EACH ROW EXECUTE FUNCTION withhold_text('order_id');
      CREATE TRIGGER withhold_text BEFORE INSERT ON move FOR EACH ROW
        WHEN (NEW.cause = 'receipt' AND NEW.cause_id IS NOT NULL) EXECUTE FUNCTION withhold_text('rid');
      CREATE TRIGGER withhold_text BEFORE INSERT ON refund FOR EACH ROW
        WHEN (NEW.reason <> 'sale-withdrawn') EXECUTE FUNCTION withhold_text('rid');
      CREATE TRIGGER withhold_text BEFORE INSERT ON code_event FOR EACH ROW
        WHEN (NEW.reason <> '') EXECUTE FUNCTION withhold_text('owner')`,
};
