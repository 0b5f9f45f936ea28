import { outboxOriginSql, outboxTableSql, type Migration } from '@floodgate/platform';

const channelTableSql = `
CREATE TABLE channel (
  name          text PRIMARY KEY,
  kind          text NOT NULL,
  -- The URL contains the robot's key. URL and secret are sent only to the robot.
  url           text NOT NULL,
  secret        text,
  hears         text[] NOT NULL,
  saved_by      text NOT NULL,
  saved_at      timestamptz NOT NULL DEFAULT clock_timestamp(),
  -- Times of the last messages, newest first, as many as the largest limit needs.
  sent_at       timestamptz[] NOT NULL DEFAULT '{}',
  -- No message before this time, because of the limit or a failure.
  next_at       timestamptz NOT NULL DEFAULT '-infinity',
  -- Until then the channel belongs to the instance that claimed it.
  claimed_until timestamptz NOT NULL DEFAULT '-infinity',
  failures      integer NOT NULL DEFAULT 0,
  last_error    text
)`;

const teamMessageTableSql = `
CREATE TABLE team_message (
  id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  channel    text NOT NULL REFERENCES channel ON DELETE CASCADE,
  -- Identifies the news, so that each channel gets it once.
  occasion   text NOT NULL,
  title      text NOT NULL,
  lines      text[] NOT NULL,
  link       text,
  state      text NOT NULL DEFAULT 'pending' CHECK (state IN ('pending', 'sent', 'given-up')),
  created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  settled_at timestamptz,
  UNIQUE (channel, occasion)
);
CREATE INDEX team_message_pending ON team_message (channel, id) WHERE state = 'pending';
CREATE INDEX team_message_settled ON team_message (settled_at) WHERE state <> 'pending'`;

/** The team's channels and the messages to them. */
export const teamChannel: Migration = {
  name: 'TeamChannel1766000000000',
  sql: [channelTableSql, teamMessageTableSql, outboxTableSql, outboxOriginSql],
};
