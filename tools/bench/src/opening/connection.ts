import type { ClientHttp2Session } from 'node:http2';

import type { InstalledEdge } from '@floodgate/local-platform/edge/installed-edge.js';

/** A connection to the edge with TLS and HTTP/2, from an address of its own. */
export class Connection {
  private current: ClientHttp2Session | null = null;
  private readonly localAddress: string;

  /** @param nth a number from 0 */
  constructor(
    private readonly edge: InstalledEdge,
    nth: number,
  ) {
    this.localAddress = `127.${1 + (nth >> 16)}.${(nth >> 8) & 255}.${nth & 255}`;
  }

  /** Connects again if the edge has closed the connection. */
  get session(): ClientHttp2Session {
    if (!this.current || this.current.closed || this.current.destroyed)
      this.current = this.edge.connect(this.localAddress);
    return this.current;
  }

  close(): void {
    this.current?.destroy();
  }
}
