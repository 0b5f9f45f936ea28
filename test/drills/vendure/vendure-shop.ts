import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { eventually } from '../../support/eventually.js';
import type { TestRun } from '../../support/platform.js';
import { machineCertificates } from '../../support/servers/machine-certificates.js';
import { Project } from '../client/project.js';

/** A copy of examples/vendure. */
export class VendureShop {
  readonly project = Project.besideExamples();
  readonly port: number;
  readonly url: string;
  private server: ChildProcess | undefined;

  constructor(port: number) {
    this.port = port;
    this.url = `http://127.0.0.1:${port}`;
  }

  get setup(): { saleId: string; webhookSecret: string } {
    return JSON.parse(this.project.read('.data/setup.json'));
  }

  async start(run: TestRun): Promise<void> {
    this.project.write('run.json', JSON.stringify(run));
    const env = {
      ...process.env,
      PATH: [path.dirname(process.execPath), process.env['PATH']].join(path.delimiter),
      NODE_EXTRA_CA_CERTS: machineCertificates,
      FLOODGATE_DATA: this.project.folder,
      PORT: String(this.port),
    };
    // A restart has nothing to install or compile.
    const [program, argument] = this.server ? [process.execPath, 'dist/shop/main.js'] : ['npm', 'start'];
    const server = (this.server = spawn(program, [argument], { cwd: this.project.folder, env, detached: true }));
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

  async logIn(api: 'shop' | 'admin', username: string, password: string): Promise<Session> {
    const session = new Session(this.url, api);
    await session.ask(`mutation { login(username: "${username}", password: "${password}") { __typename } }`);
    return session;
  }
}

/** A customer or administrator who calls Vendure's API. */
export class Session {
  private readonly headers: Record<string, string> = { 'content-type': 'application/json', connection: 'close' };
  private readonly url: string;
  private readonly api: string;

  constructor(url: string, api: string) {
    this.url = url;
    this.api = api;
  }

  post(route: string, body: object = {}): Promise<Response> {
    return fetch(this.url + route, { method: 'POST', headers: this.headers, body: JSON.stringify(body) });
  }

  async ask(query: string): Promise<any> {
    const response = await this.post(`/${this.api}-api`, { query });
    const token = response.headers.get('vendure-auth-token');
    if (token) this.headers['authorization'] = `Bearer ${token}`;
    const { data, errors } = (await response.json()) as { data: object; errors?: unknown };
    if (errors) throw new Error(JSON.stringify(errors));
    return Object.values(data)[0];
  }

  async floodgateToken(): Promise<string> {
    return ((await (await this.post('/floodgate/token')).json()) as { token: string }).token;
  }

  async openCheckout(orderId: string): Promise<number> {
    return (await this.post(`/floodgate/checkout/${orderId}`)).status;
  }

  /** @returns the order's new state, or why it was refused */
  async beginPayment(): Promise<string> {
    await this.ask('mutation { setOrderShippingMethod(shippingMethodId: [1]) { __typename } }');
    const { state, transitionError } = await this.ask(`mutation { transitionOrderToState(state: "ArrangingPayment") {
      ... on Order { state } ... on OrderStateTransitionError { transitionError } } }`);
    return state ?? transitionError;
  }

  /** Opens the card form for the active order. @returns submits it, which charges the card whatever has become of the order */
  async openCardForm(): Promise<() => Promise<void>> {
    const { id } = (await (await this.post('/test-card/intents')).json()) as { id: string };
    return async () => {
      const response = await this.post(`/test-card/intents/${id}/confirm`);
      if (!response.ok) throw new Error(await response.text());
    };
  }

  /** Waits until every job of the plugin has succeeded. */
  untilSynced(): Promise<void> {
    return eventually(async () => {
      const filter = '{ queueName: { eq: "floodgate" }, state: { notEq: "COMPLETED" } }';
      const { items } = await this.ask(`{ jobs(options: { filter: ${filter} }) { items { state error } } }`);
      if (items.length > 0) throw new Error(JSON.stringify(items));
    });
  }
}
