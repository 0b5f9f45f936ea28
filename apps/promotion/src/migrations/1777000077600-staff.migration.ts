import type { Migration } from '@floodgate/platform';

/** The staff list and its logins. A login has no foreign key, because the operators of the gateway's setting need no row in the list. */
export const staff: Migration = {
  name: 'Staff1777000077600',
  sql: `
      CREATE TABLE staff_member (
        email text COLLATE "C" PRIMARY KEY,
        roles text[] NOT NULL,
        merchant_id text
      );
      CREATE TABLE staff_login (
        hash text PRIMARY KEY,
        email text COLLATE "C" NOT NULL,
        expires_at timestamptz NOT NULL
      );
      CREATE INDEX staff_login_of_email ON staff_login (email)`,
};
