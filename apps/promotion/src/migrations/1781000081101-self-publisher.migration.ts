import type { Migration } from '@floodgate/platform';

/** The merchants who may publish without a second person. */
export const selfPublisher: Migration = {
  name: 'SelfPublisher1781000081101',
  sql: `
      CREATE TABLE self_publisher (
        merchant_id text COLLATE "C" PRIMARY KEY,
        actor text NOT NULL,
        allowed_at timestamptz NOT NULL DEFAULT now()
      )`,
};
