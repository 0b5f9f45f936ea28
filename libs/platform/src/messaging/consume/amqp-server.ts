import {
  instanceQueues,
  queues,
  requests,
  type MessageName,
  type BrokerQueue,
  type ConsumerReading,
  type QueueName,
  type RequestName,
  type RequestQueueName,
} from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Server, type CustomTransportStrategy, type MessageHandler } from '@nestjs/microservices';
import { isObservable, lastValueFrom } from 'rxjs';
import { Readiness } from '../../shutdown/readiness.js';
import { consumerUp, repeatedFailures } from '../../telemetry/metrics.js';
import { Broker } from '../connection/broker.js';
import { ConsumerProbes } from './consumer-probes.js';
import { ConsumerWatchdog } from './consumer-watchdog.js';
import type { HandlerKind } from './handler-decorators.js';
import { stockUpdateRunner, deadLetterRunner, hintRunner } from './hint-runners.js';
import { KeptChannel } from '../connection/kept-channel.js';
import { FallbackServer } from '../fallback/fallback-server.js';
import { PromiseRunner } from './promise-runner.js';
import { Publisher } from '../publish/publisher.js';
import { QueueConsumer, type ConsumerSpec } from './queue.consumer.js';
import { QueueGauge } from './queue-gauge.js';
import { QueueInspector } from './queue-inspector.js';
import { encode, RequestResponder, sendReply, type RequestHandler } from '../request/request-responder.js';
import { declareExchanges, declareOwnQueue, declareQueue } from '../connection/topology-declaration.js';

// Leaves time for the rest of the shutdown, which may take ten seconds in all.
const drainMs = 7_000;
const hintsKeptMax = { instance: 10_000, board: 256 };

/** Nest's transport for the handlers marked @Consume, @ConsumeInstance, @ConsumeStockUpdates, @ConsumeDeadLetters and @Answers. */
@Injectable()
export class AmqpServer extends Server implements CustomTransportStrategy {
  private readonly consumers: QueueConsumer[] = [];
  private readonly promises: QueueConsumer[] = [];
  private readonly runners: PromiseRunner[] = [];
  private readonly responders: RequestResponder[] = [];
  /** Sends the responses to requests and replays. */
  private keptReplies: KeptChannel | undefined;
  private watchdog: ConsumerWatchdog | undefined;
  private gauge: QueueGauge | undefined;
  private draining: Promise<void> | undefined;

  constructor(
    private readonly broker: Broker,
    private readonly publisher: Publisher,
    private readonly inspector: QueueInspector,
    private readonly probes: ConsumerProbes,
    private readonly readiness: Readiness,
    private readonly http: FallbackServer,
  ) {
    super();
  }

  /** Refuses a second handler of a queue: each would get every message, and acknowledge it for the other. */
  override addHandler(
    pattern: unknown,
    callback: MessageHandler,
    isEventHandler?: boolean,
    extras?: Record<string, unknown>,
  ): void {
    if (this.messageHandlers.has(String(pattern))) throw new Error(`there are two handlers for ${String(pattern)}`);
    super.addHandler(pattern, callback, isEventHandler, extras);
  }

  /** Starts to consume and returns at once. The broker may still be down; readiness shows when the consumers are ready. */
  listen(callback: (error?: unknown) => void): void {
    try {
      const responses = new Map<RequestQueueName, Map<RequestName, RequestHandler>>();
      for (const handler of this.messageHandlers.values()) {
        const extras = handler.extras as HandlerKind;
        if (extras.kind === 'answer') {
          const queue = requests[extras.request].to;
          this.http.respond(extras.request, caller(handler));
          const handlers = responses.get(queue) ?? new Map<RequestName, RequestHandler>();
          responses.set(queue, handlers.set(extras.request, caller(handler)));
        } else {
          this.consumeAs(extras, caller(handler));
        }
      }
      for (const [queue, handlers] of responses)
        this.responders.push(new RequestResponder(this.broker, queue, handlers, this.replies));
      this.watch();
      callback();
    } catch (error) {
      callback(error);
    }
  }

  /** Whether every consumer is subscribed (or paused on purpose) and every request queue is served. */
  ready(): boolean {
    return this.consumers.every((consumer) => consumer.ready) && this.responders.every((responder) => responder.ready);
  }

  /** Queues whose consumers wait for a server that is down. */
  pausedQueues(): string[] {
    return this.consumers.filter((consumer) => consumer.paused).map((consumer) => consumer.spec.name);
  }

  /** The durable queues of this process that have a backlog or failing messages. */
  readConsumers(): ConsumerReading[] {
    return this.runners.flatMap(({ queue, lagMs, failures }, at) => {
      const { unsettled, silence, ackedAtMs } = this.promises[at]!;
      const { ready = 0, readyMs = 0 } = this.gauge?.readyIn(queue) ?? {};
      const failedSecondsAgo = failures.secondsSinceLast;
      if (ready + unsettled === 0 && failedSecondsAgo === null) return [];
      const sinceAckMs = performance.now() - ackedAtMs;
      const stuckMs = Math.min(sinceAckMs, Math.max(readyMs, silence.oldestRunMs));
      // The last batch only shows the age of this backlog if it was part of it.
      const ageMs = stuckMs + (silence.oldestRunMs > 0 || sinceAckMs < readyMs ? lagMs : 0);
      return { queue, ready, unsettled, ageSeconds: ageMs / 1_000, stuckSeconds: stuckMs / 1_000, failedSecondsAgo };
    });
  }

  /** Accepts no more messages and settles those under way. What is not finished in time goes back to the broker. */
  close(): Promise<void> {
    this.draining ??= this.drain();
    return this.draining;
  }

