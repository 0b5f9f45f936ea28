import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Callback {
  headers: IncomingHttpHeaders;
  body: Buffer;
}

/** A local HTTP server that receives callbacks. `answer` returns the HTTP status for a callback, or `'nothing'` to drop the connection. */
export class CallbackReceiver {
  readonly received: Callback[] = [];
  /** The body of each answer. */
  text = '{}';
  private readonly server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const callback = { headers: request.headers, body: Buffer.concat(chunks) };
      this.received.push(callback);
      void this.answer(callback).then((status) =>
        status === 'nothing' ? request.socket.destroy() : response.writeHead(status).end(this.text),
      );
    });
  });

  constructor(public answer: (callback: Callback) => Promise<number | 'nothing'> = async () => 200) {}

  /** @returns its URL */
  async start(): Promise<string> {
    await new Promise<void>((resolve) => {
      this.server.listen(0, '127.0.0.1', resolve);
    });
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/callbacks`;
  }

  /** The bodies received so far, parsed as JSON. */
  bodies<T>(): T[] {
    return this.received.map(({ body }) => JSON.parse(body.toString()) as T);
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((resolve) => {
      this.server.close(resolve);
    });
  }
}
