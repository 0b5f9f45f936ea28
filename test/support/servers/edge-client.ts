import type { ClientHttp2Session, IncomingHttpHeaders, OutgoingHttpHeaders } from 'node:http2';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

import type { InstalledEdge } from '../../../tools/local-platform/src/edge/installed-edge.js';

export interface EdgeResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** One connection to the edge, with TLS and HTTP/2. */
export class EdgeClient {
  readonly session: ClientHttp2Session;

  constructor(edge: InstalledEdge, localAddress = '127.0.0.1') {
    this.session = edge.connect(localAddress);
  }

  async get(path: string, sent: OutgoingHttpHeaders = {}): Promise<EdgeResponse> {
    const stream = this.session.request({ ':path': path, ...sent });
    const closed = new AbortController();
    stream.once('close', () => closed.abort());
    const [headers] = (await once(stream, 'response', closed)) as [IncomingHttpHeaders];
    return { status: Number(headers[':status']), headers, body: await text(stream) };
  }

  close(): void {
    this.session.destroy();
  }
}
