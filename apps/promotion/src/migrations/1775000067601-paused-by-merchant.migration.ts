import type { Migration } from '@floodgate/platform';

/**
 * Whether a sale's merchant has paused it. The trigger forgets this when the pause ends, also if an earlier release ends it. Otherwise
 * the next pause of that release, which is an operator's, would count as the merchant's.
 */
export const pausedByMerchant: Migration = {
  name: 'PausedByMerchant1775000067601',
  sql: `
      ALTER TABLE sale ADD COLUMN paused_by_merchant boolean NOT NULL DEFAULT false;
      CREATE FUNCTION forget_pause() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN NEW.paused_by_merchant := false; RETURN NEW; END $$;
      CREATE TRIGGER forget_pause BEFORE INSERT OR UPDATE ON sale FOR EACH ROW
        WHEN (NEW.paused_by_merchant AND NEW.state <> 'PAUSED') EXECUTE FUNCTION forget_pause();
    `,
};
