import type { Schema } from './schema.js';

/** The repairs of a difference between Redis and Postgres, with the text for operators. The platform itself does only the first two. */
export const repairs = {
  republish: 'the message of the reservation is sent again, as it was; Postgres judges it once',
  resend: 'the word of Postgres is sent again with its version; Redis takes it if it is newer',
  'with-others':
    'the counter is right for what Redis has on record: it follows the reservations and allotments that are listed with it',
  wait: 'younger than the reaper waits: its message may well be under way',
  recount:
    'the counter is not what Redis has on record: SCRIPT FLUSH on that Redis makes the fence load its lanes again, which counts anew; selling stops for seconds',
  reload:
    'no version of Postgres outranks what Redis has: remove the keys {SALE:LANE}:* of the lane, and the fence loads it from Postgres alone; selling stops for seconds',
  operator:
    'Postgres contradicts itself, or has forgotten what it said: look at the audit and at the last restore before anything is emptied',
} as const;
export type Repair = keyof typeof repairs;

/**
 * One difference; `redis` and `postgres` describe both records in words. `subject` is a reservation, or an item if
 * `kind` is `available`.
 */
export type DifferenceView = Schema<'Difference'>;
/** The differences between Redis and Postgres in a sale. While `settling` is above 0, some may disappear without a repair. */
export type ReconciliationView = Schema<'Reconciliation'>;
