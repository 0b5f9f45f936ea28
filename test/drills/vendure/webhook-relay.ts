import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Webhook } from 'standardwebhooks';

/** Passes Floodgate's webhooks on to a shop, and keeps them so that a test can repeat them. */
export class WebhookRelay {
  readonly events: { id: string; body: string; status: number }[] = [];
  private target = '';
  private readonly server = createServer((request, response) => {
    void text(request).then(async (body) => {
      const signed = Object.entries(request.headers).filter(([name]) => name.startsWith('webhook-'));
      const status = await this.send(body, Object.fromEntries(signed));
      this.events.push({ id: String(request.headers['webhook-id']), body, status });
      response.writeHead(status).end();
    });
  });

  async listen(target: string): Promise<string> {
    this.target = target;
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  /** Sends every event twice at once, newest first, with a fresh signature as on a retry. Returns the statuses. */
  async replay(secret: string): Promise<number[]> {
    const statuses: number[] = [];
    for (const { id, body } of this.events.toReversed()) {
      const now = new Date();
      const headers = {
        'webhook-id': id,
        'webhook-timestamp': String(Math.floor(now.getTime() / 1000)),
        'webhook-signature': new Webhook(secret).sign(id, now, body),
      };
      statuses.push(...(await Promise.all([this.send(body, headers), this.send(body, headers)])));
    }
    return [...new Set(statuses)];
  }

  close(): void {
    this.server.close().closeAllConnections();
  }

  private send(body: string, signature: object): Promise<number> {
    const headers = { ...signature, 'content-type': 'application/json', connection: 'close' };
    return fetch(this.target, { method: 'POST', headers, body }).then(
      ({ status }) => status,
      () => 502,
    );
  }
}
