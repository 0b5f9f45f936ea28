import { setTimeout as delay } from 'node:timers/promises';
import { isTemporary, unwrap } from '@floodgate/client/server';
import { Injectable, Logger } from '@nestjs/common';
import { floodgate } from './config.js';
import { OrderStore, type Order, type Refund } from './order.store.js';

/**
 * Makes the calls that an order owes Floodgate. The shop stores each change before it calls, and every call is safe
 * to repeat, so a crash or an outage can only delay an order.
 */
@Injectable()
export class FloodgateSync {
  constructor(private readonly orders: OrderStore) {}

  /** @returns the order afterwards, which is unchanged if Floodgate couldn't be reached */
  async sync(number: string): Promise<Order> {
    const order = this.orders.find(number)!;
    try {
      if (order.state === 'placing') await this.place(order);
      if (order.state === 'confirming') await this.confirm(order);
      if (order.state === 'cancelling') await this.release(order);
      for (const refund of this.orders.unreportedRefunds(number)) await this.report(order, refund);
    } catch (error) {
      Logger.warn(`Order ${number} will be retried. ${String(error)}`);
    }
    return this.orders.find(number)!;
  }

  /** Picks up what requests left unfinished. It skips recent changes, whose requests are probably still running. */
  async retryForever(): Promise<never> {
    for (;;) {
      for (const number of this.orders.owingSince(Date.now() - 10_000)) await this.sync(number);
      await delay(2_000);
    }
  }

  private async place({ number, customer, ip, saleId, sku, quantity }: Order): Promise<void> {
    const result = await floodgate.call('placeShopOrder', {
      path: { orderNumber: number },
      body: { saleId, customer: { id: customer, ip }, items: [{ skuId: sku, quantity }] },
    });
    if (!result.ok && !isTemporary(result))
      return this.orders.move(number, ['placing'], 'refused', { reason: result.code });
    const { amount: price, currency } = unwrap(result).items[0].price;
    // A parallel attempt may have been refused just before a unit came back. Free orders need no payment.
    this.orders.move(number, ['placing', 'refused'], price > 0 ? 'reserved' : 'sold', { price, currency });
  }

  private async confirm({ number, quantity, price }: Order): Promise<void> {
    const result = await floodgate.call('confirmShopOrder', { path: { orderNumber: number }, body: {} });
    if (result.ok || result.reason !== 'order-not-sold') {
      unwrap(result);
      return this.orders.move(number, ['confirming'], 'sold');
    }
    // The order ended before its payment arrived. Floodgate booked no money, so it needs no report of the refund.
    this.orders.refund(number, { id: 'too-late', quantity, amount: price * quantity });
    this.orders.markReported(number, 'too-late');
    this.orders.move(number, ['confirming'], 'not-sold');
  }

  private async release({ number }: Order): Promise<void> {
    unwrap(await floodgate.call('releaseShopOrder', { path: { orderNumber: number } }));
    this.orders.move(number, ['cancelling'], 'cancelled');
  }

  private async report({ number, sku, currency }: Order, { id, quantity, amount }: Refund): Promise<void> {
    const units = quantity > 0 ? { items: [{ skuId: sku, quantity }], units: 'sell' as const } : {};
    const body = { refundId: id, paid: { amount, currency }, ...units };
    unwrap(await floodgate.call('refundShopOrder', { path: { orderNumber: number }, body }));
    this.orders.markReported(number, id);
  }
}
