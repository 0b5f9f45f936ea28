// A simulated card provider that takes payments in the same steps as Vendure's Stripe plugin, and loses them in the same cases.
import { randomUUID } from 'node:crypto';
import { Controller, NotFoundException, Param, Post } from '@nestjs/common';
import { ActiveOrderService, LanguageCode, Logger, OrderService, PaymentMethodHandler } from '@vendure/core';
import { Ctx, PluginCommonModule, RequestContext, RequestContextService, VendurePlugin } from '@vendure/core';
import { TransactionalConnection, type ID } from '@vendure/core';

type Intent = { id: string; orderId: ID; amount: number };

export const testCard = new PaymentMethodHandler({
  code: 'test-card',
  description: [{ languageCode: LanguageCode.en, value: 'Simulates payments and refunds' }],
  args: {},
  createPayment(ctx, _order, _due, _args, { id, amount }) {
    if (ctx.apiType !== 'admin') throw new Error("Only the provider's webhook can add a payment");
    return { amount, state: 'Settled', transactionId: id };
  },
  settlePayment: () => ({ success: true }),
  createRefund: () => ({ state: 'Settled', transactionId: randomUUID() }),
});

@Controller('test-card/intents')
class TestCardController {
  private readonly intents = new Map<string, Intent>();

  constructor(
    private readonly activeOrders: ActiveOrderService,
    private readonly orders: OrderService,
    private readonly contexts: RequestContextService,
    private readonly connection: TransactionalConnection,
  ) {}

  /** Works in any state of the active order, and the intent never expires. */
  @Post()
  async create(@Ctx() ctx: RequestContext): Promise<Intent> {
    const order = await this.activeOrders.getActiveOrder(ctx, undefined);
    if (!order) throw new NotFoundException('There is no order to pay for');
    const intent = { id: randomUUID(), orderId: order.id, amount: order.totalWithTax };
    this.intents.set(intent.id, intent);
    return intent;
  }

  /** The provider charges the card without asking the shop, which only hears of it afterwards. */
  @Post(':id/confirm')
  async confirm(@Param('id') id: string): Promise<void> {
    const intent = this.intents.get(id);
    if (!intent) throw new NotFoundException('There is no such payment');
    this.intents.delete(id);
    const admin = await this.contexts.create({ apiType: 'admin' });
    await this.connection.withTransaction(admin, (ctx) => this.onCharged(ctx, intent));
  }

  /** The webhook. If the order can't take the payment, a log line is the only trace of the money. */
  private async onCharged(ctx: RequestContext, { orderId, ...metadata }: Intent): Promise<void> {
    const order = await this.orders.findOne(ctx, orderId);
    if (order?.state !== 'ArrangingPayment') await this.orders.transitionToState(ctx, orderId, 'ArrangingPayment');
    const result = await this.orders.addPaymentToOrder(ctx, orderId, { method: testCard.code, metadata });
    if ('errorCode' in result) Logger.error(`Charged order ${orderId}, but recorded nothing: ${result.errorCode}`);
  }
}

@VendurePlugin({ compatibility: '^3.8.0', imports: [PluginCommonModule], controllers: [TestCardController] })
export class TestCardPlugin {}
