import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface TrustedPublishing {
  /** The registry's address for npm. */
  readonly url: string;
  /** What GitHub gives a job that has the permission `id-token: write`. */
  readonly jobVariables: Record<string, string>;
  stop(): void;
}

/** Fakes GitHub's OIDC provider and npm's token exchange, and forwards all other requests to the local registry. */
export async function startTrustedPublishing(registryUrl: string, publishToken: string): Promise<TrustedPublishing> {
  const [jobToken, idToken] = [randomUUID(), randomUUID()];
  const server = createServer((incoming, response) => {
    const { url: path = '', method, headers } = incoming;
    const exchange = (expected: string, body: object): void => {
      if (headers.authorization === `Bearer ${expected}`) response.end(JSON.stringify(body));
      else response.writeHead(401).end('{}');
    };
    if (path.startsWith('/id-token')) return exchange(jobToken, { value: idToken });
    if (path.startsWith('/-/npm/v1/oidc/token/exchange/package/')) return exchange(idToken, { token: publishToken });
    const forwarded = request(registryUrl, { path, method, headers, agent: false }, (reply) =>
      reply.pipe(response.writeHead(reply.statusCode!, reply.headers)),
    );
    incoming.pipe(forwarded).on('error', (error) => response.destroy(error));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return {
    url,
    jobVariables: { ACTIONS_ID_TOKEN_REQUEST_URL: `${url}id-token`, ACTIONS_ID_TOKEN_REQUEST_TOKEN: jobToken },
    stop: () => server.close().closeAllConnections(),
  };
}
