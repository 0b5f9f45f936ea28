import type { Migration } from '@floodgate/platform';

/** The logins that are over before their tokens expire. */
export const endedLogin: Migration = {
  name: 'EndedLogin1777000077401',
  sql: `
      CREATE TABLE ended_login (
        person_hash text NOT NULL,
        scope       text NOT NULL,
        ended_at    timestamptz NOT NULL,
        version     bigint NOT NULL UNIQUE,
        PRIMARY KEY (person_hash, scope)
      )
    `,
};
