import type { Migration } from '@floodgate/platform';

/** An order's deadline moves while its buyer waits for the payment provider. Both columns are null until then. */
export const addPaymentWaits: Migration = {
  name: 'AddPaymentWaits1798816000000',
  sql: 'ALTER TABLE orders ADD COLUMN waits_until timestamptz, ADD COLUMN first_pay_by timestamptz',
};