  on(): never {
    throw new Error('the broker emits no events through Nest');
  }

  unwrap(): never {
    throw new Error('there is no single connection behind this server');
  }

  private async drain(): Promise<void> {
    this.watchdog?.stop();
    this.gauge?.stop();
    await Promise.all([...this.consumers, ...this.responders, this.http].map((each) => each.stop(drainMs)));
    await this.keptReplies?.close();
  }

  private get replies(): KeptChannel {
    return (this.keptReplies ??= new KeptChannel(this.broker.request, 'plain', { name: 'answers' }));
  }

  private consumeAs(kind: Exclude<HandlerKind, { kind: 'answer' }>, handler: RequestHandler): void {
    const { broker, publisher, probes } = this;
    const { names } = broker;
    if (kind.kind === 'consume') {
      const row: BrokerQueue = queues[kind.queue];
      const { batch, concurrency, byLane } = kind.options;
      const { replies } = this;
      const runner = new PromiseRunner(kind.queue, names, publisher.confirmed, handler, (to, body) =>
        sendReply(replies.channel, to, encode(body)),
      );
      if (byLane) runner.divideByLane(byLane);
      this.runners.push(runner);
      this.http.consume(kind.queue, kind.options, handler);
      const consumer = this.add({
        name: kind.queue,
        declare: async (channel) => {
          await declareExchanges(channel, names);
          await declareQueue(channel, names, kind.queue);
          return names.queue(kind.queue);
        },
        prefetch: row.prefetch,
        sizeMax: Math.min(batch?.sizeMax ?? 1, row.prefetch),
        waitMs: batch?.waitMs ?? 0,
        rushWaitMs: batch?.rushWaitMs ?? 0,
        concurrency: concurrency ?? (batch ? 1 : row.prefetch),
        run: runner.run,
        // Retries and dead letters need the publisher.
        probe: async () => publisher.state === 'up' && (await probes.back(kind.queue)),
      });
      this.inspector.track(kind.queue, consumer);
      this.promises.push(consumer);
    } else if (kind.kind === 'instance') {
      const row: { binds: readonly MessageName[]; prefetch: number } = instanceQueues[kind.queue];
      this.addHints(
        kind.queue,
        { prefetch: row.prefetch, lengthMax: hintsKeptMax.instance, binds: row.binds, exchange: 'messages' },
        hintRunner(kind.queue, row.binds, handler),
      );
    } else if (kind.kind === 'board') {
      this.addHints(
        'board',
        { prefetch: 64, lengthMax: hintsKeptMax.board, binds: [''], exchange: 'board' },
        stockUpdateRunner(handler),
      );
    } else {
      for (const queue of Object.keys(queues) as QueueName[]) this.addDeadLetters(queue, handler);
    }
  }

  private addDeadLetters(queue: QueueName, handler: RequestHandler): void {
    const { broker, publisher, probes } = this;
    const { names } = broker;
    this.add({
      name: `${queue} dead letters`,
      declare: async (channel) => {
        await declareExchanges(channel, names);
        await declareQueue(channel, names, queue);
        return names.dead(queue);
      },
      prefetch: 16,
      sizeMax: 16,
      waitMs: 50,
      concurrency: 1,
      run: deadLetterRunner(queue, names.dead(queue), publisher.confirmed, handler),
      probe: () => probes.back(null),
    });
  }

  private addHints(
    name: 'board' | keyof typeof instanceQueues,
    row: { prefetch: number; lengthMax: number; binds: readonly string[]; exchange: 'messages' | 'board' },
    run: ConsumerSpec['run'],
  ): void {
    const { names } = this.broker;
    this.add({
      name,
      declare: async (channel) => {
        await declareExchanges(channel, names);
        const queue = names.instance(name);
        await declareOwnQueue(channel, queue, row.lengthMax);
        for (const bind of row.binds) await channel.bindQueue(queue, names.exchange(row.exchange), bind);
        return queue;
      },
      prefetch: row.prefetch,
      sizeMax: row.prefetch,
      waitMs: 0,
      concurrency: 1,
      run,
    });
  }

  private add(spec: ConsumerSpec): QueueConsumer {
    const consumer = new QueueConsumer(this.broker.consume, spec);
    this.consumers.push(consumer);
    return consumer;
  }

  private watch(): void {
    const { readiness, inspector, publisher, broker, http } = this;
    this.gauge = new QueueGauge(
      new Map(this.promises.map((consumer) => [consumer.spec.name as QueueName, consumer])),
      broker.names,
      inspector,
    );
    this.gauge.start();
    consumerUp.read = () =>
      this.consumers.map((consumer) => [{ queue: consumer.spec.name }, Number(consumer.ready && !consumer.paused)]);
    repeatedFailures.read = () =>
      this.runners.flatMap(({ queue, failures }) =>
        failures.counts().map(([error, count]) => [{ queue, error }, count] as const),
      );
    const watchdog = new ConsumerWatchdog(this.promises, inspector);
    this.watchdog = watchdog;
    watchdog.start();
    readiness.registerStart('broker', () => publisher.state !== 'down' || http.fallback.isOutageConfirmed);
    readiness.registerStart('consumers', () => this.ready() || http.fallback.isOutageConfirmed);
    readiness.registerLive('consumers', () => watchdog.alive());
  }
}

/** Nest wraps a handler's result in an observable. */
function caller(handler: MessageHandler): RequestHandler {
  return async (argument) => {
    const result: unknown = await handler(argument);
    return isObservable(result) ? lastValueFrom(result, { defaultValue: undefined }) : result;
  };
}
