import type { Migration } from '@floodgate/platform';

/** Whether a sale has left Redis. Gateways refuse its buyers without asking seckill. */
export const archivedSale: Migration = {
  name: 'ArchivedSale1768000023012',
  sql: 'ALTER TABLE sale ADD COLUMN archived boolean NOT NULL DEFAULT false',
};
