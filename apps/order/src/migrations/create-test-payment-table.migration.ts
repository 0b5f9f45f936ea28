import type { Migration } from '@floodgate/platform';

/** The payments of `floodgate doctor --pay`. They have no order, so they are in no sale's books. */
export const createTestPaymentTable: Migration = {
  name: 'CreateTestPaymentTable1781000083402',
  sql: `
      CREATE TABLE test_payment (
        payment_id text PRIMARY KEY,
        provider text NOT NULL,
        amount bigint NOT NULL,
        currency text NOT NULL,
        expires_at timestamptz NOT NULL,
        noticed_at timestamptz,
        refunded_at timestamptz
      )`,
};
