import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const events = 'apps/fulfilment/src/events/events.int-spec.ts';
const webhooks = 'apps/fulfilment/src/webhooks/webhooks.int-spec.ts';

/** Mutants of what merchants' own systems are told. */
export const eventMutants: readonly Mutant[] = [
  {
    name: 'event-numbers-from-inserts',
    guard: 'events are numbered after their commit, so a reader that continues after a number misses none',
    file: 'apps/fulfilment/src/events/event.store.ts',
    find: 'c.before + row_number() OVER (PARTITION BY t.merchant_no ORDER BY t.id)',
    replace: 't.id',
    test: { path: events, name: 'have no gaps, and no reader misses an event of a transaction that commits late' },
  },
  {
    name: 'old-orders-are-news',
    guard: 'the first filling of the list of paid orders writes no events',
    file: 'apps/fulfilment/src/migrations/1770000046500-event.migration.ts',
    find: "o.paid_at >= '${now}' AND ",
    replace: '',
    test: { path: events, name: 'is no news if it was paid before there were events' },
  },
  {
    name: 'deleted-events-unnoticed',
    guard: 'a reader who was away for too long is told that events were deleted',
    file: 'apps/fulfilment/src/events/events.controller.ts',
    find: 'events[0]?.number !== after + 1',
    replace: 'false',
    test: { path: events, name: 'that cannot be continued from are refused, and so are the events of others' },
  },
  {
    name: 'events-of-other-merchants',
    guard: 'merchants get only their own events',
    file: 'libs/contracts/src/requests/merchant-scope.ts',
    find: "may(actor, 'connect', { merchantId })",
    replace: "merchantId !== ''",
    test: { path: events, name: 'that cannot be continued from are refused, and so are the events of others' },
  },
  {
    name: 'slow-server-delays-others',
    guard: "each merchant's server is sent to for itself",
    file: 'apps/fulfilment/src/webhooks/send-webhooks.job.ts',
    find: '      this.underWay.add(round);',
    replace: '      await round;',
    test: { path: webhooks, name: 'reach a server that was away for an hour' },
  },
  {
    name: 'refused-event-forgotten',
    guard: 'a refused event is sent again',
    file: 'apps/fulfilment/src/webhooks/webhook.queue.ts',
    find: 'if (refused.length > 0) await tx.query(refusedSql',
    replace: 'if (refused.length < 0) await tx.query(refusedSql',
    test: { path: webhooks, name: 'reach a server that was away for an hour' },
  },
  {
    name: 'one-event-stops-a-server',
    guard: 'an event that a server refuses alone does not hold up the others',
    file: 'apps/fulfilment/src/webhooks/webhook.queue.ts',
    find: 'const room = Math.min(most - events.length, refusedMax - refused.length);',
    replace: 'const room = refused.length > 0 ? 0 : most;',
    test: { path: webhooks, name: 'that a server refuses alone do not hold up the others' },
  },
  {
    name: 'old-secret-ends-at-once',
    guard: 'two secrets sign after a change',
    file: 'apps/fulfilment/src/webhooks/webhook.secrets.ts',
    find: 'before && nowMs < before.untilMs',
    replace: 'before && nowMs < 0',
    test: { path: webhooks, name: 'is returned once, stored encrypted, and signs beside its successor for a day' },
  },
  {
    name: 'webhooks-lead-inside',
    guard: 'in production, merchants cannot let the platform call its own network',
    file: 'apps/fulfilment/src/app.module.ts',
    find: "config.NODE_ENV === 'production' ? 'public' : 'any'",
    replace: "config.NODE_ENV === 'production' ? 'any' : 'any'",
    test: { path: webhooks, name: 'must lead to the internet in production' },
  },
  {
    name: 'sold-out-has-a-price',
    guard: 'a shop shows its normal price when a product is sold out',
    file: 'apps/gateway/src/sale/prices.controller.ts',
    find: 'item && this.sales.hasUnits(sale, item.itemId)',
    replace: 'item',
    test: { path: 'apps/gateway/src/sale/prices.spec.ts', name: 'and none that is sold out or unknown' },
  },
];
