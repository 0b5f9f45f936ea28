import { outboxOriginSql, outboxTableSql, type Migration } from '@floodgate/platform';

export const outbox: Migration = {
  name: 'Outbox1770000046000',
  sql: `${outboxTableSql}; ${outboxOriginSql}`,
};
