import type { Migration } from '@floodgate/platform';

/** An item that expects an earlier session's leftovers isn't sold out for good. `PassOnUnitsJob` fills this in for stored sessions. */
export const addAwaitedLeftovers: Migration = {
  name: 'AddAwaitedLeftovers1799186196950',
  sql: [
    'ALTER TABLE sale ADD COLUMN leftovers_version integer NOT NULL DEFAULT 0',
    'ALTER TABLE sale_item ADD COLUMN leftovers_at_ms bigint',
  ],
};
