import type { InstanceReading } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { AmqpServer } from '../messaging/consume/amqp-server.js';
import { RequestClient } from '../messaging/request/request.client.js';
import { handled } from '../telemetry/metrics.js';
import { Rate } from './rate.js';

/** The part of a health reading that every service has. It comes from memory. */
@Injectable()
export class InstanceHealth {
  private readonly messages = new Rate();

  constructor(
    private readonly server: AmqpServer,
    private readonly client: RequestClient,
  ) {}

  async read(): Promise<InstanceReading> {
    return {
      brokerFault: this.client.brokerFault,
      messagesPerSecond: await this.messages.ofCounter(handled, { outcome: 'done' }),
      consumers: this.server.readConsumers(),
    };
  }
}
