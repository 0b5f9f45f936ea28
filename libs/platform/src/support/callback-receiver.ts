import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { LocalServer } from './local-server.js';

export interface Callback {
  headers: IncomingHttpHeaders;
  body: Buffer;
}

/** A local HTTP server that receives callbacks. `answer` returns the HTTP status for a callback, or `'nothing'` to drop the connection. */
export class CallbackReceiver extends LocalServer {
  readonly received: Callback[] = [];
  /** The body of each response. */
  text = '{}';
  responseHeaders: Record<string, string> = {};

  constructor(public answer: (callback: Callback) => Promise<number | 'nothing'> = async () => 200) {
    super();
  }

  /** @returns its URL */
  async start(): Promise<string> {
    await this.listen();
    return `${this.origin}/callbacks`;
  }

  /** The bodies received so far, parsed as JSON. */
  bodies<T>(): T[] {
    return this.received.map(({ body }) => JSON.parse(body.toString()) as T);
  }

  protected async serve({ headers, socket }: IncomingMessage, body: Buffer, response: ServerResponse): Promise<void> {
    const callback = { headers, body };
    this.received.push(callback);
    const status = await this.answer(callback);
    if (status === 'nothing') socket.destroy();
    else response.writeHead(status, this.responseHeaders).end(this.text);
  }
}
