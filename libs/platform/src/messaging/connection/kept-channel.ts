import { Logger } from '@nestjs/common';
import type { Channel, ChannelModel } from 'amqplib';
import { backOffDelay } from '../../back-off.js';
import { errorText } from '../../errors.js';
import { aside } from '../../telemetry/work.js';
import type { AmqpConnection } from './amqp-connection.js';

const reopenMs = { min: 50, max: 3_000 };
// After five failed attempts in a row to open a channel, the connection counts as dead.
const suspectAfter = 5;

export interface KeptChannelOptions<C extends Channel> {
  name: string;
  /** Runs on every new channel before it counts as open. `current` returns false once another channel has replaced this one. */
  setup?: (channel: C, current: () => boolean) => Promise<void>;
  /** Called once for each channel that was open and has closed: the fate of the messages in flight on it is unknown. */
  lost?: () => void;
}

/**
 * A channel that is opened again when it or its connection breaks. Both events start a new attempt to open one. Each attempt has a
 * generation number, and only the newest attempt continues, so nothing is subscribed twice.
 */
export class KeptChannel<C extends Channel = Channel> {
  /** The current channel; undefined while there is none. */
  channel: C | undefined;
  private readonly logger: Logger;
  private generation = 0;
  private opening: C | undefined;
  private failures = 0;
  private timer: NodeJS.Timeout | undefined;
  private closed = false;
  private lastError = '';

  constructor(
    private readonly connection: AmqpConnection,
    private readonly kind: 'plain' | 'confirm',
    private readonly options: KeptChannelOptions<C>,
  ) {
    this.logger = new Logger(`channel ${options.name}`);
    connection.on('up', this.open);
    connection.on('down', this.drop);
    if (connection.model) this.open();
  }

  /** Closes the channel and opens another one. */
  reopen(afterMs = 0): void {
    const old = this.channel ?? this.opening;
    this.drop();
    closeQuietly(old);
    if (this.closed) return;
    if (afterMs > 0) this.timer = setTimeout(this.open, afterMs);
    else this.open();
  }

  /** Closes for good, after everything written to it has been sent. */
  async close(): Promise<void> {
    this.closed = true;
    this.connection.off('up', this.open);
    this.connection.off('down', this.drop);
    const old = this.channel ?? this.opening;
    this.drop();
    // If closing fails, it is closed already.
    await old?.close().catch(() => undefined);
  }

  private readonly open = (): void => {
    void aside(() => this.tryToOpen());
  };

  private readonly drop = (): void => {
    this.generation++;
    clearTimeout(this.timer);
    this.opening = undefined;
    if (!this.channel) return;
    this.channel = undefined;
    this.options.lost?.();
  };

  private async tryToOpen(): Promise<void> {
    const model = this.connection.model;
    if (!model || this.closed) return;
    this.drop();
    const generation = this.generation;
    const current = () => generation === this.generation;
    let channel: C | undefined;
    try {
      channel = await this.create(model, current);
      if (current()) await this.options.setup?.(channel, current);
      if (!current()) return closeQuietly(channel);
      this.opening = undefined;
      this.channel = channel;
      if (this.lastError) this.logger.log('open again');
      this.lastError = '';
      this.failures = 0;
    } catch (error) {
      this.report(error);
      if (!current()) return;
      closeQuietly(channel);
      if (++this.failures % suspectAfter === 0) this.connection.restart(model);
      this.openLater();
    }
  }

  private async create(model: ChannelModel, current: () => boolean): Promise<C> {
    const channel = await (this.kind === 'confirm' ? model.createConfirmChannel() : model.createChannel());
    // An 'error' without a listener would close the connection and all its channels.
    channel.on('error', (error) => this.report(error));
    channel.once('close', () => {
      if (!current()) return;
      this.drop();
      this.openLater();
    });
    if (current()) this.opening = channel as C;
    return channel as C;
  }

  private openLater(): void {
    this.drop();
    if (this.closed) return;
    this.timer = setTimeout(this.open, backOffDelay(this.failures + 1, reopenMs.min, reopenMs.max));
  }

  private report(error: unknown): void {
    const text = errorText(error);
    if (text !== this.lastError && !this.closed) this.logger.warn(text);
    this.lastError = text;
  }
}

/** If closing fails, it is closed already. */
function closeQuietly(channel: Channel | undefined): void {
  void channel?.close().catch(() => undefined);
}
