import { EventEmitter } from 'node:events';
import type { Writable } from 'node:stream';
import { Logger } from '@nestjs/common';
import amqp, { type ChannelModel, type RecoveringChannelModel } from 'amqplib';
import { errorText } from '../../errors.js';
import { joinWrites } from './join-writes.js';

const heartbeatSeconds = 10;
/**
 * The longest time until a dead link is noticed. Both sides check for traffic once per heartbeat, and close the connection after two checks
 * without traffic. That takes two to three heartbeats.
 */
export const deadLinkMs = 3 * heartbeatSeconds * 1_000;
const connectTimeoutMs = 5_000;
const closeTimeoutMs = 2_000;

interface ConnectionEvents {
  up: [model: ChannelModel];
  down: [];
  blocked: [];
  unblocked: [];
}

/** A broker connection that reconnects by itself. It buffers nothing: its users treat what was in flight as lost. */
export class AmqpConnection extends EventEmitter<ConnectionEvents> {
  /** The current connection; undefined while there is none. */
  model: ChannelModel | undefined;
  /** The broker refuses publishes on this connection (memory or disk alarm). */
  blocked = false;
  /** The broker's reason for the last block, such as `low on memory`. */
  blockedReason = '';
  private readonly logger: Logger;
  private recovering: RecoveringChannelModel | undefined;
  private closed = false;
  private lastError = '';

  /** @param name shown by the broker as the connection's name */
  constructor(
    private readonly url: string,
    private readonly name: string,
  ) {
    super();
    this.setMaxListeners(0);
    this.logger = new Logger(`amqp ${name}`);
  }

  /** Begins to connect and returns at once. It retries until the broker is there. */
  start(): void {
    if (this.recovering || this.closed) return;
    void this.open().catch((error: unknown) => this.logger.error(errorText(error)));
  }

  /** Replaces a connection that has died without a close. */
  restart(model: ChannelModel): void {
    if (this.model !== model || this.closed) return;
    this.logger.warn('the connection is replaced');
    const old = this.recovering;
    this.recovering = undefined;
    this.lost();
    void old?.close().catch(() => undefined); // it is dead already
    this.start();
  }

  /** Closes for good, within two seconds even if the broker does not answer. */
  async close(): Promise<void> {
    this.closed = true;
    const old = this.recovering;
    this.recovering = undefined;
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<void>((resolve) => {
      timer = setTimeout(resolve, closeTimeoutMs);
    });
    // An error while closing also means that it is closed.
    await Promise.race([old?.close().catch(() => undefined), timeout]);
    clearTimeout(timer);
    this.lost();
  }

  private async open(): Promise<void> {
    const url = new URL(this.url);
    url.searchParams.set('heartbeat', String(heartbeatSeconds));
    const recovering = await amqp.connect(url.toString(), {
      noDelay: true, // Nagle's algorithm would delay a batch of requests by 40 ms
      keepAlive: true,
      timeout: connectTimeoutMs,
      clientProperties: { connection_name: this.name },
      recovery: {
        initialDelay: 100,
        maxDelay: 3_000,
        waitForConnect: false,
        // Without an 'error' listener the process would end; the recovery adds its own only later.
        setup: async (model: ChannelModel) => {
          model.on('error', (error) => this.report(error));
        },
      },
    });
    if (this.closed) return recovering.close();
    this.recovering = recovering;
    const mine = () => this.recovering === recovering;
    recovering.on('error', (error) => this.report(error));
    recovering.on('connect-failed', (error) => this.report(error));
    recovering.on('connect', (model) => {
      if (mine()) this.connected(model);
    });
    recovering.on('disconnect', (error) => {
      if (mine()) {
        this.report(error);
        this.lost();
      }
    });
    recovering.on('blocked', (reason) => {
      if (mine()) this.block(reason);
    });
    recovering.on('unblocked', () => {
      if (mine()) this.unblock();
    });
  }

  private connected(model: ChannelModel): void {
    if (this.lastError) this.logger.log('connected again');
    this.lastError = '';
    this.blocked = false;
    joinWrites((model.connection as unknown as { stream: Writable }).stream);
    this.model = model;
    this.emit('up', model);
  }

  private lost(): void {
    if (!this.model) return;
    this.model = undefined;
    this.blocked = false;
    this.emit('down');
  }

  private block(reason: string): void {
    this.logger.warn(`blocked by the broker: ${reason}`);
    this.blocked = true;
    this.blockedReason = reason;
    this.emit('blocked');
  }

  private unblock(): void {
    this.logger.log('unblocked by the broker');
    this.blocked = false;
    this.emit('unblocked');
  }

  /** Every reconnect attempt fails with the same error: log it once. */
  private report(error: unknown): void {
    const text = errorText(error);
    if (text !== this.lastError && !this.closed) this.logger.warn(text);
    this.lastError = text;
  }
}
