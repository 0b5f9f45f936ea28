import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { writtenByHandler, type AnyCall } from './operation.decorator.js';
import { codingsOf } from '../http/codings.js';

/** JSON with its ETag, made once for many requests. */
export interface Tagged {
  readonly text: string;
  readonly etag: string;
}

/** The ETag is weak, because proxies may compress the text. */
export function tagged(value: unknown): Tagged {
  const text = JSON.stringify(value);
  return { text, etag: `W/"${createHash('sha256').update(text).digest('base64url').slice(0, 22)}"` };
}

/** Shorter texts fit into one packet. */
const compressedMin = 1_400;
const compressed = new WeakMap<Tagged, Buffer>();

/** The text for clients that accept gzip. It is compressed once for all of them. */
function gzipOf(answer: Tagged): Buffer {
  const known = compressed.get(answer) ?? gzipSync(answer.text);
  compressed.set(answer, known);
  return known;
}

/** Sends the text, or 304 if the client has it already. */
export function sendTagged(
  { headers, reply }: Pick<AnyCall, 'headers' | 'reply'>,
  answer: Tagged,
  cached: Readonly<Record<string, string>>,
): typeof writtenByHandler {
  // Caches that keep the answer must not give one origin's headers to another.
  const { text, etag } = answer;
  const vary = cached['vary'] ?? 'origin';
  // Answers to one buyer are not compressed, because that would take time for each.
  const isCompressible = text.length >= compressedMin && (cached['cache-control'] ?? '').startsWith('public');
  reply.headers({ ...cached, vary: isCompressible ? `accept-encoding, ${vary}` : vary, etag });
  if (matches(headers['if-none-match'], etag)) {
    reply.code(304).send();
    return writtenByHandler;
  }
  reply.code(200).header('content-type', 'application/json; charset=utf-8');
  if (isCompressible && codingsOf(reply.request.headers['accept-encoding']).has('gzip'))
    reply.header('content-encoding', 'gzip').send(gzipOf(answer));
  else reply.send(text);
  return writtenByHandler;
}

/** Weak comparison of `If-None-Match` with one tag. */
const matches = (header: string | undefined, etag: string): boolean =>
  header !== undefined &&
  header.split(',').some((tag) => tag.trim() === '*' || tag.trim().replace(/^W\//, '') === etag.slice(2));
