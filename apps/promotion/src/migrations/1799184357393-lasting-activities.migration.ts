import type { Migration } from '@floodgate/platform';

/** An activity keeps getting sessions, so its latest ones and the taker of a session's leftovers are found without reading the others. */
export const lastingActivities: Migration = {
  name: 'LastingActivities1799184357393',
  sql: [
    'CREATE INDEX sale_of_activity_by_close ON sale (activity_id, closes_at, id) WHERE activity_id IS NOT NULL',
    `CREATE INDEX sale_by_leftovers_source ON sale ((more_terms ->> 'leftoversFrom'))
       WHERE more_terms ->> 'leftoversFrom' IS NOT NULL`,
    'DROP INDEX sale_of_activity',
  ],
};
