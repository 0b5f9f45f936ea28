import { setTimeout as delay } from 'node:timers/promises';
import {
  fallbackMessages,
  fallbackQueues,
  messages,
  queues,
  type QueueName,
  type RequestName,
} from '@floodgate/contracts';
import { Injectable, Logger } from '@nestjs/common';
import { Batchers } from '../../batching/batchers.js';
import { classifyFailure, errorText, InfrastructureError, PermanentError } from '../../errors.js';
import { InternalRoutes, type InternalResponse } from '../../shutdown/internal-routes.js';
import { requestsHandled, handled } from '../../telemetry/metrics.js';
import { currentSpan, resumed } from '../../telemetry/trace.js';
import type { ConsumeOptions, OfLane, Verdict } from '../consume/handler-decorators.js';
import { QueueInspector } from '../consume/queue-inspector.js';
import { issuesOf, originOf, parseJson, type Delivery } from '../message-codec.js';
import { execute, type RequestHandler } from '../request/request-responder.js';
import { parseBy } from '../schema-check.js';
import { callBytesMax, fallbackPath, type Call, type CallCipher, type Reply } from './fallback-call.js';
import { Fallback } from './fallback.js';

/** Per queue, or per sale if the queue is divided by lane. Their senders give up within seconds, so more would wait in vain. */
const waitingMax = 2_000;
const serving = { kind: 'server', attributes: { 'messaging.system': 'http' } } as const;

interface Consumer {
  batchers: Batchers<[string], Delivery, Verdict>;
  /** Each sale has its own batches, so that a locked lane does not hold up other sales. */
  isBySale: boolean;
}

/** Gives the requests and messages that come by HTTP to the same handlers as the broker does. The sender repeats what fails. */
@Injectable()
export class FallbackServer {
  private readonly logger = new Logger('fallback');
  private readonly responses = new Map<RequestName, RequestHandler>();
  private readonly consumers = new Map<QueueName, Consumer>();
  private readonly running = new Set<Promise<Reply>>();
  private stopped = false;

  constructor(
    readonly fallback: Fallback,
    private readonly inspector: QueueInspector,
    routes: InternalRoutes,
  ) {
    const { cipher } = fallback;
    if (cipher) routes.post(fallbackPath, ({ body }) => this.receive(cipher, body), callBytesMax);
  }

  respond(name: RequestName, handler: RequestHandler): void {
    this.responses.set(name, handler);
  }

  consume(queue: QueueName, { batch, concurrency, byLane }: ConsumeOptions, handler: RequestHandler): void {
    if (!fallbackQueues.includes(queue)) return;
    const run = async (_key: [string], deliveries: Delivery[]): Promise<Verdict[]> => {
      const verdicts = await handler(deliveries);
      return Array.isArray(verdicts) ? (verdicts as Verdict[]) : deliveries.map(() => 'done');
    };
    // The batches do not wait for more messages as those of the broker do, because buyers wait for the commit.
    const batchers = new Batchers(run, {
      sizeMax: batch?.sizeMax ?? 1,
      batchesInFlightMax: concurrency ?? (batch ? 1 : queues[queue].prefetch),
      gathers: true,
      name: `process ${queue}`,
    });
    this.consumers.set(queue, { batchers, isBySale: byLane !== undefined });
  }

  /** Accepts no more calls, and answers those it has within `deadlineMs`. */
  async stop(deadlineMs: number): Promise<void> {
    this.stopped = true;
    await Promise.race([Promise.all(this.running), delay(deadlineMs, undefined, { ref: false })]);
  }

  private async receive(cipher: CallCipher, sealed: Buffer): Promise<InternalResponse> {
    const call = cipher.openCall(sealed);
    if (!call) return { status: 401, body: { error: 'the call has another secret, or is too old' } };
    if (this.stopped) return { status: 503, body: { error: 'this instance stops' }, closes: true };
    const reply = this.reply(call);
    this.running.add(reply);
    try {
      return { status: 200, body: cipher.sealReply(await reply, sealed) };
    } finally {
      this.running.delete(reply);
    }
  }

  /** Never rejects. */
  private async reply(call: Call): Promise<Reply> {
    if (call.kind === 'outage') {
      const { watch, isOutageConfirmed } = this.fallback;
      return { value: watch.isAway && (watch.wasThere || isOutageConfirmed) };
    }
    const [origin, verb] = call.kind === 'request' ? [call.origin, 'answer'] : [call.envelope, 'take'];
    return resumed(originOf({ ...origin }), `${verb} ${call.name}`, serving, async () => {
      try {
        return { value: await (call.kind === 'request' ? this.execute(call) : this.handle(call)) };
      } catch (error) {
        currentSpan()?.fail(error);
        this.logger.error(`${call.name}: ${errorText(error)}`);
        return { error: errorText(error), isOutage: classifyFailure(error) === 'infrastructure' };
      }
    });
  }

  private async execute({ name: sentName, json }: Call & { kind: 'request' }): Promise<unknown> {
    const name = sentName as RequestName;
    const handler = this.responses.get(name);
    if (!handler) throw new Error('this service does not answer it');
    try {
      const value = await execute(name, handler, Buffer.from(json));
      requestsHandled.inc({ request: name, outcome: 'answered' });
      return value;
    } catch (error) {
      requestsHandled.inc({ request: name, outcome: 'failed' });
      throw error;
    }
  }

  private async handle({ queue, name, json, envelope }: Call & { kind: 'message' }): Promise<'done'> {
    const consumer = this.consumers.get(queue);
    if (!consumer || !fallbackMessages.includes(name) || !(queues[queue].binds as readonly string[]).includes(name))
      throw new PermanentError(`${queue} does not take it by HTTP`);
    const body = parseBy(messages[name], parseJson(Buffer.from(json)));
    if (!body.success) throw new PermanentError(`it does not fit its schema: ${issuesOf(body.error)}`);
    const delivery = { ...envelope, name, body: body.data } as Delivery;
    const key: [string] = [consumer.isBySale ? (delivery.body as OfLane).saleId : ''];
    if (consumer.batchers.waitingCount(key) >= waitingMax)
      throw new InfrastructureError(`${waitingMax} messages wait for ${queue}`);
    const verdict = await this.inspector.whileUnsettled(queue, consumer.batchers.request(key, delivery));
    if (verdict !== 'done') throw verdict.failed;
    handled.inc({ queue, outcome: 'done' });
    return verdict;
  }
}
