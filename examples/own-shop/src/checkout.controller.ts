import { unwrap, type Schemas } from '@floodgate/client/server';
import { Body, ConflictException, Controller, Get, HttpCode, Ip, NotFoundException } from '@nestjs/common';
import { Param, Post, Put } from '@nestjs/common';
import { z } from 'zod';
import { config, floodgate } from './config.js';
import { FloodgateSync } from './floodgate-sync.js';
import { Customer } from './login.controller.js';
import { OrderStore, type Order } from './order.store.js';

/** The page chooses order numbers and refund IDs, so that it can repeat a request whose answer was lost. */
const id = z.string().regex(/^[\w-]{1,64}$/);
const units = z.object({ quantity: z.int().min(1).max(100) });
const cart = units.extend({ sku: z.string().min(1).max(64), saleId: id.default(config.SALE_ID) });

type Product = Schemas['PublicSaleItem'] & { saleId: string };

@Controller()
export class CheckoutController {
  constructor(
    private readonly orders: OrderStore,
    private readonly floodgate: FloodgateSync,
  ) {}

  /** The products of the shop's sale, and of its channel's current session. */
  @Get('products')
  async products(): Promise<Product[]> {
    const channel = config.CHANNEL_ID && (await floodgate.call('getChannel', { path: { id: config.CHANNEL_ID } }));
    const session = channel && channel.ok ? channel.value.current : null;
    return (await Promise.all([config.SALE_ID, ...(session ? [session.id] : [])].map(productsOf))).flat();
  }

  @Get('orders')
  list(@Customer() customer: string): Order[] {
    return this.orders.of(customer);
  }

  @Put('orders/:number')
  place(
    @Customer() customer: string,
    @Ip() ip: string,
    @Param('number', { schema: id }) number: string,
    @Body({ schema: cart }) { saleId, sku, quantity }: z.infer<typeof cart>,
  ): Promise<Order> {
    this.orders.add({ number, customer, ip, saleId, sku, quantity });
    const order = this.ownOrder(customer, number);
    if (order.saleId !== saleId || order.sku !== sku || order.quantity !== quantity)
      throw new ConflictException('This number has another cart.');
    return this.floodgate.sync(number);
  }

  /** Payments are simulated. A real shop makes this move when its payment provider reports the charge. */
  @Post('orders/:number/payment')
  @HttpCode(200)
  pay(@Customer() customer: string, @Param('number') number: string): Promise<Order> {
    this.ownOrder(customer, number);
    this.orders.move(number, ['reserved'], 'confirming');
    return this.floodgate.sync(number);
  }

  @Post('orders/:number/cancel')
  @HttpCode(200)
  cancel(@Customer() customer: string, @Param('number') number: string): Promise<Order> {
    this.ownOrder(customer, number);
    this.orders.move(number, ['placing', 'reserved'], 'cancelling');
    return this.floodgate.sync(number);
  }

  @Put('orders/:number/refunds/:id')
  refund(
    @Customer() customer: string,
    @Param('number') number: string,
    @Param('id', { schema: id }) refundId: string,
    @Body({ schema: units }) { quantity }: z.infer<typeof units>,
  ): Promise<Order> {
    const { state, price } = this.ownOrder(customer, number);
    const refund = { id: refundId, quantity, amount: price * quantity };
    if (state !== 'sold' || price === 0 || !this.orders.refund(number, refund))
      throw new ConflictException("That's more than is left to refund.");
    return this.floodgate.sync(number);
  }

  private ownOrder(customer: string, number: string): Order {
    const order = this.orders.find(number);
    if (order?.customer !== customer) throw new NotFoundException('You have no order with this number.');
    return order;
  }
}

async function productsOf(saleId: string): Promise<Product[]> {
  const { items } = unwrap(await floodgate.call('getSale', { path: { saleId } }));
  return items.map((item) => ({ ...item, saleId }));
}
