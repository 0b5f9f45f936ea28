import type { Migration } from '@floodgate/platform';

/**
 * New codes are unique per merchant, not only per pool. They have a table of their own, because a unique index over the
 * old codes would take long to build and fail on codes that were imported twice. The table inherits from `code`, so all
 * queries on `code` find both kinds, also those of older instances.
 */
export const keepCodesOncePerMerchant: Migration = {
  name: 'KeepCodesOncePerMerchant1767000019002',
  sql: `
      CREATE TABLE code_merchant (
        merchant_no int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        merchant_id text COLLATE "C" NOT NULL UNIQUE
      );
      CREATE TABLE merchant_code (merchant_no int NOT NULL, PRIMARY KEY (code_id)) INHERITS (code);
      ALTER TABLE merchant_code ALTER code_id SET DEFAULT nextval('code_code_id_seq');
      CREATE UNIQUE INDEX merchant_code_once ON merchant_code (merchant_no, fingerprint);
      CREATE INDEX merchant_code_of_pool ON merchant_code (pool_id, state, code_id);
      CREATE INDEX merchant_code_of_owner ON merchant_code (owner, code_id) WHERE owner IS NOT NULL;
      -- Null: only older versions have written to this pool, so the merchant is known from the copy of the sale.
      ALTER TABLE code_pool ADD merchant_no int;
      -- Whether some of the pool's codes are in \`code\` itself.
      ALTER TABLE code_pool ADD has_old_codes boolean NOT NULL DEFAULT true;
      ALTER TABLE code_pool ALTER has_old_codes SET DEFAULT false;
      CREATE INDEX code_pool_old ON code_pool (pool_id) WHERE has_old_codes;
      ALTER TABLE code_import_chunk ADD places jsonb NOT NULL DEFAULT '[]';
      -- Only older instances insert into \`code\` itself, while the platform is updated.
      CREATE FUNCTION note_old_codes() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN
        UPDATE code_pool SET has_old_codes = true WHERE NOT has_old_codes AND pool_id IN (SELECT pool_id FROM added);
        RETURN NULL;
      END $$;
      CREATE TRIGGER note_old_codes AFTER INSERT ON code REFERENCING NEW TABLE AS added
        FOR EACH STATEMENT EXECUTE FUNCTION note_old_codes();
    `,
};
