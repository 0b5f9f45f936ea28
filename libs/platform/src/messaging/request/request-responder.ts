import { setTimeout as delay } from 'node:timers/promises';
import { requests, type RequestName, type RequestQueueName } from '@floodgate/contracts';
import { Logger } from '@nestjs/common';
import type { Channel, ConsumeMessage, MessagePropertyHeaders } from 'amqplib';
import type { z } from 'zod';
import { errorText } from '../../errors.js';
import { requestsHandled } from '../../telemetry/metrics.js';
import { currentSpan, resumed } from '../../telemetry/trace.js';
import type { Broker } from '../connection/broker.js';
import { KeptChannel } from '../connection/kept-channel.js';
import { issuesOf, originOf, parseJson } from '../message-codec.js';
import { Bundles, bundleType, partsOf, type BundledReply, type BundledRequest } from './bundles.js';
import type { ReplyBody } from './reply.js';
import { presence } from './request.client.js';
import { parseBy } from '../schema-check.js';
import { declareRequestQueue } from '../connection/topology-declaration.js';

/** How long a stopping instance keeps accepting requests, for callers that haven't yet heard that it is stopping. */
const leavingMs = 100;
/** A stopping instance notifies the callers that it has heard from within this time. Callers poll for live instances every second. */
const requestersKeptMs = 5_000;

const responding = { kind: 'server', attributes: { 'messaging.system': 'rabbitmq' } } as const;

export type RequestHandler = (request: unknown) => Promise<unknown>;

/**
 * Answers the requests in one RabbitMQ queue, and the presence polls with which callers discover live instances. Requests are consumed
 * without acknowledgements, so if this instance dies, it is up to the caller to retry. Callers also limit the concurrency.
 */
export class RequestResponder {
  private readonly logger: Logger;
  private readonly requests: KeptChannel;
  private tag: string | undefined;
  private address = '';
  /** Each caller's reply address, with the time of its last presence poll. */
  private readonly requesters = new Map<string, number>();
  private readonly bundles = new Bundles<{ replyTo: string; json: string }>((all) =>
    this.send(
      { replyTo: all[0]!.replyTo, contentType: bundleType },
      Buffer.from(`[${all.map(({ json }) => json).join()}]`),
    ),
  );
  private running = 0;
  private idle: (() => void) | undefined;

  constructor(
    private readonly broker: Broker,
    private readonly queue: RequestQueueName,
    private readonly handlers: ReadonlyMap<RequestName, RequestHandler>,
    /**
     * Sends the responses on another connection than that of the requests: when the broker is short of memory, it blocks connections that
     * publish.
     */
    private readonly replies: KeptChannel,
  ) {
    this.logger = new Logger(`answers ${queue}`);
    this.requests = new KeptChannel(broker.consume, 'plain', {
      name: queue,
      setup: async (channel) => {
        this.address = await declareRequestQueue(channel, broker.names, queue);
        this.tag = (
          await channel.consume(
            this.address,
            (message) => {
              if (message?.properties.type === presence) this.answerPresencePoll(message);
              else if (message) this.receive(message);
              else this.requests.reopen();
            },
            { noAck: true },
          )
        ).consumerTag;
      },
      lost: () => {
        this.tag = undefined;
      },
    });
  }

  get ready(): boolean {
    return this.tag !== undefined && this.replies.channel !== undefined;
  }

  /** Stops accepting requests, and waits up to `deadlineMs` for those in progress. */
  async stop(deadlineMs: number): Promise<void> {
    const deadline = delay(deadlineMs, undefined, { ref: false });
    await Promise.race([this.leave().catch(() => undefined), deadline]); // without a channel no requests arrive
    // The channel is closed, and the subscription with it.
    if (this.tag) await Promise.race([this.requests.channel?.cancel(this.tag).catch(() => undefined), deadline]);
    if (this.running > 0) await Promise.race([new Promise<void>((resolve) => (this.idle = resolve)), deadline]);
    this.bundles.flush();
    await Promise.race([this.requests.close(), deadline]);
  }

