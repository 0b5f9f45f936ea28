import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const store = 'apps/order/src/stock/leftovers/leftovers.store.ts';
const jobTest = 'apps/order/src/stock/leftovers/pass-on-units.int-spec.ts';
const leftoversTest = 'apps/promotion/src/activity/leftovers.int-spec.ts';

/** Which units the sessions of an activity may sell. */
export const sessionMutants: readonly Mutant[] = [
  {
    name: 'leftovers-roll-over-unasked',
    guard: 'a session gets only the leftovers of the sessions that it names',
    file: store,
    find: "e.sale_id = ANY (${leftoverSourcesSql('n')})",
    replace: 'e.activity_id = n.activity_id AND e.opens_at_ms < n.opens_at_ms',
    test: { path: jobTest, name: 'unless a later session names it' },
  },
  {
    name: 'leftovers-of-a-pulled-product',
    guard: 'a pulled product passes no units on, and takes none',
    file: store,
    find: 'i.pulled_by IS NULL',
    replace: 'true',
    test: { path: jobTest, name: 'a pulled product' },
  },
  {
    name: 'leftovers-of-a-cancelled-session',
    guard: 'a cancelled session keeps its units',
    file: store,
    find: "e.state <> 'WITHDRAWN' AND ",
    replace: '',
    test: { path: jobTest, name: 'get past a cancelled session' },
  },
  {
    name: 'leftovers-while-redis-admits',
    guard: "a session's units move only once Redis admits no more buyers",
    file: 'apps/order/src/records/reconcile/audit-sale.ts',
    find: '({ mayAdmit }) => mayAdmit',
    replace: '() => false',
    test: { path: 'apps/order/src/records/reconcile/audit-sale.int-spec.ts', name: 'until Redis has closed too' },
  },
  {
    name: 'leftovers-before-the-last-order',
    guard: "a session's units move only once its last reservations are orders",
    file: 'apps/order/src/records/reconcile/audit-sale.ts',
    find: ' && !hasJustClosed',
    replace: '',
    test: { path: 'apps/order/src/records/reconcile/audit-sale.int-spec.ts', name: 'until Redis has closed too' },
  },
  {
    name: 'sold-out-before-the-leftovers',
    guard: 'no refusal is final while leftovers are on their way',
    file: 'apps/gateway/src/reservation/reserve-items.ts',
    find: 'result.leftovers?.get(itemId) ?? ',
    replace: '',
    test: { path: 'apps/gateway/src/sale-cache/next-units.spec.ts', name: 'own refusal' },
  },
  {
    name: 'waitlisted-before-the-leftovers',
    guard: 'nobody in the queue is told "sold out" while leftovers are due',
    file: 'apps/order/src/queue/waitlist/waitlist-announcer.ts',
    find: 'isArriving(item) ? Infinity : item.free',
    replace: 'item.free',
    test: { path: 'apps/order/src/queue/waitlist/waitlist.int-spec.ts', name: 'waits for leftovers' },
  },
  {
    name: 'shared-stock-is-multiplied',
    guard: 'sessions that share one stock offer it once',
    file: 'apps/promotion/src/activity/activity.controller.ts',
    find: 'left ?? none',
    replace: 'left',
    test: { path: leftoversTest, name: 'a repeated sale' },
  },
  {
    name: 'leftovers-of-an-unapproved-session',
    guard: 'the approver of a session has seen the quotas and prices of its leftovers',
    file: 'apps/promotion/src/sale/sessions/leftovers.ts',
    find: "sale.state === 'APPROVED' && unpublished.includes(source.state)",
    replace: 'false',
    test: { path: leftoversTest, name: 'is approved only after' },
  },
];
