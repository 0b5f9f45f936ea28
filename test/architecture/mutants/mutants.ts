import { globSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

// Dynamic imports, because Node also loads this table directly, without compiling it.
const others = await Promise.all(
  globSync('*.mutants.ts', { cwd: fileURLToPath(new URL('.', import.meta.url)) })
    .sort()
    .map(async (file) => Object.values((await import(`./${file}`)) as Record<string, readonly Mutant[]>).flat()),
);

/**
 * Every guard that the platform's guarantees need, and the test that fails without it. `npm run mutants` removes one at a time.
 */
export const mutants: readonly Mutant[] = [
  // Units.
  {
    name: 'arbiter-ignores-stock',
    guard: 'an order gets only free units',
    file: 'apps/order/src/purchase/steps/hold-stock.ts',
    find: 'free(itemId) - (taken.get(itemId) ?? 0) >= quantity',
    replace: 'free(itemId) >= 0',
    test: {
      path: 'apps/order/src/purchase/steps/hold-stock.spec.ts',
      name: 'gives units in message order while there are any',
    },
  },
  {
    name: 'arbiter-ignores-limits',
    guard: 'Postgres enforces the limits per account, even if Redis accepted more',
    file: 'apps/order/src/purchase/steps/hold-stock.ts',
    find: '+ units > limit) return false;',
    replace: '+ units > Infinity) return false;',
    test: {
      path: 'apps/order/src/purchase/steps/hold-stock.spec.ts',
      name: 'counts the units that the account has already, and those of its earlier attempts',
    },
  },
  {
    name: 'take-back-without-redis',
    guard: 'an operator removes units in Redis first, and then in Postgres',
    file: 'apps/order/src/stock/stock-change/change-stock.ts',
    find: 'const result = await this.hold(wanted, nowMs);',
    replace: "const result = { word: 'reserved', number: 1, reservedAtMs: nowMs } as AttemptResult;",
    test: {
      path: 'apps/order/src/stock/stock-change/stock-change.int-spec.ts',
      name: 'is refused if Redis does not have them free, even if Postgres has: they may be promised to a buyer',
    },
  },
  {
    name: 'no-oversell-check',
    guard: 'a database constraint limits the counters to the allotment',
    file: 'apps/order/src/migrations/create-sale-tables.migration.ts',
    find: 'held + sold + burned <= allotment',
    replace: 'allotment = allotment',
    test: {
      path: 'apps/order/src/migrations/last-line.int-spec.ts',
      name: 'more units than the allotment, and fewer than none',
    },
  },
  {
    name: 'judged-twice',
    guard: 'a reservation that has a row is not decided again',
    file: 'apps/order/src/purchase/place-order/arbiter.ts',
    find: 'for (const order of existing) byRid.delete(order.rid);',
    replace: '',
    test: {
      path: 'apps/order/src/purchase/place-order/purchase.saga.int-spec.ts',
      name: 'does not decide a reservation that has a row',
    },
  },
  {
    name: 'no-tombstone',
    guard: 'a reservation that was cancelled before its order existed gets no order',
    file: 'apps/order/src/purchase/place-order/arbiter.ts',
    find: 'await this.saga.order.refuse(work, refused);',
    replace: '',
    test: {
      path: 'apps/order/src/purchase/place-order/arbiter.int-spec.ts',
      name: 'does not create an order for a reservation that was cancelled first',
    },
  },
  {
    name: 'withdrawn-sale-sells',
    guard: 'reservations that arrive after a withdrawal are refused',
    file: 'apps/order/src/purchase/steps/hold-stock.ts',
    find: "if (work.sale.state === 'WITHDRAWN') return",
    replace: "if (work.sale.state === 'DRAFT') return",
    test: {
      path: 'apps/order/src/purchase/place-order/arbiter.int-spec.ts',
      name: 'closes reservations that arrive after the sale was withdrawn',
    },
  },
  {
    name: 'undo-forgets-a-step',
    guard: 'an undo includes every step reached, also the first',
    file: 'apps/order/src/purchase/saga/saga.runner.ts',
    find: 'at >= 0; at--',
    replace: 'at > 0; at--',
    test: {
      path: 'apps/order/src/purchase/place-order/purchase.saga.spec.ts',
      name: 'undoes all steps reached, newest first, when',
    },
  },

  // Money and time.
  {
    name: 'no-compare-and-set',
    guard: 'an order changes its state only from the allowed states',
    file: 'apps/order/src/purchase/order/order.store.ts',
    find: "AND ${stateIsAny('state', '$3')} FOR UPDATE",
    replace: "AND (${stateIsAny('state', '$3')} OR true) FOR UPDATE",
    test: {
      path: 'apps/order/src/purchase/order/order.store.int-spec.ts',
      name: 'is a compare-and-set: it ignores orders in other states',
    },
  },
  {
    name: 'closed-order-is-paid',
    guard: 'a payment does not pay a closed order',
    file: 'apps/order/src/purchase/place-order/arbiter.ts',
    find: "pay: ['PENDING', 'CLOSING'],",
    replace: "pay: ['PENDING', 'CLOSING', 'CLOSED'],",
    test: {
      path: 'apps/order/src/purchase/place-order/purchase.saga.int-spec.ts',
      name: 'does not pay a closed order',
    },
  },
  {
    name: 'paid-order-is-closed',
    guard: 'a paid order is not released',
    file: 'apps/order/src/purchase/place-order/arbiter.ts',
    find: "close: ['PENDING',",
    replace: "close: ['PAID', 'PENDING',",
    test: {
      path: 'apps/order/src/purchase/place-order/purchase.saga.int-spec.ts',
      name: 'does not close a paid order',
    },
  },
  {
    name: 'close-without-asking',
    guard: 'the provider closes the payment before the units are given back',
    file: 'apps/order/src/payment/closing/close/order.closer.ts',
    find: 'const live = await this.payments.liveOf(this.database, orders);',
    replace: 'const live: PaymentRow[] = [];',
    test: {
      path: 'apps/order/src/payment/closing/sweeper/sweeper.int-spec.ts',
      name: 'has its payment closed at the provider first',
    },
  },
  {
    name: 'refund-not-unique',
    guard: 'a payment is refunded only once',
    file: 'apps/order/src/migrations/add-partial-refunds.migration.ts',
    find: 'ALTER TABLE refund ADD PRIMARY KEY (payment_id, number);',
    replace: '',
    test: { path: 'apps/order/src/migrations/last-line.int-spec.ts', name: 'is stored once' },
  },
  {
    name: 'two-live-payments',
    guard: 'an order has one open payment',
    file: 'apps/order/src/migrations/create-payment-tables.migration.ts',
    find: 'CREATE UNIQUE INDEX payment_one_live',
    replace: 'CREATE INDEX payment_one_live',
    test: {
      path: 'apps/order/src/migrations/last-line.int-spec.ts',
      name: 'a second open payment of an order, and a second payment that pays for it',
    },
  },
  {
    name: 'two-payments-pay',
    guard: 'an order is paid by one payment',
    file: 'apps/order/src/migrations/create-payment-tables.migration.ts',
    find: 'CREATE UNIQUE INDEX payment_one_pays',
    replace: 'CREATE INDEX payment_one_pays',
    test: {
      path: 'apps/order/src/migrations/last-line.int-spec.ts',
      name: 'a second open payment of an order, and a second payment that pays for it',
    },
  },
  {
    name: 'altered-notice-unseen',
    guard: 'a repeated event with another body is reported',
    file: 'apps/order/src/payment/race/payment-event.store.ts',
    find: 'known.filter((one) => factsOf(one.notice) !== first.get(nameOf(one)))',
    replace: 'known.filter((one) => !first.has(nameOf(one)))',
    test: {
      path: 'apps/order/src/payment/race/notice.handler.int-spec.ts',
      name: 'that comes again as one',
    },
  },
  {
    name: 'second-capture-kept',
    guard: 'a second capture for a paid order is refunded',
    file: 'apps/order/src/payment/race/payment.effects.ts',
    find: "      case 'refund':\n        return this.giveBack(tx, saleId, payments);",
    replace: "      case 'refund':\n        return;",
    test: {
      path: 'apps/order/src/payment/race/notice.handler.int-spec.ts',
      name: 'of a second payment is refunded, and the order stays paid',
    },
  },
  {
    name: 'paid-back-order-forgotten',
    guard: 'a withdrawn order is closed if the provider refunded it before',
    file: 'apps/order/src/payment/refund/refund.worker.ts',
    find: 'await this.refundedOrders.close();',
    replace: '',
    test: {
      path: 'apps/order/src/payment/race/notice.handler.int-spec.ts',
      name: 'and whose order an earlier version left sold, closes it',
    },
  },
  {
    name: 'late-money-without-tombstone',
    guard: 'after the refund of a late payment, its reservation cannot take units any more',
    file: 'apps/order/src/payment/late-money/late-money.ts',
    find: "if (unsure && (await this.bury(tx, late)) === 'existed') return 'waiting';",
    replace: '',
    test: {
      path: 'apps/order/src/payment/late-money/reacquire.int-spec.ts',
      name: 'closes the new order before the refund if an earlier reserve request may have arrived',
    },
  },
  {
    name: 'late-money-settled-twice',
    guard: 'a late payment is settled once',
    file: 'apps/order/src/payment/late-money/late-money.books.ts',
    find: 'if (!(await this.rows.isWaiting(tx, late.paymentId))) return null;',
    replace: '',
    test: {
      path: 'apps/order/src/payment/late-money/reacquire.int-spec.ts',
      name: 'has one effect when several jobs work on it at once',
    },
  },
  {
    name: 'late-money-enters-withdrawn-sale',
    guard: 'a withdrawn sale accepts no reservations, also not for late payments',
    file: 'apps/seckill/src/stock/reserve.lua',
    find: "return state == 'WITHDRAWN' and 'ended' or nil",
    replace: 'return nil',
    test: { path: 'apps/seckill/src/stock/reserve.limits.int-spec.ts', name: 'is refused by a withdrawn sale' },
  },
  {
    name: 'notice-judged-again',
    guard: 'a notice of a provider has its effect once',
    file: 'apps/order/src/payment/race/payment-event.store.ts',
    find: 'return received.filter((one) => recorded.delete(nameOf(one)));',
    replace: 'return [...received].filter(() => recorded.size >= 0);',
    test: {
      path: 'apps/order/src/payment/race/notice.handler.int-spec.ts',
      name: 'sent twenty times at once pays once',
    },
  },
  {
    name: 'one-poison-stops-the-sweep',
    guard: 'an order that cannot be closed does not block the others',
    file: 'apps/order/src/payment/closing/close/order.closer.ts',
    find: "else this.log.error({ paymentId, err: error }, 'the answer of the provider about a payment could not be handled');",
    replace: 'else throw error;',
    test: {
      path: 'apps/order/src/parked/stuck-saga/stuck-saga.int-spec.ts',
      name: 'does not block the closing of other orders',
    },
  },
  {
    name: 'withdrawal-forgets-fulfilled',
    guard: 'a withdrawal also refunds fulfilled orders without vouchers',
    file: 'apps/order/src/purchase/ending/order-ending.ts',
    find: "['PAID', 'FULFILLED'], cause",
    replace: "['PAID'], cause",
    test: {
      path: 'apps/order/src/payment/closing/withdrawal/withdraw-sale.int-spec.ts',
      name: 'closes unpaid orders, also with an open payment, refunds paid ones, and refuses later ones',
    },
  },

  // Messages.
  {
    name: 'ack-before-effect',
    guard: 'a message is acknowledged after its effect',
    file: 'libs/platform/src/messaging/consume/promise.runner.ts',
    find: 'const verdicts = await this.process(part);',
    replace: 'for (const item of part) item.ack(); const verdicts = await this.process(part);',
    test: {
      path: 'libs/platform/src/messaging/consume/consume.int-spec.ts',
      name: 'pauses the consumer while a server is down, and counts no attempt',
    },
  },
  {
    name: 'broker-counts-deliveries',
    guard: 'the broker’s own delivery limit never decides about a message',
    file: 'libs/platform/src/messaging/connection/topology.declaration.ts',
    find: 'const deliveryLimit = 100_000;',
    replace: 'const deliveryLimit = 0;',
    test: {
      path: 'libs/platform/src/messaging/consume/consume.int-spec.ts',
      name: 'pauses the consumer while a server is down, and counts no attempt',
    },
  },
  {
    name: 'outage-burns-attempts',
    guard: 'an unavailable server does not count as an attempt of the message',
    file: 'libs/platform/src/errors.ts',
    find: "if (cause instanceof InfrastructureError || cause instanceof PublishError) return 'infrastructure';",
    replace: '',
    test: {
      path: 'libs/platform/src/messaging/consume/consume.int-spec.ts',
      name: 'pauses the consumer while a server is down, and counts no attempt',
    },
  },
  {
    name: 'deadlock-not-retried',
    guard: 'a transaction is retried after a serialization failure or a deadlock',
    file: 'libs/platform/src/postgres/database.ts',
    find: 'if (attempt >= attemptsMax || !isRetryable(error)) throw error;',
    replace: 'throw error;',
    test: { path: 'libs/platform/src/postgres/database.int-spec.ts', name: 'a serialization failure is tried again' },
  },
  {
    name: 'last-answer-keeps-its-connection',
    guard: 'a stopping service sends "connection: close" with its answers',
    file: 'libs/platform/src/shutdown/run-service.ts',
    find: "if (publicHttp.closed) reply.header('connection', 'close');",
    replace: '',
    test: { path: 'libs/platform/src/shutdown/run-service.int-spec.ts', name: 'stops in the order that loses nothing' },
  },
  {
    name: 'not-mandatory',
    guard: 'a publish fails if the message reaches no queue',
    file: 'libs/platform/src/messaging/publish/confirmed.publisher.ts',
    find: 'mandatory: true',
    replace: 'mandatory: false',
    test: {
      path: 'libs/platform/src/messaging/publish/publisher.int-spec.ts',
      name: 'says UNROUTABLE when no queue is bound, and declares the missing binding',
    },
  },
  {
    name: 'outbox-by-last-id',
    guard: 'the outbox also publishes rows that commit after rows with higher ids',
    file: 'libs/platform/src/outbox/outbox.relay.ts',
    find: "if (rows.length === 0) return 'empty';",
    replace:
      "const seen = this as unknown as { last?: number };\n      rows.splice(0, rows.length, ...rows.filter(({ id }) => id > (seen.last ?? 0)));\n      if (rows.length === 0) return 'empty';\n      tx.afterCommit(() => { seen.last = rows.at(-1)?.id; });",
    test: {
      path: 'libs/platform/src/outbox/outbox.int-spec.ts',
      name: 'publishes a row that commits after a row with a higher id',
    },
  },
  {
    name: 'ready-while-stopping',
    guard: 'a stopping service is not ready',
    file: 'libs/platform/src/shutdown/readiness.ts',
    find: "return this.stopping ? ['stopping'] : failingOf(this.checks);",
    replace: 'return failingOf(this.checks);',
    test: { path: 'libs/platform/src/shutdown/readiness.spec.ts', name: 'ends when the service begins to stop' },
  },

  ...others.flat(),
];
