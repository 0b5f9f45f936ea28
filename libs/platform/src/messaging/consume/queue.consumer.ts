import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import type { Channel, ConsumeMessage } from 'amqplib';
import { backOffDelay } from '../../back-off.js';
import { pauseBetweenBatchesMs } from '../../batching/pause-between-batches.js';
import { errorText } from '../../errors.js';
import type { AmqpConnection } from '../connection/amqp-connection.js';
import { KeptChannel } from '../connection/kept-channel.js';
import { queueRestMs } from '../connection/topology-declaration.js';

const pauseMs = { min: 250, max: 5_000 };

/** One subscription on one channel. A message can be settled only on the channel that delivered it. */
interface Session {
  channel: Channel;
  queue: string;
  open: boolean;
  tag: string | undefined;
}

/** A message that was delivered and is not settled yet. */
export interface Received {
  message: ConsumeMessage;
  session: Session;
  settled: boolean;
}

/**
 * Processes a batch and calls `ack` for each message that is done. When it throws, messages without an `ack` go back to the queue and the
 * consumer pauses. After `stepAside`, the next batch no longer waits for this one.
 */
export type BatchRunner = (
  batch: Received[],
  ack: (received: Received) => void,
  stepAside?: () => void,
) => Promise<void>;

export interface ConsumerSpec {
  name: string;
  /** Declares the queue and returns its name. Runs on every new channel, before the subscription. */
  declare: (channel: Channel) => Promise<string>;
  prefetch: number;
  sizeMax: number;
  /**
   * Shortest time between the beginnings of two batches, unless a batch is full: the cost of a batch hardly depends on
   * its size. On a busy machine it is up to four times as long.
   */
  waitMs: number;
  /** A longer wait, for the time after a batch of several messages. */
  rushWaitMs?: number;
  concurrency: number;
  run: BatchRunner;
  /** Called while paused: is the missing server back? Without it, the next message is the probe. */
  probe?: () => boolean | Promise<boolean>;
}

/**
 * Consumes one queue on one channel: collects batches, runs them, pauses while a server is down, reconnects after every break, and
 * finishes its messages on stop.
 */
export class QueueConsumer {
  deliveries = 0;
  /** When it last finished a message, in monotonic milliseconds. */
  ackedAtMs = -Infinity;
  private readonly logger: Logger;
  private readonly kept: KeptChannel;
  private state: 'flowing' | 'paused' | 'stopped' = 'flowing';
  private session: Session | undefined;
  private buffer: Received[] = [];
  /** The running batches, with the time of their start. */
  private readonly runningSince = new Map<Received[], number>();
  /** Those of them that have not stepped aside. */
  private readonly leading = new Set<Received[]>();
  private pauses = 0;
  private batchTimer: NodeJS.Timeout | undefined;
  private resumeTimer: NodeJS.Timeout | undefined;
  private idle: (() => void) | undefined;
  private deliveredAtMs = performance.now();
  private begunAtMs = -Infinity;
  private tookMs = 0;
  private isRush = false;

  constructor(
    connection: AmqpConnection,
    readonly spec: ConsumerSpec,
  ) {
    this.logger = new Logger(`consumer ${spec.name}`);
    this.kept = new KeptChannel(connection, 'plain', {
      name: spec.name,
      setup: (channel) => this.begin(channel),
      lost: () => this.discard(),
    });
  }

  /** Subscribed, or paused on purpose. */
  get ready(): boolean {
    return this.kept.channel !== undefined && (this.state === 'paused' || this.session?.tag !== undefined);
  }

  get paused(): boolean {
    return this.state === 'paused';
  }

  /** The current name of the queue, for the watchdog; undefined while not subscribed. */
  get subscribedQueue(): string | undefined {
    return this.kept.channel && this.session?.tag ? this.session.queue : undefined;
  }

  /** Messages delivered to this process and not settled yet. */
  get unsettled(): number {
    return this.runningSince.keys().reduce((sum, batch) => sum + batch.length, this.buffer.length);
  }

  /** Those of the unsettled messages whose body contains this text. */
  unsettledWith(text: string): number {
    const all = [this.buffer, ...this.runningSince.keys()].flat();
    return all.filter(({ message, settled }) => !settled && message.content.includes(text)).length;
  }

  /**
   * The number of messages in the queue; undefined while there is no channel. It is asked on the channel of the deliveries, so a message on
   * its way to this process is rarely missed by both this count and {@link unsettled}. Callers that must be sure read both counts twice.
   */
  async waiting(): Promise<number | undefined> {
    const { session } = this;
    return session?.open ? (await session.channel.checkQueue(session.queue)).messageCount : undefined;
  }

  /** Milliseconds since the last delivery (or subscription), and since the start of the oldest handler call that still runs. */
  get silence(): { sinceDeliveryMs: number; oldestRunMs: number } {
    const now = performance.now();
    return {
      sinceDeliveryMs: now - this.deliveredAtMs,
      oldestRunMs: now - Math.min(now, ...this.runningSince.values()),
    };
  }

  /** Closes the channel and subscribes on a new one. */
  resubscribe(): void {
    this.kept.reopen();
  }

  /**
   * Accepts no more messages, finishes and settles those delivered, and closes.
   * @param deadlineMs after this time, unfinished messages go back to the queue
   */
  async stop(deadlineMs: number): Promise<void> {
    this.state = 'stopped';
    clearTimeout(this.resumeTimer);
    const deadline = delay(deadlineMs, undefined, { ref: false });
    await Promise.race([this.unsubscribe(), deadline]);
    this.pump(true);
    if (this.unsettled > 0) await Promise.race([new Promise<void>((resolve) => (this.idle = resolve)), deadline]);
    clearTimeout(this.batchTimer);
    await Promise.race([this.kept.close(), deadline]);
  }

