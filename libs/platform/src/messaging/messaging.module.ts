import {
  Global,
  Injectable,
  Module,
  type DynamicModule,
  type OnApplicationShutdown,
  type OnModuleInit,
} from '@nestjs/common';
import { ServiceModule } from '../shutdown/service.module.js';
import { AmqpServer } from './consume/amqp-server.js';
import { Broker, type MessagingOptions } from './connection/broker.js';
import { ConsumerProbes } from './consume/consumer-probes.js';
import { Publisher } from './publish/publisher.js';
import { QueueInspector } from './consume/queue-inspector.js';
import { RetryQueues } from './failed/retry-queues.js';
import { Fallback } from './fallback/fallback.js';
import { FallbackServer } from './fallback/fallback-server.js';
import { FallbackSwitch } from './fallback/fallback-switch.js';
import { RequestClient } from './request/request.client.js';

/** The connections open with the application and close last, after everything that publishes has finished. */
@Injectable()
class BrokerLifecycle implements OnModuleInit, OnApplicationShutdown {
  constructor(
    private readonly broker: Broker,
    private readonly publisher: Publisher,
    private readonly client: RequestClient,
    private readonly inspector: QueueInspector,
    private readonly fallback: Fallback,
  ) {}

  onModuleInit(): void {
    this.broker.start();
    this.fallback.start();
  }

  async onApplicationShutdown(): Promise<void> {
    await Promise.all([this.publisher.close(), this.client.close(), this.inspector.close()]);
    this.fallback.close();
    await this.broker.close();
  }
}

// The same options return the same module object, so importing it twice creates one broker.
const modules = new Map<string, DynamicModule>();

/**
 * Global. Provides Publisher, RequestClient, Fallback, QueueInspector, RetryQueues and ConsumerProbes; handlers need
 * {@link AmqpServer} connected (runService does it).
 */
@Global()
@Module({})
export class PlatformMessagingModule {
  static forRoot(options: MessagingOptions): DynamicModule {
    const key = JSON.stringify(options);
    const module = modules.get(key) ?? {
      module: PlatformMessagingModule,
      imports: [ServiceModule],
      providers: [
        { provide: Broker, useFactory: () => new Broker(options) },
        { provide: Fallback, useFactory: (broker: Broker) => new Fallback(broker, options), inject: [Broker] },
        FallbackServer,
        FallbackSwitch,
        Publisher,
        RequestClient,
        QueueInspector,
        RetryQueues,
        ConsumerProbes,
        AmqpServer,
        BrokerLifecycle,
      ],
      exports: [Broker, Fallback, Publisher, RequestClient, QueueInspector, RetryQueues, ConsumerProbes, AmqpServer],
    };
    modules.set(key, module);
    return module;
  }
}
