import {
  fallbackMessages,
  fallbackQueues,
  queues,
  requests,
  type MessageName,
  type BrokerQueue,
  type QueueName,
  type RequestName,
} from '@floodgate/contracts';
import { Logger } from '@nestjs/common';
import { errorText, PublishError, RequestError } from '../../errors.js';
import { brokerAwaySeconds, messageTransport } from '../../telemetry/metrics.js';
import { workHeaders } from '../../telemetry/work.js';
import type { Broker, MessagingOptions } from '../connection/broker.js';
import type { Envelope } from '../message-codec.js';
import { BrokerWatch } from './broker-watch.js';
import { CallCipher } from './fallback-call.js';
import { FallbackClient } from './fallback.client.js';

const transports = ['broker', 'http', 'none'] as const;
/** How the requests and messages of this process travel now. */
export type Transport = (typeof transports)[number];

/** They go by HTTP even if the switch is off, so that an operator can turn it on again. */
const switchRequests: readonly RequestName[] = ['read-switches', 'listSwitches', 'getSwitch', 'set-switch'];
/** Only a load of lanes sends them. It must fail unless the order service has the broker, which may have undecided reservations. */
const brokerRequests: readonly RequestName[] = ['read-rows', 'count-unjudged'];

/** After a service could not take a message, no new work that needs it is accepted for this time. */
const restMs = 1_000;
const outageTimeoutMs = 800;

const queuesOf = (name: MessageName): QueueName[] =>
  (Object.entries(queues) as [QueueName, BrokerQueue][])
    .filter(([, { binds }]) => binds.includes(name))
    .map(([queue]) => queue);
const targets = new Map(
  fallbackMessages.map((name) => [name, queuesOf(name).filter((queue) => fallbackQueues.includes(queue))]),
);
const whole = new Set(fallbackMessages.filter((name) => targets.get(name)!.length === queuesOf(name).length));
const serviceOf = (queue: string): string => queue.slice(0, queue.indexOf('.'));

/** Whether all consumers of a message get it by HTTP, so that the broker does not need it later. */
export const isWholeByHttp = (name: MessageName): boolean => whole.has(name);

/**
 * The second transport for requests and messages: by HTTP, while the broker is away. Each process chooses by the state
 * of its own links. That is safe because every handler takes a message twice and in any order.
 */
export class Fallback {
  readonly watch: BrokerWatch;
  /** Null: the installation has no second transport. */
  readonly cipher: CallCipher | null;
  /** The switch `fallback.enabled`. */
  enabled = true;
  /** Whether another service has confirmed that the broker is away for it, too. */
  isOutageConfirmed = false;
  private readonly logger = new Logger('fallback');
  private readonly client: FallbackClient | null;
  private readonly restsUntilMs = new Map<string, number>();
  private logged: Transport = 'broker';

  constructor(broker: Broker, { fallback, namespace }: MessagingOptions) {
    this.watch = new BrokerWatch(broker);
    this.cipher = fallback ? new CallCipher(fallback.secrets, namespace) : null;
    this.client = fallback && this.cipher ? new FallbackClient(fallback.urls, this.cipher) : null;
    messageTransport.read = () => transports.map((transport) => [{ transport }, Number(transport === this.transport)]);
    brokerAwaySeconds.read = () => [[{}, this.watch.awaySeconds]];
  }

  start(): void {
    this.watch.start(this.client !== null, () => this.logChangedTransport());
  }

  close(): void {
    this.watch.close();
    this.client?.close();
  }

  /** Whether the second transport exists and is switched on. */
  get isOn(): boolean {
    return this.client !== null && this.enabled;
  }

  get transport(): Transport {
    return !this.watch.isAway ? 'broker' : this.isOn ? 'http' : 'none';
  }

  /** Whether this request may go by HTTP. */
  takes(name: RequestName): boolean {
    if (!this.client || brokerRequests.includes(name)) return false;
    return this.enabled || switchRequests.includes(name);
  }

  /** Whether the consumers of this message took their last one. */
  isTaken(name: MessageName): boolean {
    const nowMs = performance.now();
    return targets.get(name)?.every((queue) => nowMs >= (this.restsUntilMs.get(serviceOf(queue)) ?? 0)) ?? false;
  }

  /** Sends a request that {@link takes} allows. @throws RequestError */
  async request(name: RequestName, json: string, timeoutMs: number): Promise<unknown> {
    const call = { kind: 'request', name, json, origin: workHeaders() } as const;
    const reply = await this.client!.send(serviceOf(requests[name].to), call, timeoutMs);
    if ('error' in reply) throw new RequestError('FAILED', `${name}: ${reply.error}`);
    return reply.value;
  }

  /**
   * Gives one of the `fallbackMessages` to its handlers. Resolves when they have finished, so after their commit.
   * @throws PublishError; NACKED if a handler fails because of this message
   */
  async deliver(name: MessageName, json: string, envelope: Envelope, timeoutMs: number): Promise<void> {
    await Promise.all(
      targets.get(name)!.map(async (queue) => {
        const service = serviceOf(queue);
        const reply = await this.client!.send(
          service,
          { kind: 'message', queue, name, json, envelope },
          timeoutMs,
        ).catch((error: unknown) => ({ error: errorText(error), isOutage: true }));
        if ('value' in reply) return;
        if (reply.isOutage) this.restsUntilMs.set(service, performance.now() + restMs);
        throw new PublishError(reply.isOutage ? 'CLOSED' : 'NACKED', `${name}: ${reply.error}`);
      }),
    );
  }

  /**
   * Asks the services whether they have lost the broker. Only then may an instance that never reached it become ready. Otherwise an update
   * with a wrong address of the broker would replace all instances.
   */
  async confirmOutage(): Promise<void> {
    const { client } = this;
    if (!client || this.watch.wasThere || this.isOutageConfirmed || this.transport !== 'http') return;
    const replies = await Promise.all(
      // A service that does not answer confirms nothing.
      client.services.map((service) => client.send(service, { kind: 'outage' }, outageTimeoutMs).catch(() => null)),
    );
    this.isOutageConfirmed = replies.some((reply) => reply !== null && 'value' in reply && reply.value === true);
  }

  private logChangedTransport(): void {
    const { transport } = this;
    if (transport !== this.logged) this.logger.warn(`the way of requests and messages is now: ${transport}`);
    this.logged = transport;
  }
}
