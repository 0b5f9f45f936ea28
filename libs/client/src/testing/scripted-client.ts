import { createClient, type Client, type ClientOptions } from '../client.js';

export interface Sent {
  method: string;
  path: string;
  key: string | null;
  account: string | null;
  body: any;
}

/** A bearer token with this account, without a signature. */
export const tokenOf = (account: string): string => `head.${btoa(JSON.stringify({ sub: account }))}.signature`;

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
