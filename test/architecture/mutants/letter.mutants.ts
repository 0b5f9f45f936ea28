import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'apps/order/src/parked/letter-group/letter-group.int-spec.ts';
const job = 'apps/order/src/parked/letter-group/letter-runs.job.ts';

/** Mutants of the code that replays dead letters with the same cause. */
export const letterMutants: readonly Mutant[] = [
  {
    name: 'replay-without-trial',
    guard: 'a replay tries one letter before the others',
    file: job,
    find: 'done === 0 ? 1 : replaysMax',
    replace: 'replaysMax',
    test: { path, name: 'tries one letter, and stops if it fails again' },
  },
  {
    name: 'replay-never-stops',
    guard: 'a replay stops when letters fail again',
    file: job,
    find: 'if (done < letters.length)',
    replace: 'if (letters.length < 0)',
    test: { path, name: 'stops when later letters fail, and begins with others the next time' },
  },
  {
    name: 'replayed-order-closed',
    guard: 'an order is not closed while its replayed message may be in the queue',
    file: 'apps/order/src/parked/dead-letter/dead-letter.store.ts',
    find: "WHERE d.state = 'replayed' AND",
    replace: 'WHERE false AND',
    test: { path, name: 'does not end while a replayed letter may still be in its queue' },
  },
  {
    name: 'deadline-moves-back',
    guard: 'the time until orders of dead letters are closed does not become shorter',
    file: 'apps/order/src/parked/letter-group/letter-group.store.ts',
    find: 'greatest(close_at, ',
    replace: 'greatest(NULL, ',
    test: { path, name: 'can be prolonged, and does not become shorter' },
  },
  {
    name: 'letter-without-sale',
    guard: 'the records of a sale are kept while a dead letter of it waits',
    file: 'apps/order/src/parked/dead-letter/affected-orders.ts',
    find: 'saleSchema.safeParse(content).data?.saleId ?? (first ? saleOfReservation(first) : null)',
    replace: 'null as string | null',
    test: {
      path: 'apps/order/src/parked/dead-letter/dead-letter.int-spec.ts',
      name: 'keep the records of their sale until an operator has decided',
    },
  },
];
