import type { Migration } from '@floodgate/platform';

/** A payment can have several refunds: parts of its money, and then the rest. */
export const addPartialRefunds: Migration = {
  name: 'AddPartialRefunds1769000046001',
  sql: `
      ALTER TABLE refund DROP CONSTRAINT refund_pkey,
        ADD COLUMN number int NOT NULL DEFAULT 0,
        -- A part of the money: the order stays as it is. Otherwise all that is left, and the order ends.
        ADD COLUMN is_part boolean NOT NULL DEFAULT false,
        -- The units for which a part was returned. Null if staff have named an amount.
        ADD COLUMN items jsonb;
      ALTER TABLE refund ADD PRIMARY KEY (payment_id, number);
      -- Few refunds are settled by staff.
      CREATE INDEX refund_settled ON refund (payment_id) WHERE settled_by IS NOT NULL;
      -- During an update, instances of the previous release still run. They would return the whole payment for a part, so
      -- this trigger hides parts from them.
      CREATE FUNCTION hide_part() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
      CREATE TRIGGER refund_hides_part BEFORE UPDATE OF attempts ON refund FOR EACH ROW
        WHEN (OLD.is_part AND NEW.attempts > OLD.attempts AND current_setting('floodgate.parts', true) IS DISTINCT FROM 'known')
        EXECUTE FUNCTION hide_part();
    `,
};
