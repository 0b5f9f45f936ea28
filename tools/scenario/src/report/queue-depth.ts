import { connect, type ChannelModel } from 'amqplib';

const pollEveryMs = 1_000;
/** The queue between a 202 and its order, in the default namespace. */
const queue = 'floodgate.order.place-order';

/** Reads the length of the queue `place-order` for the progress lines. If the broker does not answer, they omit the number. */
export class QueueDepth {
  /** Null if unknown. */
  current: number | null = null;
  private connection: ChannelModel | null = null;
  private requesting = false;
  private readonly timer: NodeJS.Timeout;

  constructor(private readonly url: string) {
    this.timer = setInterval(() => void this.request(), pollEveryMs);
  }

  async stop(): Promise<void> {
    clearInterval(this.timer);
    await this.drop();
  }

  private async request(): Promise<void> {
    if (this.requesting) return;
    this.requesting = true;
    try {
      this.connection ??= await this.open();
      const channel = await this.connection.createChannel();
      channel.on('error', () => undefined); // A missing queue closes the channel, and also rejects below.
      this.current = (await channel.checkQueue(queue)).messageCount;
      await channel.close();
    } catch {
      await this.drop(); // The broker may be restarting; try again in a second.
    } finally {
      this.requesting = false;
    }
  }

  private async open(): Promise<ChannelModel> {
    const connection = await connect(this.url, { timeout: 2_000 });
    for (const event of ['error', 'close']) connection.on(event, () => (this.connection = null));
    return connection;
  }

  private async drop(): Promise<void> {
    const { connection } = this;
    this.connection = null;
    this.current = null;
    await connection?.close().catch(() => undefined); // It may be closed already.
  }
}
