import { orderOf, verifyWebhook } from '@floodgate/client/server';
import { Controller, Headers, Post, RawBody, UnauthorizedException } from '@nestjs/common';
import { config } from './config.js';
import { OrderStore } from './order.store.js';

@Controller('webhooks')
export class WebhookController {
  constructor(private readonly orders: OrderStore) {}

  /** Events can repeat and overtake each other, so this acts on the order's state rather than on the event's type. */
  @Post()
  receive(@RawBody() body: Buffer | undefined, @Headers() headers: Record<string, string>): void {
    const event = verifyWebhook(config.WEBHOOK_SECRET, body ?? '', headers);
    if (!event) throw new UnauthorizedException();
    const theirs = orderOf(event);
    const number = theirs?.shopOrderNumber;
    if (!number || !this.orders.find(number)) return;

    // The customer didn't pay in time, or staff cancelled the order or its sale.
    if (theirs.state === 'RELEASED') this.orders.move(number, ['placing', 'reserved'], 'cancelled');

    // Staff asked for a refund in Floodgate's console. The job in FloodgateSync reports it once it is stored.
    for (const { id, amount, items } of theirs.refunds.filter(({ madeAt }) => madeAt === null)) {
      const { price, quantity, refundedAmount, refundedQuantity } = this.orders.find(number)!;
      const left = { amount: price * quantity - refundedAmount, quantity: quantity - refundedQuantity };
      const part = { amount: amount.amount, quantity: items?.[0]?.quantity ?? 0 };
      if (left.amount > 0 && !this.orders.refund(number, { id, ...(part.amount < left.amount ? part : left) }))
        throw new Error('Another refund came between. Floodgate will send this event again.');
    }
  }
}
