import type { Body, PreparedResponse } from '../http/prepared-response.js';
import type { HeaderSet } from '../http/server-headers.js';

/** The headers of a prepared response, as the flat lists that Node writes fastest, and its content. */
export interface Head {
  /** For the status 200. */
  readonly whole: readonly string[];
  /** For the status 304. */
  readonly unchanged: readonly string[];
  readonly content: string | Buffer;
}

/** Node writes a short text in one piece with the headers, which is cheaper than two buffers. */
const textBytesMax = 2_048;

/** Joins the headers of a prepared response with the gateway's own, once for each coding and allowed origin. */
export class PreparedHeads {
  private readonly known = new WeakMap<PreparedResponse, { body: Body; usual: HeaderSet; head: Head }[]>();

  of(prepared: PreparedResponse, body: Body, usual: HeaderSet): Head {
    const heads = this.known.get(prepared) ?? [];
    const found = heads.find((one) => one.body === body && one.usual === usual);
    if (found) return found.head;
    const head = headOf(prepared, body, usual);
    this.known.set(prepared, [...heads, { body, usual, head }]);
    return head;
  }
}

function headOf(prepared: PreparedResponse, body: Body, usual: HeaderSet): Head {
  const listOf = (isUnchanged: boolean): string[] =>
    Object.entries({ ...usual.byName, ...prepared.headersOf(body, isUnchanged) }).flatMap(([name, value]) =>
      value === null ? [] : [name, value],
    );
  const isJson = body.coding === 'identity' && prepared.headers['content-type']?.startsWith('application/json');
  return {
    whole: [...listOf(false), 'content-length', String(body.bytes.length)],
    unchanged: listOf(true),
    content: isJson && body.bytes.length <= textBytesMax ? body.bytes.toString() : body.bytes,
  };
}
