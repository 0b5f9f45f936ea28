import { randomUUID } from 'node:crypto';
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { requestIdPattern } from '@floodgate/platform';

/** Longer headers are read each time and not remembered, so that a flood of them cannot fill the memory. */
export const rememberedCharactersMax = 1_024;

/** Enough for our longest URL, which lists the items of a big sale. */
export const urlCharactersMax = 8_192;
export const headersMax = 100;

/**
 * Finds errors that Node accepts: Node only limits the bytes of URL and headers together, and ignores a second `Host`.
 * @returns null if the request is fine
 */
export function unreadableStatus({ url = '', rawHeaders, httpVersion }: IncomingMessage): 400 | 414 | 431 | null {
  if (url.length > urlCharactersMax) return 414;
  if (rawHeaders.length > 2 * headersMax) return 431;
  const hosts = countOf(rawHeaders, 'host');
  return hosts > 1 || (hosts === 0 && httpVersion !== '1.0') ? 400 : null;
}

function countOf(rawHeaders: readonly string[], name: string): number {
  let count = 0;
  for (let at = 0; at < rawHeaders.length; at += 2) if (isNamed(rawHeaders[at]!, name)) count++;
  return count;
}

/**
 * The first header of this name. For one or two headers, this is much cheaper than `request.headers`, which parses all
 * of them.
 */
export function rawHeader(rawHeaders: readonly string[], name: string): string | undefined {
  for (let at = 0; at < rawHeaders.length; at += 2) if (isNamed(rawHeaders[at]!, name)) return rawHeaders[at + 1];
  return undefined;
}

const isNamed = (given: string, name: string): boolean =>
  given.length === name.length && (given === name || given.toLowerCase() === name);

/** Compressed bodies are not accepted: a few bytes could expand to any size. */
export function isPlainUtf8(headers: IncomingHttpHeaders): boolean {
  return (
    !/charset=(?!"?utf-?8"?\s*(?:;|$))/i.test(headers['content-type'] ?? '') &&
    (headers['content-encoding'] ?? 'identity') === 'identity'
  );
}

/** The client's own request id if it is valid, so that the logs of both sides can be joined. */
export function requestId({ rawHeaders }: IncomingMessage): string {
  const own = rawHeader(rawHeaders, 'x-request-id');
  return own !== undefined && requestIdPattern.test(own) ? own : randomUUID();
}
