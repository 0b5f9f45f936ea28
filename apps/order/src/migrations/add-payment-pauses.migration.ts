import type { Migration } from '@floodgate/platform';

/** Times in which no request reached the order service. A row is deleted when the unpaid orders have got this time back. */
export const addPaymentPauses: Migration = {
  name: 'AddPaymentPauses1770000047251',
  sql: `
      CREATE TABLE payment_pause (
        began_at timestamptz PRIMARY KEY,
        ended_at timestamptz
      );
      CREATE UNIQUE INDEX payment_pause_open ON payment_pause ((true)) WHERE ended_at IS NULL`,
};
