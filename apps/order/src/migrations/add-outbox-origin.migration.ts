import { outboxOriginSql, type Migration } from '@floodgate/platform';

/** Outbox messages keep the request and the trace that they come from. */
export const addOutboxOrigin: Migration = {
  name: 'AddOutboxOrigin1765000011001',
  sql: outboxOriginSql,
};
