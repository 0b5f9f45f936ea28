import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

const program = `
  const net = require('node:net');
  const { parentPort, workerData: target } = require('node:worker_threads');
  const clients = new Set();
  let isRefusing = false;
  const listener = net.createServer({ noDelay: true }, (client) => {
    if (isRefusing) return client.resetAndDestroy();
    const server = net.connect({ ...target, noDelay: true });
    const end = () => {
      clients.delete(client);
      client.destroy();
      server.destroy();
    };
    clients.add(client);
    for (const socket of [client, server]) socket.on('error', end).on('close', end);
    client.pipe(server).pipe(client);
  });
  listener.listen(0, '127.0.0.1', () => parentPort.postMessage(listener.address().port));
  parentPort.on('message', (refuses) => {
    isRefusing = refuses;
    if (refuses) for (const client of clients) client.resetAndDestroy();
  });`;

/** A TCP proxy on a thread of its own. `TcpProxy` shares the test's event loop, so a crowd of buyers would delay every query. */
export class ThreadedProxy {
  private worker: Worker | undefined;

  constructor(private readonly target: URL) {}

  /** @returns the URL of the target, through the proxy */
  async start(): Promise<string> {
    const workerData = { host: this.target.hostname, port: Number(this.target.port) };
    this.worker = new Worker(program, { eval: true, workerData, execArgv: [] });
    const [port] = await once(this.worker, 'message');
    return Object.assign(new URL(this.target), { hostname: '127.0.0.1', port: String(port) }).href;
  }

  /** Resets every connection, and refuses new ones until {@link accept}. */
  refuse(): void {
    this.worker!.postMessage(true);
  }

  accept(): void {
    this.worker!.postMessage(false);
  }

  async stop(): Promise<void> {
    await this.worker?.terminate();
  }
}
