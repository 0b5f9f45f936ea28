import type { Migration } from '@floodgate/platform';

/** The email heartbeat looks up the oldest unsent winner's email every second. */
export const waitingWins: Migration = {
  name: 'WaitingWins1799060002000',
  sql: "CREATE INDEX buyer_message_waiting_wins ON buyer_message (created_at) WHERE state = 'pending' AND win IS NOT NULL",
};
