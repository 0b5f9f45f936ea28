import type { IncomingHttpHeaders } from 'node:http';
import { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import type { FastifyInstance, FastifyRequest } from 'fastify';

/** A body that is read as a stream. The server's size limit does not apply; the reader has its own limits. */
export class StreamedBody {
  constructor(
    readonly type: string,
    /** The charset of the `Content-Type`, else `utf-8`. */
    readonly encoding: string,
    readonly stream: Readable,
    /** The `Content-Length`, or 0 if the request has none. */
    readonly declaredBytes: number,
  ) {}
}

/** Passes bodies of these types on as streams. Operations that do not accept the type refuse it with 415. */
export function streamBodies(server: FastifyInstance, types: readonly string[], unsupported: () => Error): void {
  for (const type of types) {
    server.addContentTypeParser(type, (request, payload, done) => {
      const wanted = request.routeOptions.config.route?.operation.bodyTypes.includes(type) ?? false;
      const encoding = encodingIn(request.headers);
      const declaredBytes = Number(request.headers['content-length'] ?? 0);
      if (wanted && encoding !== null) done(null, new StreamedBody(type, encoding, payload, declaredBytes));
      else done(unsupported());
    });
  }
}

/** @returns null if the body is compressed, because a few bytes could expand to any size, or the charset is unknown */
function encodingIn(headers: IncomingHttpHeaders): string | null {
  if ((headers['content-encoding'] ?? 'identity') !== 'identity') return null;
  const charset = /;\s*charset="?([^\s;"]+)/i.exec(headers['content-type'] ?? '')?.[1] ?? 'utf-8';
  try {
    return new TextDecoder(charset).encoding;
  } catch {
    return null;
  }
}

export const streamedBody = (request: FastifyRequest): StreamedBody | null =>
  request.body instanceof StreamedBody ? request.body : null;

const slowSockets = new WeakSet<Socket>();

/**
 * Lets a body take any time while its bytes keep arriving. A client that sends nothing for the server's idle time gets
 * 408.
 */
export function allowSlowBody({ raw, server: { server } }: FastifyRequest): void {
  const { socket } = raw;
  if (!(socket instanceof Socket)) return; // An injected request of a test, complete already.
  slowSockets.add(socket);
  raw.once('close', () => slowSockets.delete(socket));
  raw.on('timeout', () => {
    // If received bytes still wait to be read, this process is slow, not the client.
    if (raw.readableLength > 0) return;
    slowSockets.delete(socket);
    server.emit('clientError', Object.assign(new Error('idle'), { code: 'ERR_HTTP_REQUEST_TIMEOUT' }), socket);
  });
}

/** Whether the socket's current request may take longer than the time-out of whole requests. */
export const mayBeSlow = (socket: Socket): boolean => slowSockets.has(socket);