  private answerPresencePoll(message: ConsumeMessage): void {
    const now = performance.now();
    for (const [requester, calledAtMs] of this.requesters)
      if (now - calledAtMs > requestersKeptMs) this.requesters.delete(requester);
    this.requesters.set(String(message.properties.replyTo), now);
    this.send(requesterOf(message), encode({ value: this.address }));
  }

  /** The broker drops requests that arrive while it is deleting a queue, so callers are first told to switch to other instances. */
  private async leave(): Promise<void> {
    const { channel } = this.requests;
    if (!channel || !this.tag) return;
    await channel.unbindQueue(this.address, this.broker.names.exchange('answerers'), this.queue);
    for (const replyTo of this.requesters.keys())
      this.send({ replyTo, correlationId: this.queue }, encode({ gone: this.address }));
    if (this.requesters.size > 0) await delay(leavingMs);
  }

  private receive(message: ConsumeMessage): void {
    const { properties, content } = message;
    const name = String(properties.type) as RequestName;
    const begin = (headers: MessagePropertyHeaders | undefined, body: Buffer, send: (reply: ReplyBody) => void): void =>
      void resumed(originOf(headers), `answer ${name}`, responding, () => this.respond(name, body, send));
    if (properties.contentType !== bundleType)
      return begin(properties.headers, content, (reply) => this.send(requesterOf(message), encode(reply)));
    const replyTo = String(properties.replyTo);
    for (const [id, headers, body] of partsOf<BundledRequest>(content))
      begin(headers, Buffer.from(body), (reply) =>
        this.bundles.add(replyTo, { replyTo, json: JSON.stringify([id, reply] satisfies BundledReply) }),
      );
  }

  private async respond(name: RequestName, content: Buffer, send: (reply: ReplyBody) => void): Promise<void> {
    this.running++;
    try {
      send({ value: await this.execute(name, content) });
      requestsHandled.inc({ request: name, outcome: 'answered' });
    } catch (error) {
      currentSpan()?.fail(error);
      this.logger.error(`${name}: ${errorText(error)}`);
      send({ error: errorText(error) });
      requestsHandled.inc({ request: Object.hasOwn(requests, name) ? name : 'unknown', outcome: 'failed' });
    }
    if (--this.running === 0) this.idle?.();
  }

  private async execute(name: RequestName, content: Buffer): Promise<unknown> {
    const handler = this.handlers.get(name);
    if (!handler) throw new Error(`${this.queue} does not answer this`);
    return execute(name, handler, content);
  }

  private send({ contentType, ...to }: Requester & { contentType?: string }, body: Buffer): void {
    sendReply(this.replies.channel, to, body, contentType);
  }
}

/** Calls the handler of a request, and checks the request and the response against their schemas. */
export async function execute(name: RequestName, handler: RequestHandler, content: Buffer): Promise<unknown> {
  const request = parseBy<z.ZodType>(requests[name].request, parseJson(content));
  if (!request.success) throw new Error(`the ask does not fit its schema: ${issuesOf(request.error)}`);
  const response = parseBy<z.ZodType>(requests[name].response, await handler(request.data));
  if (!response.success) throw new Error(`the answer does not fit its schema: ${issuesOf(response.error)}`);
  return response.data;
}

interface Requester {
  replyTo?: string;
  correlationId?: string;
}

const requesterOf = ({ properties: { replyTo, correlationId } }: ConsumeMessage): Requester => ({
  replyTo,
  correlationId,
});

/** Answers a message whose sender waits for a response. Without a channel, the sender waits until its time-out. */
export function sendReply(
  channel: Channel | undefined,
  { replyTo, correlationId }: Requester,
  body: Buffer,
  contentType?: string,
): void {
  if (!replyTo || !channel) return;
  try {
    channel.publish('', replyTo, body, { persistent: false, correlationId, contentType });
  } catch {
    // The channel has just closed: the sender waits until its time-out.
  }
}

export const encode = (reply: ReplyBody): Buffer => Buffer.from(JSON.stringify(reply));
