import { Logger } from '@nestjs/common';
import type { ConfirmChannel, Options } from 'amqplib';
import { crashPoint } from '../../crash-points.js';
import { PublishError, type PublishErrorCode } from '../../errors.js';
import { confirmSeconds, publishesPending } from '../../telemetry/metrics.js';
import { Broker } from '../connection/broker.js';
import { KeptChannel } from '../connection/kept-channel.js';
import { queueRestMs, declareTopology } from '../connection/topology-declaration.js';
import { SilentTargets } from './silent-targets.js';

export const publishTimeoutMs = 5_000;
// Above this number the broker does not keep up. Callers get an error, instead of messages filling the memory.
const unconfirmedMax = 5_000;
// A returned message means that a queue or a binding is missing. It is not declared at once: see `queueRestMs`.
const redeclareMs = 2 * queueRestMs;
/**
 * Matches a returned message with its publish. The message id does not suffice: the same message may be published twice
 * at the same time.
 */
const sequenceHeader = 'publish-seq';

interface Pending {
  outcome: PromiseWithResolvers<void>;
  timer: NodeJS.Timeout;
  what: string;
  sinceMs: number;
}

/**
 * Publishes bytes to an exchange and waits until they are confirmed and routed; otherwise the error says what is known.
 * Buffers nothing while the broker is down.
 */
export class ConfirmedPublisher {
  private readonly logger = new Logger('publisher');
  private readonly kept: KeptChannel<ConfirmChannel>;
  private readonly pending = new Map<number, Pending>();
  private readonly silent = new SilentTargets();
  private sequence = 0;
  private redeclaring: NodeJS.Timeout | undefined;

  constructor(
    private readonly broker: Broker,
    private readonly pendingMax: number = unconfirmedMax,
  ) {
    this.kept = new KeptChannel<ConfirmChannel>(broker.publish, 'confirm', {
      name: 'publish',
      setup: async (channel) => {
        channel.on('return', (message) => {
          this.settle(Number(message.properties.headers?.[sequenceHeader]), 'UNROUTABLE');
          this.redeclare();
        });
        await this.declare();
      },
      lost: () => {
        this.silent.clear();
        for (const sequence of [...this.pending.keys()]) this.settle(sequence, 'CLOSED');
      },
    });
  }

  get state(): 'up' | 'blocked' | 'down' {
    if (!this.kept.channel) return 'down';
    return this.broker.publish.blocked ? 'blocked' : 'up';
  }

  get pendingCount(): number {
    return this.pending.size;
  }

  /** Resolves when the broker has the message; rejects with {@link PublishError}. `what` is its name in errors. */
  send(
    target: { exchange: string; routingKey: string },
    content: Buffer,
    properties: Options.Publish,
    options: { what: string; timeoutMs?: number },
  ): Promise<void> {
    const channel = this.kept.channel;
    const refusal = this.refusal();
    if (!channel || refusal) return Promise.reject(new PublishError(refusal ?? 'NOT_CONNECTED', options.what));
    const sequence = ++this.sequence;
    const place = `${target.exchange} ${target.routingKey}`;
    const outcome = Promise.withResolvers<void>();
    const sinceMs = performance.now();
    const timer = setTimeout(() => {
      this.settle(sequence, 'TIMEOUT');
      if (this.silent.failed(place, sinceMs, performance.now())) this.replaceChannel(options.what);
    }, options.timeoutMs ?? publishTimeoutMs);
    this.pending.set(sequence, { outcome, timer, what: options.what, sinceMs });
    publishesPending.set(this.pending.size);
    const headers = { ...(properties.headers as Record<string, unknown>), [sequenceHeader]: sequence };
    try {
      channel.publish(
        target.exchange,
        target.routingKey,
        content,
        { persistent: true, ...properties, mandatory: true, headers },
        (error: Error | null) => {
          crashPoint('confirm.before');
          const failure = error === null ? null : error.message === 'message nacked' ? 'NACKED' : 'CLOSED';
          if (failure === null) this.silent.confirmed(place);
          // A publish that has timed out is counted already.
          const isRefused = failure === 'NACKED' && this.pending.has(sequence);
          // A return arrives before its confirm, so messages still pending here were routed.
          this.settle(sequence, failure);
          if (isRefused && this.silent.failed(place, sinceMs, performance.now())) this.replaceChannel(options.what);
        },
      );
    } catch {
      // The channel throws before it writes: it is closed, and nothing was sent.
      this.settle(sequence, 'NOT_CONNECTED');
    }
    return outcome.promise;
  }

  /** Waits until every publish under way has ended (each has its own time-out), then closes. */
  async close(): Promise<void> {
    await Promise.allSettled([...this.pending.values()].map(({ outcome }) => outcome.promise));
    clearTimeout(this.redeclaring);
    await this.kept.close();
  }

  private refusal(): PublishErrorCode | null {
    if (!this.kept.channel) return 'NOT_CONNECTED';
    if (this.broker.publish.blocked) return 'BLOCKED';
    return this.pending.size >= this.pendingMax ? 'OVERLOADED' : null;
  }

  private settle(sequence: number, failure: PublishErrorCode | null): void {
    const pending = this.pending.get(sequence);
    if (!pending) return;
    this.pending.delete(sequence);
    publishesPending.set(this.pending.size);
    clearTimeout(pending.timer);
    if (failure) pending.outcome.reject(new PublishError(failure, pending.what));
    else {
      confirmSeconds.observe((performance.now() - pending.sinceMs) / 1_000);
      pending.outcome.resolve();
    }
  }

  private replaceChannel(what: string): void {
    this.logger.warn(`${what}: no confirm came several times in a row, so the channel is replaced`);
    this.kept.reopen();
  }

  /** Declares all queues again, on a separate channel, because a refused declaration closes its channel. */
  private async declare(): Promise<void> {
    const channel = await this.broker.publish.model?.createChannel();
    if (!channel) return;
    channel.on('error', () => undefined); // the refused declaration rejects with the same error
    await declareTopology(channel, this.broker.names);
    await channel.close();
  }

  private redeclare(): void {
    this.redeclaring ??= setTimeout(() => {
      this.redeclaring = undefined;
      // Refused: the publisher's channel reopens and logs it, until an operator repairs the broker.
      this.declare().catch(() => this.kept.reopen());
    }, redeclareMs);
  }
}
