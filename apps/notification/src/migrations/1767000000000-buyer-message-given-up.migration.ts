import type { Migration } from '@floodgate/platform';

// With NOT VALID, Postgres does not check the stored rows, so a large table is not locked for long.
const statesSql = (states: string[]): string => `
ALTER TABLE buyer_message DROP CONSTRAINT buyer_message_state_check,
  ADD CONSTRAINT buyer_message_state_check CHECK (state IN (${states.map((state) => `'${state}'`).join(', ')})) NOT VALID`;

/** Adds the state `given-up`: the receiver refused the message, or it could not be delivered for a day. */
export const buyerMessageGivenUp: Migration = {
  name: 'BuyerMessageGivenUp1767000000000',
  sql: statesSql(['pending', 'delivered', 'superseded', 'given-up']),
};
