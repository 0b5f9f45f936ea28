import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { PreparedResponse, type Body } from '../http/prepared-response.js';
import { writtenByHandler, type AnyCall } from './operation.decorator.js';

/** JSON that is made once for many requests. */
export interface JsonText {
  readonly text: string;
  readonly etag?: string;
}

export interface Tagged extends JsonText {
  readonly etag: string;
}

/** The ETag is weak, because proxies may compress the text. */
export function tagged(value: unknown): Tagged {
  const text = JSON.stringify(value);
  return { text, etag: `W/"${createHash('sha256').update(text).digest('base64url').slice(0, 22)}"` };
}

/** Shorter texts fit into one packet. */
const compressedMin = 1_400;
const knownBodies = new WeakMap<JsonText, readonly Body[]>();

/** @param cached `cachedFor(…)` or `neverCached` */
export function preparedJson(json: JsonText, cached: Readonly<Record<string, string>>): PreparedResponse {
  // Responses to one buyer are not compressed, because that would take time for each.
  const isCompressed = json.text.length >= compressedMin && (cached['cache-control'] ?? '').startsWith('public');
  const headers = { ...cached, 'content-type': 'application/json; charset=utf-8' };
  return new PreparedResponse(headers, isCompressed ? compressedBodies(json) : [plainBody(json)]);
}

const plainBody = ({ text, etag }: JsonText): Body => ({ coding: 'identity', bytes: Buffer.from(text), etag });

function compressedBodies(json: JsonText): readonly Body[] {
  let bodies = knownBodies.get(json);
  if (!bodies) {
    const plain = plainBody(json);
    bodies = [{ ...plain, coding: 'gzip', bytes: gzipSync(plain.bytes) }, plain];
    knownBodies.set(json, bodies);
  }
  return bodies;
}

/** Sends the response, or 304 if the client has it already. */
export function sendPrepared({ reply }: Pick<AnyCall, 'reply'>, prepared: PreparedResponse): typeof writtenByHandler {
  prepared.send(reply);
  return writtenByHandler;
}

/** Sends the text, or 304 if the client has it already. */
export const sendTagged = (
  call: Pick<AnyCall, 'reply'>,
  json: Tagged,
  cached: Readonly<Record<string, string>>,
): typeof writtenByHandler => sendPrepared(call, preparedJson(json, cached));
