import type { Migration } from '@floodgate/platform';

/**
 * Drops the constraint that lists the kinds of messages. The compiler already checks the kinds, and with the constraint, each new kind
 * would need a migration.
 */
export const buyerMessageKinds: Migration = {
  name: 'BuyerMessageKinds1765000001000',
  sql: 'ALTER TABLE buyer_message DROP CONSTRAINT buyer_message_kind_check',
};
