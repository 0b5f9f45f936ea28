import 'reflect-metadata';
import { Controller, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { MessagePattern, Transport, type MicroserviceOptions } from '@nestjs/microservices';
import type { GrabAnswer } from '../peers/grab.js';
import { reportReady, settings } from './program.js';

/** A service as in the documentation of Nest, without any logic. */
@Controller()
class EmptyAnswerer {
  @MessagePattern('grab')
  grab(): GrabAnswer {
    return { word: 'reserved' };
  }
}

@Module({ controllers: [EmptyAnswerer] })
class AnswererModule {}

const app = await NestFactory.createMicroservice<MicroserviceOptions>(AnswererModule, {
  logger: ['error'],
  transport: Transport.RMQ,
  options: { urls: [settings.amqpUrl], queue: `${settings.namespace}.nest`, queueOptions: { durable: false } },
});
await app.listen();
reportReady();
