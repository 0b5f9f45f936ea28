import type { Allotment } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import type { CountedOrder } from './abandoned.js';
import type { OrderAnnouncer } from './order-announcer.js';
import { holdsUnits } from './order-transitions.js';

/** Reports changed orders and allotments to Redis, through the outbox of the transaction that changed them. */
export interface StockSync {
  add(orders: readonly CountedOrder[], allotments?: readonly Allotment[]): Promise<void>;
}

/** Reports each change in a message of its own. */
export const immediateSync = (announcer: OrderAnnouncer, tx: Transaction): StockSync => ({
  add: (orders, allotments) => announcer.sync(tx, orders, allotments),
});

/**
 * Collects the changes of one lane into a single message. Use it when units pass from one order to another: between two
 * messages, Redis could sell them to someone else.
 */
export class CombinedSync implements StockSync {
  private readonly orders: CountedOrder[] = [];
  private readonly allotments: Allotment[] = [];

  constructor(private readonly announcer: OrderAnnouncer) {}

  async add(orders: readonly CountedOrder[], allotments: readonly Allotment[] = []): Promise<void> {
    this.orders.push(...orders);
    this.allotments.push(...allotments);
  }

  /** Orders that hold units go first, because Redis applies a long message in several steps. */
  async send(tx: Transaction, saleId: string, lane: number): Promise<void> {
    const holding = this.orders.filter(({ state }) => holdsUnits(state));
    const closed = this.orders.filter(({ state }) => !holdsUnits(state));
    await this.announcer.syncTogether(tx, { saleId, lane }, [...holding, ...closed], this.allotments);
  }
}
