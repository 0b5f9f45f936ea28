import { Injectable } from '@nestjs/common';
import { accept, readsMax, refuse, type OrderView, type Outcome, type RequestOf } from '@floodgate/contracts';
import { Batcher } from '@floodgate/platform';
import { isRefusal, Services } from '../services.js';
import { OrderWatchers } from '../status/order-watchers.js';

type Key = RequestOf<'read-shop-orders'>['wanted'][number];

/** An order usually takes a few hundred milliseconds. This leaves a shop time to answer its own customer. */
const storedWithinMs = 5_000;
/** How often to look for an order without an event, which may be lost or may have come before the wait began. */
const lookAgainMs = 1_000;

/** Reads orders by their shops' numbers. One event announces a whole batch of new orders, so one request reads them all. */
@Injectable()
export class ShopOrderReader {
  private readonly reads = new Batcher((wanted: Key[]) => this.readAll(wanted), {
    sizeMax: readsMax,
    batchesInFlightMax: 80,
    gathers: true,
  });

  constructor(
    private readonly services: Services,
    private readonly watchers: OrderWatchers,
  ) {}

  read(key: Key): Promise<Outcome<OrderView>> {
    return this.reads.request(key);
  }

  /**
   * Waits until Postgres has decided a reservation.
   * @param isRepeat the order probably exists already, so no event is to be expected
   * @returns the order that has the number, which may stem from another reservation; null if there is none in time
   */
  async whenStored(key: Key, rid: string, isRepeat: boolean): Promise<OrderView | null> {
    const deadlineMs = performance.now() + storedWithinMs;
    for (let waits = !isRepeat; performance.now() < deadlineMs; waits = true) {
      if (waits) await this.watchers.nextChange(rid, lookAgainMs);
      const found = await this.read(key);
      if (found.ok && found.value.state !== 'QUEUED') return found.value;
    }
    return null;
  }

  private async readAll(wanted: Key[]): Promise<Outcome<OrderView>[]> {
    const response = await this.services.request('read-shop-orders', { wanted });
    if (isRefusal(response)) return wanted.map(() => response);
    return response.orders.map((order) => (order ? accept(order) : refuse('NOT_FOUND', 'order-number-unknown')));
  }
}
