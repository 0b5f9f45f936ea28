import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const queue = 'apps/order/src/queue';
const windows = `${queue}/outcome/winners-window.int-spec.ts`;
const afterClose = 'apps/order/src/records/archive/waitlist-after-close.int-spec.ts';

/** Who gets the winners' window, and how long a waitlist is served. */
export const waitlistMutants: readonly Mutant[] = [
  {
    name: 'winners-window-for-everyone',
    guard: 'only buyers who waited can hold units for hours',
    file: `${queue}/state/winners-window.ts`,
    find: 'sale.readAtMs - waitedAfterMs',
    replace: 'sale.readAtMs + waitedAfterMs',
    test: { path: windows, name: 'waited for a minute' },
  },
  {
    name: 'winners-window-again-and-again',
    guard: 'rejoining cannot hold a unit for days',
    file: `${queue}/state/winners-window.ts`,
    find: ' AND coalesce(p.winners_window_rank, won.rank) = won.rank',
    replace: '',
    test: { path: windows, name: 'is given once per person' },
  },
  {
    name: 'waitlist-outlasts-the-pickup',
    guard: 'nobody gets an order that they cannot collect',
    file: `${queue}/state/queue-sales.ts`,
    find: 'Math.min(untilMs, collectByMs ?? Infinity)',
    replace: 'untilMs',
    test: { path: afterClose, name: 'ends at the last pickup time' },
  },
  {
    name: 'waitlist-reopens',
    guard: 'a queue that has handed over to the next session stays closed',
    file: `${queue}/state/queue-sales.ts`,
    find: 'sale.isArchived || sale.isQueueClosed',
    replace: 'sale.isArchived',
    test: { path: afterClose, name: 'hands over to the next session' },
  },
  {
    name: 'waitlist-loses-units-to-rollover',
    guard: 'units roll over only after the waitlist has ended',
    file: 'apps/order/src/stock/stock-change/pass-on-units.job.ts',
    find: "AND NOT ${keepsWaitlistSql('e')}",
    replace: '',
    test: { path: afterClose, name: 'hands over to the next session' },
  },
  {
    name: 'waitlist-is-archived',
    guard: 'a sale stays in Redis while its waitlist is served',
    file: 'apps/order/src/records/reconcile/archive.store.ts',
    find: ', ${waitlistEndMs})',
    replace: ')',
    test: { path: afterClose, name: 'keeps the sale in Redis' },
  },
];
