import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';

const token = 'clt.pretended';

/** Douyin's side of third-party codes, as its documentation describes it: signed calls, and the API that takes late codes. */
export class PretendDouyin {
  readonly clientKey = 'aw-pretended';
  readonly secret = 'the-secret-of-douyin';
  /** The results of issues that were sent to the API. */
  readonly results: unknown[] = [];
  private readonly server = createServer((request, response) => {
    void json(request).then((body) =>
      response.end(JSON.stringify({ data: this.answer(request.url, request.headers['access-token'], body) })),
    );
  });

  /** @returns the address of its API */
  async start(): Promise<string> {
    await new Promise<void>((resolve) => {
      this.server.listen(0, '127.0.0.1', resolve);
    });
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  signed(partner: string, call: string, content: object, { secret = this.secret, atMs = Date.now() } = {}) {
    const body = JSON.stringify(content);
    const text = `${secret}&client_key=${this.clientKey}&timestamp=${atMs}&http_body=${body}`;
    return {
      method: 'POST',
      url: `/v1/partners/${partner}/calls/${call}?timestamp=${atMs}&sign=old&client_key=${this.clientKey}`,
      headers: { 'content-type': 'application/json', 'x-life-sign': createHash('sha256').update(text).digest('hex') },
      body,
    };
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((resolve) => {
      this.server.close(resolve);
    });
  }

  private answer(path: string | undefined, given: unknown, body: any): object {
    if (path === '/oauth/client_token/' && body.client_key === this.clientKey && body.client_secret === this.secret)
      return { error_code: 0, access_token: token, expires_in: 7_200 };
    if (path !== '/goodlife/v1/fulfilment/create/callback/' || given !== token) return { error_code: 2_190_002 };
    this.results.push(body);
    return { error_code: 0 };
  }
}
