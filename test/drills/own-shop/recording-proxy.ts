import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';

/** Passes requests on to a server on this machine, and records them. */
export class RecordingProxy {
  /** The method and path of each request. */
  readonly calls: string[] = [];
  /** If set, the target still gets each request, but the caller gets no answer. */
  losesAnswers = false;
  target = '';
  private readonly server = createServer((incoming, outgoing) => {
    const { method, url, headers } = incoming;
    this.calls.push(`${method} ${url}`);
    const forwarded = request(this.target + url, { method, headers, agent: false }, (answer) => {
      if (!this.losesAnswers) return void answer.pipe(outgoing.writeHead(answer.statusCode!, answer.headers));
      answer.resume();
      outgoing.destroy();
    });
    incoming.pipe(forwarded.on('error', () => outgoing.destroy()));
  });

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  async listen(): Promise<void> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
  }

  close(): void {
    this.server.close().closeAllConnections();
  }
}
