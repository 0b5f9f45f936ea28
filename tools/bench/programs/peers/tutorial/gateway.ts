import 'reflect-metadata';
import { randomBytes } from 'node:crypto';
import { Body, ConflictException, Controller, Get, HttpCode, Inject, Module, Param, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClientProxy, ClientsModule, Transport } from '@nestjs/microservices';
import { SignJWT } from 'jose';
import { firstValueFrom } from 'rxjs';
import { settings, type GrabResponse, type GrabRequest } from '../grab.js';

/** Sends one request to the seckill service per HTTP request, as in the documentation of Nest. */
@Controller()
class GrabController {
  constructor(@Inject('SECKILL') private readonly seckill: ClientProxy) {}

  @Post('grab')
  @HttpCode(202)
  async grab(@Body() request: GrabRequest): Promise<GrabResponse & { requestId: string }> {
    const response = await firstValueFrom(this.seckill.send<GrabResponse, GrabRequest>('grab', request));
    if (response.word !== 'reserved') throw new ConflictException(response.word);
    return { ...response, requestId: request.requestId };
  }
}

/** The other steps of a purchase. It checks no token, and no signature of a webhook. */
@Controller()
class PurchaseController {
  private readonly secret = randomBytes(32);

  constructor(@Inject('PAYMENTS') private readonly payments: ClientProxy) {}

  @Post('entry-token')
  async entryToken(@Body() { userId }: { userId: string }): Promise<{ token: string }> {
    const claims = new SignJWT({ sub: userId }).setProtectedHeader({ alg: 'HS256' }).setExpirationTime('5m');
    return { token: await claims.sign(this.secret) };
  }

  @Get('orders/:id')
  find(@Param('id') id: string): Promise<unknown> {
    return firstValueFrom(this.payments.send('order.find', id));
  }

  @Post('orders/:id/payments')
  start(@Param('id') id: string): Promise<unknown> {
    return firstValueFrom(this.payments.send('payment.start', id));
  }

  @Post('notices')
  @HttpCode(200)
  webhook(@Body() webhook: object): Promise<unknown> {
    return firstValueFrom(this.payments.send('payment.notice', webhook));
  }
}

@Module({
  imports: [
    ClientsModule.register([
      {
        name: 'SECKILL',
        transport: Transport.RMQ,
        options: { urls: [settings.amqpUrl], queue: `${settings.name}.grab`, queueOptions: { durable: true } },
      },
      {
        name: 'PAYMENTS',
        transport: Transport.RMQ,
        options: { urls: [settings.amqpUrl], queue: `${settings.name}.payments`, queueOptions: { durable: true } },
      },
    ]),
  ],
  controllers: [GrabController, PurchaseController],
})
class GatewayModule {}

const app = await NestFactory.create(GatewayModule, { logger: ['error'] });
await app.listen(settings.port, '127.0.0.1');
