import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const folder = 'libs/platform/src/messaging/fallback';
const messaging = `${folder}/fallback.int-spec.ts`;
const calls = `${folder}/fallback.call.spec.ts`;
const selling = 'apps/seckill/src/reserve/without-broker.int-spec.ts';
const sweeping = 'apps/order/src/payment/closing/sweeper/sweeper.int-spec.ts';

/** Mutants of the way by HTTP, which the services use while the broker is away. */
export const fallbackMutants: readonly Mutant[] = [
  {
    name: 'http-202-before-commit',
    guard: 'by HTTP, a buyer gets a 202 only after the commit',
    file: `${folder}/fallback.server.ts`,
    find: 'await this.inspector.whileUnsettled(queue, consumer.batchers.ask(key, delivery));',
    replace: "(void consumer.batchers.ask(key, delivery).catch(() => undefined), 'done' as Verdict);",
    test: { path: selling, name: 'a buyer gets a unit only after the commit' },
  },
  {
    name: 'http-failure-counts-as-sent',
    guard: 'a message whose handler has failed is not confirmed',
    file: `${folder}/fallback.ts`,
    find: "if ('value' in reply) return;",
    replace: "if ('value' in reply || !reply.isOutage) return;",
    test: { path: messaging, name: 'a message whose handler fails because of' },
  },
  {
    name: 'http-lost-answer-not-executed',
    guard: 'a call without an answer has an unknown outcome',
    file: `${folder}/fallback.client.ts`,
    find: "isSent ? code : 'UNROUTABLE'",
    replace: "'UNROUTABLE'",
    test: { path: messaging, name: 'a request without an answer has an unknown outcome' },
  },
  {
    name: 'lane-opens-without-broker',
    guard: 'a rebuild does not reach its time limit while the broker is away',
    file: 'apps/seckill/src/fence/lane.loader.ts',
    find: 'if (this.client.fallback.watch.isAway)',
    replace: 'if (false as boolean)',
    test: { path: selling, name: 'a rebuild fails at once, instead of opening the lane at its time limit' },
  },
  {
    name: 'lane-loads-by-http',
    guard: 'the rows for a load come only from an order service that has the broker',
    file: `${folder}/fallback.ts`,
    find: "['read-rows', 'count-unjudged']",
    replace: "['count-unjudged']",
    test: { path: messaging, name: 'no lane can be loaded, and other messages wait' },
  },
  {
    name: 'load-ignores-http-messages',
    guard: 'a load waits for the reservations that came by HTTP, too',
    file: 'libs/platform/src/messaging/consume/queue.inspector.ts',
    find: '(delivered ?? 0) + (this.posted.get(queue) ?? 0)',
    replace: '(delivered ?? 0)',
    test: { path: messaging, name: 'and as unsettled until then' },
  },
  {
    name: 'promised-buyers-wait-for-broker',
    guard: 'reservations whose messages the broker keeps are sent by HTTP at once',
    file: 'apps/seckill/src/relay/reaper.ts',
    find: 'const hurries = isAway &&',
    replace: 'const hurries = (false as boolean) &&',
    test: { path: selling, name: 'reservations that the broker has confirmed are sent again at once' },
  },
  {
    name: 'bad-reservation-stops-relay',
    guard: 'a reservation that always fails does not stop the others',
    file: 'apps/seckill/src/relay/reservation.relay.ts',
    find: 'isRefused = true;\n            continue;',
    replace: 'return;',
    test: { path: selling, name: 'a reservation that always fails does not stop the relay' },
  },
  {
    name: 'outbox-forgets-posted-event',
    guard: 'an event stays in the outbox until the broker has it for the other consumers',
    file: 'libs/platform/src/outbox/outbox.relay.ts',
    find: 'this.posted.add(id);',
    replace: 'void id;',
    test: {
      path: 'libs/platform/src/outbox/outbox-by-http.int-spec.ts',
      name: 'keeps each message until all its consumers have it',
    },
  },
  {
    name: 'silent-broker-counts-as-there',
    guard: 'a broker that does not answer is away',
    file: `${folder}/broker.watch.ts`,
    find: 'const silentBeats = 2;',
    replace: 'const silentBeats = Infinity;',
    test: { path: messaging, name: 'and by the broker again afterwards' },
  },
  {
    name: 'fallback-switch-ignored',
    guard: 'the switch turns the way by HTTP off',
    file: `${folder}/fallback.ts`,
    find: 'return this.enabled || switchRequests.includes(name);',
    replace: 'return true;',
    test: { path: messaging, name: 'the switch ends the way by HTTP' },
  },
  {
    name: 'ready-without-ever-reaching-broker',
    guard: 'an instance with a wrong address of the broker does not become ready',
    file: `${folder}/fallback.server.ts`,
    find: 'watch.isAway && (watch.wasThere || isOutageConfirmed)',
    replace: 'true',
    test: { path: messaging, name: 'a new instance becomes ready only if the broker is away for another service' },
  },
  {
    name: 'old-call-accepted',
    guard: 'a recorded call cannot be sent again later',
    file: `${folder}/fallback.call.ts`,
    find: 'call && Math.abs(Date.now() - call.sentAtMs) <= callValidMs ? call : null',
    replace: 'call',
    test: { path: calls, name: 'is refused after a minute' },
  },
  {
    name: 'reply-fits-any-call',
    guard: 'a reply confirms only its own call',
    file: `${folder}/fallback.call.ts`,
    find: 'call.subarray(-16)',
    replace: 'call.subarray(0, 0)',
    test: { path: calls, name: 'does not take the reply to another call' },
  },
  {
    name: 'time-to-pay-runs-in-outage',
    guard: 'orders get back the time in which buyers could not pay',
    file: 'apps/order/src/payment/closing/sweeper/payment.pauses.ts',
    find: 'const pauseMinSeconds = 5;',
    replace: 'const pauseMinSeconds = Infinity;',
    test: { path: sweeping, name: 'no order is closed, and each gets the time back once' },
  },
];
