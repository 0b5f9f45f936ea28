import type { Migration } from '@floodgate/platform';

/** Adds the prices in the versions of the rows `s` of the table `sale`. */
const addPricesSql = (sales: string): string => `
  INSERT INTO offer_price (sale_id, item_id, version, known_at, from_at, price)
  SELECT s.sale_id, p.key, v.version, to_timestamp(v."knownMs" / 1000), to_timestamp((p.value->>'fromMs')::float8 / 1000), (p.value->>'price')::bigint
  FROM ${sales} AS s, jsonb_to_recordset(s.versions) AS v (version int, "knownMs" float8, prices jsonb), jsonb_each(v.prices) AS p
  ON CONFLICT DO NOTHING`;

// Triggers fill the next two tables, so that they also get the changes that an instance of an earlier release handles.
const pricesSql = `
  -- The prices in sale.versions, by item. An item whose price has never changed has no row.
  CREATE TABLE offer_price (
    sale_id   text COLLATE "C" NOT NULL,
    item_id   text COLLATE "C" NOT NULL,
    version   int NOT NULL,
    -- Orders that were made earlier could not get this price.
    known_at  timestamptz NOT NULL,
    from_at   timestamptz NOT NULL,
    price     bigint NOT NULL,
    PRIMARY KEY (sale_id, item_id, version)
  );
  CREATE FUNCTION note_offer_prices() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
  BEGIN
    ${addPricesSql('(SELECT NEW.sale_id, NEW.versions)')};
    RETURN NULL;
  END $$;
  CREATE TRIGGER note_offer_prices AFTER UPDATE OF versions ON sale FOR EACH ROW
    WHEN (NEW.versions IS DISTINCT FROM OLD.versions) EXECUTE FUNCTION note_offer_prices();
  ${addPricesSql('(SELECT sale_id, versions FROM sale WHERE versions IS NOT NULL)')}`;

const termsSql = `
  CREATE TABLE offer_terms (
    merchant_id  text NOT NULL,
    from_at      timestamptz NOT NULL,
    -- Null: the shop has none.
    terms        jsonb,
    PRIMARY KEY (merchant_id, from_at)
  );
  CREATE FUNCTION note_offer_terms() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
  BEGIN
    INSERT INTO offer_terms VALUES (NEW.merchant_id, to_timestamp(NEW.saved_at_ms / 1000), NEW.terms) ON CONFLICT DO NOTHING;
    RETURN NEW;
  END $$;
  -- Runs before the conflict with the present terms, so it also sees terms that arrive after later ones.
  CREATE TRIGGER note_offer_terms BEFORE INSERT ON shop_terms FOR EACH ROW EXECUTE FUNCTION note_offer_terms();
  -- Earlier terms are not known, so the present ones stand for them.
  INSERT INTO offer_terms SELECT merchant_id, to_timestamp(0), terms FROM shop_terms`;

/**
 * The versions of offers (stock/offer). Each row says what applies from `from_at` on, and only what has changed has a row. The new columns
 * have no default, so no order is written.
 */
export const addOffers: Migration = {
  name: 'AddOffers1776000076101',
  sql: [
    `
      -- When the buyer saw the offer, and when its prices applied. Null: at reserved_at.
      ALTER TABLE orders ADD COLUMN offered_at timestamptz, ADD COLUMN priced_at timestamptz;
      ALTER TABLE sale_item ADD COLUMN options jsonb;
      CREATE TABLE offer_title (
        sale_id  text COLLATE "C" NOT NULL,
        version  int NOT NULL,
        from_at  timestamptz NOT NULL,
        title    text NOT NULL,
        PRIMARY KEY (sale_id, version)
      );
      CREATE TABLE offer_item (
        sale_id    text COLLATE "C" NOT NULL,
        item_id    text COLLATE "C" NOT NULL,
        version    int NOT NULL,
        from_at    timestamptz NOT NULL,
        title      text NOT NULL,
        options    jsonb,
        image_url  text,
        PRIMARY KEY (sale_id, item_id, version)
      );
      CREATE TABLE offer_seller (
        merchant_id  text NOT NULL,
        from_at      timestamptz NOT NULL,
        seller       jsonb NOT NULL,
        PRIMARY KEY (merchant_id, from_at)
      )`,
    pricesSql,
    termsSql,
  ],
};
