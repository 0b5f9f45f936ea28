import { outboxOriginSql, type Migration } from '@floodgate/platform';

/** Adds the request id and the trace to the messages of the outbox. */
export const outboxOrigin: Migration = {
  name: 'OutboxOrigin1765000011001',
  sql: outboxOriginSql,
};
