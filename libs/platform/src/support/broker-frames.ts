/** Method frames on channel 0, as the broker sends them: class 10 (connection), method 60 blocked with a reason, 61 unblocked. */
export const blockedFrame = Buffer.from([1, 0, 0, 0, 0, 0, 8, 0, 10, 0, 60, 3, 0x6c, 0x6f, 0x77, 0xce]);
export const unblockedFrame = Buffer.from([1, 0, 0, 0, 0, 0, 4, 0, 10, 0, 61, 0xce]);

const METHOD = 1;
const HEADER_BYTES = 7;
const END_BYTES = 1;
const channelOpenOk = 0x0014_000b;
const basicAck = 0x003c_0050;

/**
 * Drops the broker's confirms on some channels, and nothing else. A publisher sees the same if the broker accepts messages but never
 * enqueues them.
 */
export class LostConfirms {
  private readonly open = new Set<string>();
  private readonly deaf = new Set<string>();
  private connections = 0;

  /** Starts to drop the confirms on all channels that are open now. Channels that are opened later get their confirms. */
  begin(): void {
    for (const channel of this.open) this.deaf.add(channel);
  }

  /** Creates the filter for a new connection. Assign this function to {@link TcpProxy.filter}. */
  readonly filter = (): ((data: Buffer) => Buffer) => {
    const connection = this.connections++;
    let rest = Buffer.alloc(0);
    return (data) => {
      rest = Buffer.concat([rest, data]);
      const kept: Buffer[] = [];
      while (rest.length >= HEADER_BYTES) {
        const size = HEADER_BYTES + rest.readUInt32BE(3) + END_BYTES;
        if (rest.length < size) break;
        const frame = rest.subarray(0, size);
        rest = rest.subarray(size);
        if (this.passes(`${connection}:${frame.readUInt16BE(1)}`, frame)) kept.push(frame);
      }
      return Buffer.concat(kept);
    };
  };

  private passes(channel: string, frame: Buffer): boolean {
    const method = frame[0] === METHOD ? frame.readUInt32BE(HEADER_BYTES) : null;
    if (method === channelOpenOk) {
      this.open.add(channel);
      this.deaf.delete(channel);
    }
    return method !== basicAck || !this.deaf.has(channel);
  }
}
