import type { Migration } from '@floodgate/platform';

/** The order of an erased person takes no reference and no tracking number again, neither from a late message nor from a courier's file. */
export const erasedOrder: Migration = {
  name: 'ErasedOrder1772000059302',
  sql: `
ALTER TABLE sold_order ADD COLUMN is_erased boolean NOT NULL DEFAULT false;
CREATE FUNCTION withhold_text() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  IF TG_TABLE_NAME = 'sold_order' THEN
    NEW.reference := NULL;
  ELSIF (SELECT is_erased FROM sold_order WHERE rid = NEW.rid) THEN
    NEW.parcel := NEW.parcel || '{"carrier": null, "trackingNumber": null}';
    IF NEW.parcel->'before' ? 'state' THEN
      NEW.parcel := jsonb_set(NEW.parcel, '{before}', (NEW.parcel->'before') || '{"carrier": null, "trackingNumber": null, "before": null}');
    END IF;
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER withhold_text BEFORE UPDATE ON sold_order FOR EACH ROW
  WHEN (NEW.is_erased AND NEW.reference IS NOT NULL) EXECUTE FUNCTION withhold_text();
CREATE TRIGGER withhold_text BEFORE INSERT ON parcel FOR EACH ROW EXECUTE FUNCTION withhold_text()`,
};
