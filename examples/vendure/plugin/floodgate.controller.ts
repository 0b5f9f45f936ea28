import { orderOf, signCustomerToken, verifyWebhook } from '@floodgate/client/server';
import { Body, Controller, Headers, Param, Post } from '@nestjs/common';
import { Ctx, CustomerService, OrderService, ProductVariantService, RequestContext } from '@vendure/core';
import { SessionService, UnauthorizedError, type Customer } from '@vendure/core';
import { accountOf, options, startCheckout } from './floodgate.js';
import { OrderSync, orThrow } from './order-sync.js';

@Controller('floodgate')
export class FloodgateController {
  constructor(
    private readonly customers: CustomerService,
    private readonly orders: OrderService,
    private readonly variants: ProductVariantService,
    private readonly sessions: SessionService,
    private readonly sync: OrderSync,
  ) {}

  /** Logs the customer in to Floodgate, which emails this address if they win. */
  @Post('token')
  async token(@Ctx() ctx: RequestContext): Promise<object> {
    const customer = await this.customer(ctx);
    return signCustomerToken(options.loginSecret, { id: accountOf(customer), email: customer.emailAddress });
  }

  /** Makes a win the customer's active order. Only its ID comes from the browser. */
  @Post('checkout/:id')
  async checkout(@Ctx() ctx: RequestContext, @Param('id') floodgateId: string): Promise<void> {
    const { items } = await startCheckout(floodgateId, await this.customer(ctx), 0);
    const order = (await this.sync.find(ctx, floodgateId)) ?? (await this.orders.create(ctx, ctx.activeUserId));
    if (order.state === 'AddingItems') {
      await this.orders.updateCustomFields(ctx, order.id, { floodgateId, floodgateItems: JSON.stringify(items) });
      orThrow(await this.orders.removeAllItemsFromOrder(ctx, order.id));
      for (const { skuId, quantity } of items) {
        const found = await this.variants.findAll(ctx, { filter: { sku: { eq: skuId } } });
        if (found.totalItems !== 1) throw new Error(`Expected exactly one variant with the SKU ${skuId}`);
        orThrow(await this.orders.addItemToOrder(ctx, order.id, found.items[0].id, quantity));
      }
    }
    await this.sessions.setActiveOrder(ctx, ctx.session!, order);
  }

  /** An event only says which order to look at, so repeated and reordered ones are harmless. */
  @Post('events')
  async event(@Body() body: Buffer, @Headers() headers: Record<string, string>): Promise<void> {
    const event = verifyWebhook(options.webhookSecret, body, headers);
    if (!event) throw new UnauthorizedError();
    await this.sync.schedule(orderOf(event)?.id);
  }

  private async customer(ctx: RequestContext): Promise<Customer> {
    const customer = ctx.activeUserId && (await this.customers.findOneByUserId(ctx, ctx.activeUserId));
    if (!customer) throw new UnauthorizedError();
    return customer;
  }
}
