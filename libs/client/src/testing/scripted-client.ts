import { createClient, type Client, type ClientOptions } from '../client.js';
import type { ScriptedRequest } from '../test-kit/routes.js';
import { tokenOf } from '../test-kit/scripted-gateway.js';

export interface Sent extends ScriptedRequest {
  body: any;
}

export { tokenOf };

export const problem = (status: number, code: string, members: object = {}): Response =>
  Response.json({ type: `urn:floodgate:problem:${code}`, title: code, detail: code, code, ...members }, { status });

/**
 * A client whose requests a function answers: with a response, with the JSON of a success, or by throwing as if the
 * network failed.
 */
export function scriptedClient(
  respond: (sent: Sent) => unknown,
  options: ClientOptions = {},
): { client: Client; sent: Sent[] } {
  const sent: Sent[] = [];
  const client = createClient({
    url: 'https://sale.example',
    token: () => tokenOf('buyer'),
    ...options,
    fetch: async (url, { method = 'GET', headers, body }) => {
      const given = new Headers(headers);
      const bearer = given.get('authorization');
      const request = {
        method,
        path: url.replace('https://sale.example', ''),
        key: given.get('idempotency-key'),
        account: bearer && JSON.parse(atob(bearer.split('.')[1]!)).sub,
        body: typeof body === 'string' ? JSON.parse(body) : null,
      };
      sent.push(request);
      const responded = await respond(request);
      return responded instanceof Response ? responded : Response.json(responded);
    },
  });
  return { client, sent };
}
