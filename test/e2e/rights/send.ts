import { randomUUID } from 'node:crypto';
import type { Operation } from '../../../apps/gateway/src/openapi/openapi-document.js';
import type { Request } from './rows.js';

export interface Sent {
  status: number;
  /** Of an event stream, only the first part. */
  text: string;
}

/** Calls an operation. A parameter of the path that the request lacks gets an id that names nothing. */
export async function send(gatewayUrl: string, operation: Operation, token: string, request: Request): Promise<Sent> {
  const { path = {}, query, body } = request;
  const url = new URL(
    operation.path.replaceAll(/\{(\w+)\}/g, (_, name) => path[name] ?? 'nothing'),
    gatewayUrl,
  );
  url.search = new URLSearchParams(query).toString();
  const isText = typeof body === 'string';
  const headers = {
    authorization: `Bearer ${token}`,
    'idempotency-key': randomUUID(),
    ...(body === undefined ? {} : { 'content-type': isText ? 'text/csv' : 'application/json' }),
  };
  const response = await fetch(url, { method: operation.method, headers, body: isText ? body : JSON.stringify(body) });
  if (!response.headers.get('content-type')?.includes('event-stream'))
    return { status: response.status, text: await response.text() };
  const reader = response.body!.getReader();
  const { value } = await reader.read();
  await reader.cancel();
  return { status: response.status, text: new TextDecoder().decode(value) };
}
