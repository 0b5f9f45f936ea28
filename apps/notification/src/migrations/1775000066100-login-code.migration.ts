import type { Migration } from '@floodgate/platform';

/** Stores the codes with which buyers log in, as keyed hashes. */
export const loginCode: Migration = {
  name: 'LoginCode1775000066100',
  sql: `
CREATE TABLE login_code (
  id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  mail       text COLLATE "C" NOT NULL,
  client     text NOT NULL,
  login_hash bytea NOT NULL,
  code_hash  bytea NOT NULL,
  tries      integer NOT NULL DEFAULT 0,
  is_used    boolean NOT NULL DEFAULT false,
  created_at timestamptz NOT NULL DEFAULT statement_timestamp()
);
CREATE INDEX login_code_mail ON login_code (mail, created_at);
CREATE INDEX login_code_created_at ON login_code (created_at)`,
};
