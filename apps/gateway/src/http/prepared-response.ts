import type { IncomingHttpHeaders } from 'node:http';
import type { FastifyReply } from 'fastify';
import { codingsOf } from './codings.js';

/** The content in one coding. */
export interface Body {
  /** Such as `br`, or `identity`. */
  readonly coding: string;
  readonly bytes: Buffer;
  /** Without it, a client cannot ask whether its copy is still valid. */
  readonly etag?: string;
}

/**
 * A successful response that is the same for all clients. It is serialized and compressed once, and then sent any number
 * of times.
 */
export class PreparedResponse {
  /** Most clients send the same `Accept-Encoding`, so the last choice is kept. */
  private chosen: { accepted: string | undefined; body: Body } | null = null;

  /**
   * @param headers they replace the gateway's usual ones. Null removes such a header
   * @param bodies the smallest first, and `identity` last
   */
  constructor(
    readonly headers: Readonly<Record<string, string | null>>,
    readonly bodies: readonly Body[],
  ) {}

  /** The same bodies with some other headers. */
  withHeaders(changes: PreparedResponse['headers']): PreparedResponse {
    return new PreparedResponse({ ...this.headers, ...changes }, this.bodies);
  }

  /** The smallest body that the client accepts. */
  bodyFor({ 'accept-encoding': accepted }: IncomingHttpHeaders): Body {
    if (this.bodies.length === 1) return this.bodies[0]!;
    if (!this.chosen || this.chosen.accepted !== accepted) {
      const codings = codingsOf(accepted);
      const body = this.bodies.find(({ coding }) => coding === 'identity' || codings.has(coding))!;
      this.chosen = { accepted, body };
    }
    return this.chosen.body;
  }

  /** The headers of a response with this body, without its length. @param isUnchanged for the status 304, which has no body */
  headersOf({ coding, etag }: Body, isUnchanged: boolean): Record<string, string | null> {
    const headers = { ...this.headers };
    if (etag !== undefined) headers['etag'] = etag;
    if (isUnchanged) delete headers['content-type'];
    else if (coding !== 'identity') headers['content-encoding'] = coding;
    return headers;
  }

  /** Sends it through Fastify. A status other than 200 must be set before. */
  send(reply: FastifyReply): void {
    const { headers } = reply.request;
    const body = this.bodyFor(headers);
    const isUnchanged = reply.statusCode === 200 && hasCopy(headers, body);
    for (const [name, value] of Object.entries(this.headersOf(body, isUnchanged)))
      if (value === null) reply.removeHeader(name);
      else reply.header(name, value);
    if (isUnchanged) reply.code(304).send();
    else reply.send(body.bytes);
  }
}

/** Whether `If-None-Match` names this body. The comparison is weak, because a proxy that compresses makes a tag weak. */
export function hasCopy({ 'if-none-match': tags }: IncomingHttpHeaders, { etag }: Body): boolean {
  if (tags === undefined || etag === undefined) return false;
  return tags === etag || tags.split(',').some((tag) => tag.trim() === '*' || strong(tag.trim()) === strong(etag));
}

const strong = (tag: string): string => (tag.startsWith('W/') ? tag.slice(2) : tag);