  private async begin(channel: Channel): Promise<void> {
    const queue = await this.spec.declare(channel);
    await channel.prefetch(this.spec.prefetch);
    const session: Session = { channel, queue, open: true, tag: undefined };
    channel.once('close', () => {
      session.open = false;
    });
    this.session = session;
    if (this.state === 'flowing') await this.subscribe(session);
  }

  private async subscribe(session: Session): Promise<void> {
    session.tag = randomUUID();
    this.deliveredAtMs = performance.now();
    await session.channel.consume(
      session.queue,
      (message) => {
        if (message) return this.receive({ message, session, settled: false });
        this.logger.warn('cancelled by the broker: declared and subscribed anew');
        this.kept.reopen(queueRestMs);
      },
      { consumerTag: session.tag },
    );
  }

  private async unsubscribe(): Promise<void> {
    const { session } = this;
    if (!session?.tag) return;
    const { tag } = session;
    session.tag = undefined;
    // The channel is closed, and the subscription with it.
    await session.channel.cancel(tag).catch(() => undefined);
  }

  private receive(received: Received): void {
    this.deliveredAtMs = performance.now();
    this.deliveries++;
    if (this.state === 'paused') return this.giveBack(received);
    this.buffer.push(received);
    this.pump(false);
  }

  /** Starts as many batches as may run. With `due`, also an incomplete batch. */
  private pump(due: boolean): void {
    while (this.buffer.length > 0 && this.leading.size < this.spec.concurrency) {
      if (!due && this.buffer.length < this.spec.sizeMax && this.spec.waitMs > 0) {
        // Wait a moment at least, so that messages read together form one batch.
        this.batchTimer ??= setTimeout(
          () => {
            this.batchTimer = undefined;
            this.pump(true);
          },
          Math.max(1, this.begunAtMs + this.restMs - performance.now()),
        );
        return;
      }
      const batch = this.buffer.splice(0, this.spec.sizeMax).filter(({ session }) => session.open);
      if (batch.length > 0) void this.run(batch);
    }
    if (this.buffer.length === 0) {
      clearTimeout(this.batchTimer);
      this.batchTimer = undefined;
    }
  }

  private get restMs(): number {
    const { waitMs, rushWaitMs = 0 } = this.spec;
    return Math.max(pauseBetweenBatchesMs(waitMs, this.tookMs), this.isRush ? rushWaitMs : 0);
  }

  private async run(batch: Received[]): Promise<void> {
    this.begunAtMs = performance.now();
    this.isRush = batch.length > 1;
    this.runningSince.set(batch, this.begunAtMs);
    this.leading.add(batch);
    const stepAside = (): void => {
      this.leading.delete(batch);
      // Not at once: the runner may call this while `pump` starts its batch.
      queueMicrotask(() => this.pump(this.state === 'stopped'));
    };
    try {
      await this.spec.run(batch, (received) => this.settle(received, 'ack'), stepAside);
      this.pauses = 0;
    } catch (error) {
      // Cancel first, return messages second: otherwise the broker delivers them here again.
      this.pause(error);
      for (const received of batch) this.giveBack(received);
    } finally {
      // A batch that stepped aside has waited for a lock, which says nothing about the load of the machine.
      if (this.leading.delete(batch)) this.tookMs = performance.now() - this.runningSince.get(batch)!;
      this.runningSince.delete(batch);
      this.pump(this.state === 'stopped');
      if (this.unsettled === 0) this.idle?.();
    }
  }

  private pause(error: unknown): void {
    if (this.state !== 'flowing') return;
    this.state = 'paused';
    this.logger.warn(`paused: ${errorText(error)}`);
    void this.unsubscribe();
    for (const received of this.buffer.splice(0)) this.giveBack(received);
    this.resumeLater();
  }

  private resumeLater(): void {
    const delayMs = backOffDelay(++this.pauses, pauseMs.min, pauseMs.max);
    this.resumeTimer = setTimeout(() => void this.resume(), delayMs);
  }

  private async resume(): Promise<void> {
    let back: boolean;
    try {
      back = (await this.spec.probe?.()) ?? true;
    } catch {
      back = false; // a probe that throws means that the server is not back
    }
    if (this.state !== 'paused') return;
    if (!back) return this.resumeLater();
    this.state = 'flowing';
    this.logger.log('resumed');
    // If a channel is being opened, its setup subscribes.
    if (!this.kept.channel || !this.session) return;
    await this.subscribe(this.session).catch(() => this.kept.reopen());
  }

  private giveBack(received: Received): void {
    this.settle(received, 'nack');
  }

  private settle(received: Received, how: 'ack' | 'nack'): void {
    if (received.settled) return;
    received.settled = true;
    if (how === 'ack') this.ackedAtMs = performance.now();
    const { session, message } = received;
    if (!session.open) return; // the broker has taken it back and delivers it again
    try {
      if (how === 'ack') session.channel.ack(message);
      else session.channel.nack(message, false, true);
    } catch {
      // The channel is closing: the broker delivers it again.
    }
  }

  private discard(): void {
    this.buffer = [];
    this.session = undefined;
    if (this.unsettled === 0) this.idle?.();
  }
}
