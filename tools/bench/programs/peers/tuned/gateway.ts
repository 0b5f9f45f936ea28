import 'reflect-metadata';
import { Body, ConflictException, Controller, HttpCode, Inject, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClientProxy, ClientsModule, Transport } from '@nestjs/microservices';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { firstValueFrom } from 'rxjs';
import { settings, type GrabResponse, type GrabRequest } from '../grab.js';

/** Like the tutorial's gateway, but on Fastify, and with a non-durable request queue. */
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

@Module({
  imports: [
    ClientsModule.register([
      {
        name: 'SECKILL',
        transport: Transport.RMQ,
        options: { urls: [settings.amqpUrl], queue: `${settings.name}.grab`, queueOptions: { durable: false } },
      },
    ]),
  ],
  controllers: [GrabController],
})
class GatewayModule {}

const app = await NestFactory.create<NestFastifyApplication>(GatewayModule, new FastifyAdapter(), {
  logger: ['error'],
});
await app.listen(settings.port, '127.0.0.1');
