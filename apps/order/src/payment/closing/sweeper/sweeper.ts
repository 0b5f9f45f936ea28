import { BacklogGauges, backOffDelay, crashPoint, createLogger, Database, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Deadlines } from '../../../purchase/deadline/deadlines.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { OrderCloser } from '../close/order-closer.js';
import { ClosingStore, type TakenOrder } from './closing.store.js';

const dueMax = 500;
const takeMax = 100;
/**
 * Longer than it can take to close the payments of a whole batch, so another instance takes over only after a crash.
 */
const leaseSeconds = 30;
const backoffMaxSeconds = 30;
/** From this attempt on, the sweeper logs a warning. Shorter failures need no attention. */
const warnFromAttempt = 3;

/**
 * Closes orders that were not paid in time, by the clock of the database. They first become CLOSING, and then all
 * orders in CLOSING are closed. While a payment provider does not answer, its orders stay in CLOSING and keep their
 * units, because otherwise a unit could be sold twice.
 */
@Injectable()
export class Sweeper {
  private readonly log = createLogger('sweeper');
  private readonly backlog = new BacklogGauges(
    {
      waiting: [
        'floodgate_orders_closing',
        'Orders in CLOSING: they wait until the provider has closed their payment.',
      ],
      oldestSeconds: ['floodgate_closing_oldest_seconds', 'Time since the oldest of these orders began to close.'],
    },
    () => this.closing.waiting(),
  );

  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly closing: ClosingStore,
    private readonly closer: OrderCloser,
    private readonly deadlines: Deadlines,
  ) {}

  @Job({ name: 'sweeper', everyMs: 500, watches: ['orders', 'outage'] })
  async sweep(stopping: AbortSignal): Promise<boolean> {
    for (let more = true; more && !stopping.aborted;) {
      more = await this.startClosingDue();
      await this.closeAll(stopping);
      await this.backlog.measure();
    }
    return this.deadlines.isClockStopped;
  }

  /** Goes on while there is more and the provider answers. */
  private async closeAll(stopping: AbortSignal): Promise<void> {
    for (let more = true; more && !stopping.aborted;) {
      const taken = await this.closing.take(takeMax, leaseSeconds);
      more = (await this.finish(taken)) && taken.length === takeMax;
    }
  }

  /** True: more orders may be due. */
  private async startClosingDue(): Promise<boolean> {
    const by = await this.deadlines.creditAll();
    const due = await this.closing.due(by, dueMax);
    for (const [saleId, group] of Map.groupBy(due, (order) => order.saleId)) {
      const rids = group.map((order) => order.rid);
      await this.database.transaction(async (tx) => {
        // A deadline may have moved since it was read.
        const stillDue = (await this.orders.lockToPay(tx, saleId, rids)).filter(({ payBy }) => payBy! <= by);
        await this.orders.startClosing(
          tx,
          saleId,
          stillDue.map(({ rid }) => rid),
          'payment-timeout',
          0,
          group[0]!.isPickup ? 'not-collected' : undefined,
        );
        crashPoint('sweep.before-commit');
      });
      crashPoint('sweep.after-commit');
    }
    return due.length === dueMax;
  }

  /** Returns false if none of the orders could be closed. */
  private async finish(taken: readonly TakenOrder[]): Promise<boolean> {
    if (taken.length === 0) return true;
    const results = await this.closer.finish(taken);
    for (const order of taken) {
      const result = results.get(order.rid);
      if (result?.word !== 'unknown') continue;
      // An order that waits for its turn is not a failure, and must not fall behind the others.
      const delaySeconds = result.isWaiting ? 0 : backOffDelay(order.attempts, 1, backoffMaxSeconds);
      if (order.attempts >= warnFromAttempt && !result.isWaiting)
        this.log.warn(
          { rid: order.rid, attempts: order.attempts, delaySeconds },
          'an order cannot be closed yet and keeps its units',
        );
      await this.closing.putOff(order, delaySeconds, result.problem ?? '');
    }
    return taken.some((order) => results.get(order.rid)?.word !== 'unknown');
  }
}
