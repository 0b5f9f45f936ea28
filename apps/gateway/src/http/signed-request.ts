import type { IncomingCall } from './incoming.js';
import type { JsonBody } from './json-body.js';

/** Headers that signers never need and that must not reach the logs of other services. */
const removedHeaders = new Set(['authorization', 'cookie', 'proxy-authorization']);

export type SignedRequest = Pick<IncomingCall, 'headers' | 'body'>;

/** The headers of a request and its unchanged body in Base64, for the service that checks its signature. */
export function signedParts(request: SignedRequest): { headers: Record<string, string>; body: string } {
  const raw = (request.body as JsonBody | undefined)?.raw ?? Buffer.alloc(0);
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(request.headers)) {
    if (typeof value === 'string' && !removedHeaders.has(name)) headers[name] = value;
  }
  return { headers, body: raw.toString('base64') };
}
