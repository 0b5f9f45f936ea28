import type { Migration } from '@floodgate/platform';

/**
 * Stores the id of the transaction that last wrote a sale. With it, gateways can list only the sales that changed since an earlier list. A
 * time would not work: a transaction that began before the list may commit after it, and clocks differ.
 */
export const saleChangedIn: Migration = {
  name: 'SaleChangedIn1766000014001',
  sql: `
      ALTER TABLE sale ADD COLUMN changed_in xid8 NOT NULL DEFAULT '0';
      CREATE FUNCTION note_change() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        NEW.changed_in := pg_current_xact_id();
        RETURN NEW;
      END $$;
      CREATE TRIGGER sale_changed_in BEFORE INSERT OR UPDATE ON sale FOR EACH ROW EXECUTE FUNCTION note_change()`,
};
