import 'reflect-metadata';
import { Controller, Inject, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import {
  ClientProxy,
  ClientsModule,
  MessagePattern,
  Payload,
  Transport,
  type MicroserviceOptions,
} from '@nestjs/microservices';
import { settings, type GrabResponse, type GrabRequest, type OrderCreate } from '../grab.js';
import { GrabScript } from '../grab-script.js';

const script = new GrabScript({ enableAutoPipelining: false });

/** One script call and one message for each attempt, without a broker confirm. */
@Controller()
class SeckillController {
  constructor(@Inject('ORDERS') private readonly orders: ClientProxy) {}

  @MessagePattern('grab')
  async grab(@Payload() request: GrabRequest): Promise<GrabResponse> {
    const word = await script.grab(request);
    if (word === 'reserved')
      this.orders.emit<void, OrderCreate>('order.create', { ...request, createdAt: new Date().toISOString() });
    return { word };
  }
}

@Module({
  imports: [
    ClientsModule.register([
      {
        name: 'ORDERS',
        transport: Transport.RMQ,
        options: {
          urls: [settings.amqpUrl],
          queue: `${settings.name}.orders`,
          persistent: true,
          queueOptions: { durable: true },
        },
      },
    ]),
  ],
  controllers: [SeckillController],
})
class SeckillModule {}

const app = await NestFactory.createMicroservice<MicroserviceOptions>(SeckillModule, {
  logger: ['error'],
  transport: Transport.RMQ,
  options: { urls: [settings.amqpUrl], queue: `${settings.name}.grab`, queueOptions: { durable: true } },
});
await app.listen();
