import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import { Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import {
  Ctx,
  EventPattern,
  MessagePattern,
  Payload,
  Transport,
  type MicroserviceOptions,
  type RmqContext,
} from '@nestjs/microservices';
import type { Channel, ConsumeMessage } from 'amqplib';
import { DataSource } from 'typeorm';
import { settings, type OrderCreate } from '../grab.js';
import { PeerOrder } from '../order.entity.js';
import { PeerPayment } from './payment.entity.js';

const paymentWindowMs = 86_400_000;

const database = await new DataSource({
  type: 'postgres',
  url: settings.databaseUrl,
  entities: [PeerOrder, PeerPayment],
  synchronize: true,
}).initialize();

/** One transaction and one acknowledgement per order. */
@Controller()
class OrderController {
  @EventPattern('order.create')
  async create(
    @Payload() { requestId, userId, itemId, createdAt }: OrderCreate,
    @Ctx() context: unknown,
  ): Promise<void> {
    await database.transaction((manager) =>
      manager.save(PeerOrder, { id: requestId, userId, itemId, createdAt: new Date(createdAt) }),
    );
    const message = context as RmqContext;
    (message.getChannelRef() as Channel).ack(message.getMessage() as ConsumeMessage);
  }
}

/** One message for each request, and one `save` for each change. */
@Controller()
class PaymentController {
  @MessagePattern('order.find')
  async find(@Payload() id: string): Promise<Pick<PeerOrder, 'id'> & { state: string }> {
    return (await database.manager.findOneBy(PeerOrder, { id })) ?? { id, state: 'QUEUED' };
  }

  @MessagePattern('payment.start')
  async start(@Payload() orderId: string): Promise<PeerPayment> {
    await database.manager.findOneByOrFail(PeerOrder, { id: orderId, state: 'ORDERED' });
    const payment = await database.manager.save(
      database.manager.create(PeerPayment, { id: randomUUID(), orderId, state: 'STARTING' }),
    );
    const response = await fetch(`${settings.sandboxUrl}/v1/payments`, {
      method: 'POST',
      headers: { authorization: `Bearer ${settings.sandboxApiKey}`, 'content-type': 'application/json' },
      body: JSON.stringify({
        paymentId: payment.id,
        orderId,
        amount: { amount: 100, currency: 'GBP' },
        callbackUrl: `http://127.0.0.1:${settings.port}/notices`,
        expiresAt: new Date(Date.now() + paymentWindowMs).toISOString(),
      }),
    });
    payment.redirectUrl = ((await response.json()) as { redirectUrl: string }).redirectUrl;
    payment.state = 'OPEN';
    return database.manager.save(payment);
  }

  @MessagePattern('payment.notice')
  webhook(@Payload() { paymentId }: { paymentId: string }): Promise<PeerOrder> {
    return database.transaction(async (manager) => {
      const payment = await manager.findOneByOrFail(PeerPayment, { id: paymentId });
      await manager.save(Object.assign(payment, { state: 'CAPTURED' }));
      return manager.save(PeerOrder, { id: payment.orderId, state: 'PAID' });
    });
  }
}

@Module({ controllers: [PaymentController] })
class PaymentModule {}

@Module({ controllers: [OrderController] })
class OrderModule {}

const app = await NestFactory.createMicroservice<MicroserviceOptions>(OrderModule, {
  logger: ['error'],
  transport: Transport.RMQ,
  options: {
    urls: [settings.amqpUrl],
    queue: `${settings.name}.orders`,
    noAck: false,
    prefetchCount: 100,
    queueOptions: { durable: true },
  },
});
await app.listen();

const payments = await NestFactory.createMicroservice<MicroserviceOptions>(PaymentModule, {
  logger: ['error'],
  transport: Transport.RMQ,
  options: { urls: [settings.amqpUrl], queue: `${settings.name}.payments`, queueOptions: { durable: true } },
});
await payments.listen();
