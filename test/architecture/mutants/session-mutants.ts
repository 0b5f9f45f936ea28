import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const job = 'apps/order/src/stock/stock-change/pass-on-units.job.ts';
const jobTest = 'apps/order/src/stock/stock-change/pass-on-units.int-spec.ts';
const leftoversTest = 'apps/promotion/src/activity/leftovers.int-spec.ts';

/** Which units the sessions of an activity may sell. */
export const sessionMutants: readonly Mutant[] = [
  {
    name: 'leftovers-roll-over-unasked',
    guard: 'a session gets only the leftovers of the sessions that it names',
    file: job,
    find: "e.sale_id = ANY (${leftoverSourcesSql('n')})",
    replace: 'e.activity_id = n.activity_id AND e.opens_at_ms < n.opens_at_ms',
    test: { path: jobTest, name: 'unless a later session names it' },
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
