import type { Migration } from '@floodgate/platform';

/** A webhook that pays its order needs no body, because the payment's row has the same data. */
export const omitWebhookBodies: Migration = {
  name: 'OmitWebhookBodies1798713000003',
  sql: 'ALTER TABLE payment_event ALTER COLUMN body DROP NOT NULL',
};
