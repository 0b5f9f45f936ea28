import { ReadableStream } from 'node:stream/web';

import { createClient, type Client, type Tabs } from '@floodgate/client';

import type { HttpResult, Call, HttpClient } from './http-client.js';
import { streamsMax, type Stage } from '../stage.js';

/** How long payments and cancellations are tried again; longer than a crash and a restart take. */
const patienceMs = 60_000;

/** Number of open event streams of all buyers. */
let streams = 0;

const tabs = (connected: boolean): Tabs => ({
  connected,
  alone: async (name, work) => {
    if (name !== 'stream') return work(); // A virtual buyer has only one tab.
    if (streams >= streamsMax) return null; // The client polls instead.
    streams++;
    return work().finally(() => streams--);
  },
  channel: () => ({ send: () => undefined, close: () => undefined }),
});
const withStream = tabs(true);
const withoutStream = tabs(false);

/**
 * The client that shops use, over the connections of the run.
 * @param byEvents true: follows reservations by an event stream; false: polls
 */
export function buyerClient(stage: Stage, buyer: string, byEvents: boolean): Client {
  const send = (call: Call): Promise<HttpResult> => (call.method === 'GET' ? stage.calm : stage.till).call(call);
  const { token = '', from } = stage.as(buyer);
  return createClient({
    url: stage.run.gatewayUrl,
    token: () => token,
    tabs: byEvents ? withStream : withoutStream,
    patienceMs,
    fetch: async (url, init) => {
      // A refusal that is not temporary ends the client's retries.
      if (stage.pauses.stopped) return new Response(null, { status: 499 });
      const path = url.slice(stage.run.gatewayUrl.length);
      const headers = init.headers as Record<string, string>;
      if (headers['accept'] === 'text/event-stream')
        return stream(stage.streams, path, from === undefined ? headers : { ...headers, 'x-forwarded-for': from });
      const method = init.method as Call['method'];
      const body: unknown = typeof init.body === 'string' ? JSON.parse(init.body) : undefined;
      return responseOf(await send({ method, path, token, from, key: headers['idempotency-key'], body }));
    },
  });
}

async function stream(http: HttpClient, path: string, headers: Record<string, string>): Promise<Response> {
  const { statusCode, headers: received, body } = await http.open(path, headers);
  // Without a listener, a connection that breaks after the last read would end the process.
  body.on('error', () => undefined);
  // Not `Readable.toWeb`: it throws outside of any caller if data arrives just after the reader has stopped.
  return new Response(ReadableStream.from(body) as ConstructorParameters<typeof Response>[0], {
    status: statusCode,
    headers: { 'content-type': String(received['content-type']) },
  });
}

/** Only the members that the client reads: a real `Response` would cost as much as the request. */
function responseOf(response: HttpResult): Response {
  if (response.kind === 'lost') throw new Error(response.why);
  const { status, body } = response;
  const headers = { get: () => null };
  return { ok: status < 300, status, headers, text: async () => JSON.stringify(body) } as unknown as Response;
}
