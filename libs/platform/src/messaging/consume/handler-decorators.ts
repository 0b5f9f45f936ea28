import { Catch, UseFilters, applyDecorators, type RpcExceptionFilter } from '@nestjs/common';
import { EventPattern, MessagePattern } from '@nestjs/microservices';
import {
  queues,
  type ResponseOf,
  type RequestOf,
  type StockUpdate,
  type instanceQueues,
  type InstanceQueueName,
  type QueueName,
  type RequestName,
} from '@floodgate/contracts';
import { throwError, type Observable } from 'rxjs';
import type { DeadLetter } from '../failed/dead-letters.js';
import type { Delivery } from '../message-codec.js';

/** The messages that a queue can hold. */
export type DeliveryOf<Q extends QueueName> = Delivery<(typeof queues)[Q]['binds'][number]>;
export type InstanceDeliveryOf<Q extends InstanceQueueName> = Delivery<(typeof instanceQueues)[Q]['binds'][number]>;

/** The result of each message of a batch, in its order, if they differ: done, or failed with the error. */
export type Verdict = 'done' | { failed: unknown };

interface BatchOptions {
  /** Most messages per call; the queue's prefetch limits it too. */
  sizeMax: number;
  /**
   * Shortest time between the beginnings of two batches; a full batch does not wait. So a single message is handled at once, and many
   * messages in a short time form batches.
   */
  waitMs: number;
  /** A longer wait, for the time after a batch of several messages. */
  rushWaitMs?: number;
}

/** The body of a message that belongs to one lane of a sale. */
export interface OfLane {
  saleId: string;
  lane: number;
}

export interface LaneOptions<Body = OfLane> {
  /** The work in a message. A call gets messages up to `sizeMax`, and at least one. */
  sizeOf(body: Body): number;
  sizeMax: number;
  /** Makes one body of two postponed ones of a lane. Null: they stay apart. */
  join(one: Body, other: Body): Body | null;
}

export interface ConsumeOptions<Body = OfLane> {
  batch?: BatchOptions;
  /**
   * Divides each batch by lane, and calls the handler for several lanes at the same time (lane-scheduler.ts). Slow lanes keep some
   * messages, so the queue's prefetch must be several times the size of a batch.
   */
  byLane?: Body extends OfLane ? LaneOptions<Body> : never;
  /** Handler calls at the same time. Default: 1 with `batch`, otherwise the prefetch. */
  concurrency?: number;
}

/** The purpose of a handler. AmqpServer reads it from the pattern's extras. */
export type HandlerKind =
  | { kind: 'consume'; queue: QueueName; options: ConsumeOptions }
  | { kind: 'instance'; queue: InstanceQueueName }
  | { kind: 'board' }
  | { kind: 'answer'; request: RequestName }
  | { kind: 'dead-letters' };

type Handler<A, R> = <M extends (arg: A) => R>(
  target: object,
  key: string | symbol,
  descriptor: TypedPropertyDescriptor<M>,
) => void;

/** Nest replaces unknown errors by "Internal server error", but the consumer needs the original error to classify it. */
@Catch()
class OriginalErrorFilter implements RpcExceptionFilter {
  catch(error: unknown): Observable<never> {
    return throwError(() => error);
  }
}

const handler = (pattern: MethodDecorator): MethodDecorator =>
  applyDecorators(pattern, UseFilters(new OriginalErrorFilter()));
const event = (pattern: string, extras: HandlerKind) =>
  handler((EventPattern as (pattern: string, extras: object) => MethodDecorator)(pattern, extras)) as Handler<
    never,
    unknown
  >;

/**
 * Handles a queue's messages. The handler always gets an array, which has one message unless `batch` is set. When its promise resolves, all
 * messages are acknowledged. PermanentError: dead letter at once. InfrastructureError: the consumer pauses and counts no attempt.
 * BusyError: the message comes again later, and no attempt is counted.
 * SplitError: the message is done, and its failed pieces are retried as messages of their own. Any other error: parts of the batch are
 * tried again until the failing message is alone. That one goes to the next retry queue, and after the queue's `attempts` becomes a dead
 * letter. So a handler must be idempotent.
 */
export const Consume = <Q extends QueueName>(queue: Q, options: ConsumeOptions<DeliveryOf<Q>['body']> = {}) =>
  event(`consume:${queue}`, { kind: 'consume', queue, options: options as ConsumeOptions }) as Handler<
    DeliveryOf<Q>[],
    Promise<void | Verdict[]>
  >;

/** Handles hints: messages that every instance gets. They are not retried, and are lost while the connection is down. */
export const ConsumeInstance = <Q extends InstanceQueueName>(queue: Q) =>
  event(`instance:${queue}`, { kind: 'instance', queue }) as Handler<InstanceDeliveryOf<Q>[], void | Promise<void>>;

/** Handles every stock update that seckill broadcasts. */
export const ConsumeStockUpdates = () =>
  event('board', { kind: 'board' }) as Handler<StockUpdate, void | Promise<void>>;

/** Handles the dead letters of all queues. They stay in the broker until the handler's promise has resolved. */
export const ConsumeDeadLetters = () =>
  event('dead-letters', { kind: 'dead-letters' }) as Handler<DeadLetter[], Promise<void>>;

/** Answers a request. An error thrown here reaches the caller as FAILED with its message; refusals are return values. */
export const Answers = <N extends RequestName>(request: N) =>
  handler(MessagePattern(`answer:${request}`, { kind: 'answer', request } satisfies HandlerKind)) as Handler<
    RequestOf<N>,
    Promise<ResponseOf<N>> | ResponseOf<N>
  >;
