import type { Migration } from '@floodgate/platform';

/** An order can have several parcels. */
export const severalParcels: Migration = {
  name: 'SeveralParcels1770000046310',
  sql: `
ALTER TABLE parcel ADD COLUMN number integer NOT NULL DEFAULT 1;
ALTER TABLE parcel DROP CONSTRAINT parcel_pkey, ADD PRIMARY KEY (rid, number)`,
};
