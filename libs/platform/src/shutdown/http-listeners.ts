import { once } from 'node:events';
import type { Server as HttpServer } from 'node:http';
import { createServer, Server, type AddressInfo, type ListenOptions } from 'node:net';

/**
 * Node accepts one connection of each listener in a turn of the event loop. In an opening, thousands of buyers connect
 * in the same second, and with one listener the last of them waited 12 s.
 */
const listeners = 32;
/** Only Linux distributes connections among several listeners on one port. */
const canShare = process.platform === 'linux';

/** The listeners of an HTTP server's port. */
export class HttpListeners {
  private others: Server[] = [];

  constructor(private readonly http: HttpServer) {}

  /**
   * @param listen makes the server itself listen
   * @throws if another process has the port
   */
  async open(options: ListenOptions, listen: (options: ListenOptions) => Promise<unknown>): Promise<void> {
    if (!canShare) {
      await listen(options);
      return;
    }
    await requireFree(options);
    await listen({ ...options, reusePort: true });
    const { address: host, port } = this.http.address() as AddressInfo;
    this.others = Array.from({ length: listeners - 1 }, () =>
      createServer({ allowHalfOpen: true, noDelay: true }, (socket) => this.http.emit('connection', socket)),
    );
    await Promise.all(this.others.map((server) => listening(server, { ...options, host, port, reusePort: true })));
  }

  /** Closes the port. Resolves when all connections have ended. Node's own `close` of an HTTP server would end idle ones at once. */
  async close(): Promise<void> {
    await Promise.all(
      [this.http, ...this.others].map(
        (server) =>
          new Promise<void>((resolve) => {
            Server.prototype.close.call(server, () => resolve());
          }),
      ),
    );
  }
}

/**
 * Throws if another process has the port. Without this check both processes could share the port, and each would get a part of the
 * requests.
 */
async function requireFree(options: ListenOptions): Promise<void> {
  if (options.port === 0) return;
  const probe = createServer();
  await listening(probe, options);
  probe.close();
  await once(probe, 'close');
}

async function listening(server: Server, options: ListenOptions): Promise<void> {
  server.listen(options);
  await once(server, 'listening'); // Rejects with the server's error.
}
