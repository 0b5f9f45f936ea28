import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { machineCertificates } from '../../support/servers/machine-certificates.js';
import type { Project } from '../client/project.js';

/** One server of examples/own-shop. */
export class OwnShop {
  readonly url: string;
  private server: ChildProcess | undefined;

  /** @param project a copy of the example, which several servers can share */
  constructor(
    private readonly project: Project,
    private readonly port: number,
  ) {
    this.url = `http://127.0.0.1:${port}`;
  }

  /** Resolves once the shop listens. The default command needs a built project. */
  async start(settings: Record<string, string>, command = 'node dist/main.js'): Promise<void> {
    const env = {
      ...process.env,
      PATH: [path.dirname(process.execPath), process.env['PATH']].join(path.delimiter),
      NODE_EXTRA_CA_CERTS: machineCertificates,
      PORT: String(this.port),
      ...settings,
    };
    const server = (this.server = spawn(command, { cwd: this.project.folder, env, shell: true, detached: true }));
    let output = '';
    await new Promise<void>((resolve, reject) => {
      server.once('close', () => reject(new Error(`the shop stopped:\n${output}`)));
      for (const stream of [server.stdout, server.stderr])
        stream.on('data', (chunk: Buffer) => {
          output += chunk.toString();
          if (output.includes('The shop is open')) resolve();
        });
    });
  }

  async kill(): Promise<void> {
    const { server } = this;
    if (!server || server.exitCode !== null || server.signalCode !== null) return;
    process.kill(-server.pid!, 'SIGKILL');
    await once(server, 'close');
  }

  async logIn(name: string): Promise<Customer> {
    const response = await new Customer(this.url, '').send('POST', '/login', { name });
    return new Customer(this.url, response.headers.get('set-cookie')!.split(';')[0]!);
  }
}

export interface ShopOrder {
  number: string;
  state: string;
  reason: string | null;
  refundedAmount: number;
  refundedQuantity: number;
}

/** A customer who calls the shop as its page does. The cookie works on every server with the same database. */
export class Customer {
  constructor(
    private readonly url: string,
    readonly cookie: string,
  ) {}

  send(method: string, route: string, body?: object): Promise<Response> {
    const headers = { cookie: this.cookie, 'content-type': 'application/json', connection: 'close' };
    return fetch(this.url + route, { method, headers, ...(body && { body: JSON.stringify(body) }) });
  }

  place(number: string, sku: string, quantity = 1): Promise<ShopOrder> {
    return this.ask('PUT', `/orders/${number}`, { sku, quantity });
  }

  pay(number: string): Promise<ShopOrder> {
    return this.ask('POST', `/orders/${number}/payment`, {});
  }

  cancel(number: string): Promise<ShopOrder> {
    return this.ask('POST', `/orders/${number}/cancel`, {});
  }

  refund(number: string, id: string, quantity: number): Promise<ShopOrder> {
    return this.ask('PUT', `/orders/${number}/refunds/${id}`, { quantity });
  }

  async order(number: string): Promise<ShopOrder | undefined> {
    return (await this.ask<ShopOrder[]>('GET', '/orders')).find((order) => order.number === number);
  }

  private async ask<T>(method: string, route: string, body?: object): Promise<T> {
    const response = await this.send(method, route, body);
    if (!response.ok) throw new Error(`${method} ${route}: ${response.status} ${await response.text()}`);
    return (await response.json()) as T;
  }
}
