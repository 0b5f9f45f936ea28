import type { Schemas } from '@floodgate/client/server';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { EventBus, JobQueueService, Order, OrderService, RequestContextService } from '@vendure/core';
import { OrderStateTransitionEvent, PaymentStateTransitionEvent, RefundStateTransitionEvent } from '@vendure/core';
import { TransactionalConnection, type JobQueue, type Payment, type RequestContext } from '@vendure/core';
import { floodgate } from './floodgate.js';

type Change = OrderStateTransitionEvent | PaymentStateTransitionEvent | RefundStateTransitionEvent;

/** Reconciles an order whenever either system changes it. Every step is safe to repeat. */
@Injectable()
export class OrderSync implements OnModuleInit {
  private queue!: JobQueue<{ id: string }>;

  constructor(
    private readonly orders: OrderService,
    private readonly jobs: JobQueueService,
    private readonly events: EventBus,
    private readonly contexts: RequestContextService,
    private readonly connection: TransactionalConnection,
  ) {}

  async onModuleInit(): Promise<void> {
    this.queue = await this.jobs.createQueue({ name: 'floodgate', process: (job) => this.reconcile(job.data.id) });
    // A blocking handler stores the job in the change's own transaction, so a crash can't lose it.
    this.events.registerBlockingEventHandler<Change>({
      id: 'floodgate',
      event: [OrderStateTransitionEvent, PaymentStateTransitionEvent, RefundStateTransitionEvent],
      handler: ({ ctx, order }) => this.schedule(order.customFields.floodgateId, ctx),
    });
  }

  async schedule(id?: string, ctx?: RequestContext): Promise<void> {
    if (id) await this.queue.add({ id }, { ctx, retries: 10_000 });
  }

  async find(ctx: RequestContext, id: string): Promise<Order | undefined> {
    const query: object = { filter: { floodgateId: { eq: id } } };
    return (await this.orders.findAll(ctx, query, ['lines.productVariant', 'payments.refunds', 'fulfillments']))
      .items[0];
  }

  private async reconcile(id: string): Promise<void> {
    const ctx = await this.contexts.create({ apiType: 'admin' });
    const order = await this.find(ctx, id);
    if (!order) return;
    const payment = order.payments.find(({ state }) => state === 'Settled');
    if (payment) await this.reportMoney(ctx, order, payment);
    // Cancelling a shipped order would restock it in Vendure.
    if (hasShipped(order) || order.state === 'Cancelled') return;
    const drop = await floodgate('getStaffOrder', { path: { id } });
    // Units that Floodgate's staff refunded are back on sale, so they must not ship.
    const lines = drop.items.flatMap(({ skuId, quantity }, index) => {
      const line = order.lines.find(({ productVariant }) => productVariant.sku === skuId);
      const kept = quantity - drop.lines![index].dropped;
      return line && line.quantity > kept ? [{ orderLineId: line.id, quantity: line.quantity - kept }] : [];
    });
    // A card form that is still open can be paid at any time, and payment plugins record that only in `ArrangingPayment`. So an
    // unpaid order waits there instead of being cancelled. It holds no stock, and is no longer the customer's basket.
    const parked = { active: false, state: 'ArrangingPayment' } as const;
    if (drop.state === 'RELEASED' && !payment && !order.orderPlacedAt)
      await this.connection.getRepository(ctx, Order).update({ id: order.id, active: true }, parked);
    else if (drop.state === 'RELEASED') orThrow(await this.orders.cancelOrder(ctx, { orderId: order.id }));
    else if (payment && lines.length > 0) orThrow(await this.orders.cancelOrder(ctx, { orderId: order.id, lines }));
  }

  private async reportMoney(ctx: RequestContext, order: Order, payment: Payment): Promise<void> {
    const path = { id: order.customFields.floodgateId! };
    const report = (body: Omit<Schemas['MoneyReport'], 'reference'>) =>
      floodgate('reportMoney', { path, body: { reference: `vendure-${payment.id}`, ...body } });
    const owed = await report({ state: 'captured', paid: { amount: payment.amount, currency: order.currencyCode } });
    // Vendure can't refund an underpaid order until it is cancelled, which runs this job again.
    if (order.state === 'ArrangingPayment') return;
    const returned = payment.refunds.reduce((sum, { state, total }) => sum + (state === 'Settled' ? total : 0), 0);
    const units = hasShipped(order) ? 'missing' : 'sell';
    for (const { id, amount } of owed.refunds) {
      // The reason identifies the refund, so it is paid once. When it settles, this job runs again and reports it.
      const input = { paymentId: payment.id, amount: amount.amount, reason: `Floodgate refund ${id}` };
      const refund = payment.refunds.find(({ reason }) => reason === input.reason);
      if (refund?.state === 'Settled') await report({ state: 'refunded', refundId: id, units });
      else if (!refund && returned < payment.amount) orThrow(await this.orders.refundOrder(ctx, input));
    }
    if (returned >= payment.amount) return void (await report({ state: 'refunded', units }));
    // Vendure's staff made these partial refunds. Floodgate books each ID once.
    for (const { id, state, reason, total } of payment.refunds) {
      const paid = { amount: total, currency: order.currencyCode };
      if (state === 'Settled' && !reason?.startsWith('Floodgate refund'))
        await report({ state: 'refunded', refundId: `vendure-${id}`, paid });
    }
  }
}

const hasShipped = (order: Order): boolean => order.fulfillments.some(({ state }) => /Shipped|Delivered/.test(state));

/** Vendure returns its refusals as values. */
export function orThrow(result: object): void {
  if ('errorCode' in result) throw new Error(String(result.errorCode));
}
