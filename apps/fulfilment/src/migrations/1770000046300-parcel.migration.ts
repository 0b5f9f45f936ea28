import type { Migration } from '@floodgate/platform';

/** The parcels of the orders. An order without a row is not packed. */
export const parcel: Migration = {
  name: 'Parcel1770000046300',
  sql: `
CREATE TABLE parcel (
  rid              text COLLATE "C" PRIMARY KEY,
  -- The type \`Parcel\` in parcel-steps.ts.
  parcel           jsonb NOT NULL,
  tracking_number  text GENERATED ALWAYS AS (parcel->>'trackingNumber') STORED,
  -- When the buyer is told of the last step. Null: never, or already done.
  tell_at          timestamptz
);
CREATE INDEX parcel_to_tell ON parcel (tell_at) WHERE tell_at IS NOT NULL;
CREATE INDEX parcel_by_number ON parcel (tracking_number) WHERE tracking_number IS NOT NULL;
-- Orders of which the order service may have another opinion: whether they are shipped. A job clears this up.
CREATE TABLE shipment_doubt (
  rid       text COLLATE "C" PRIMARY KEY,
  check_at  timestamptz NOT NULL
)`,
};
