import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';

/**
 * Called with the HTTP status and the whole answer, its body in one piece, or with 0 and nothing if the connection broke before the
 * answer.
 */
export type OnResponse = (status: number, response: Buffer) => void;

const nothing = Buffer.alloc(0);
const headEnd = '\r\n\r\n';

/**
 * A kept-alive HTTP/1.1 connection that pipelines its requests, and reconnects for the next one if it breaks. It must use little CPU time,
 * because it may run on the machine that it measures.
 */
export class LoadConnection {
  private socket: Socket | null = null;
  private received: Buffer = nothing;
  private readonly waiting: OnResponse[] = [];

  /**
   * @param origin `http:` or `https:`
   * @param localAddress this machine's address from which an `http:` connection is made; absent: any
   */
  constructor(
    private readonly origin: URL,
    private readonly localAddress?: string,
  ) {}

  /** The number of unanswered requests. */
  get underWay(): number {
    return this.waiting.length;
  }

  /** @param request the bytes, latin1 */
  send(request: string, onResponse: OnResponse): void {
    const socket = (this.socket ??= this.open());
    if (this.underWay > 0 && !socket.writableCorked) {
      // Requests that are pipelined in the same tick share a packet.
      socket.cork();
      process.nextTick(() => socket.uncork());
    }
    this.waiting.push(onResponse);
    socket.write(request, 'latin1');
  }

  /** Connects before the first request. Resolves when connected, or when that has failed. */
  async connect(): Promise<void> {
    const socket = (this.socket ??= this.open());
    if (socket.connecting)
      await new Promise((resolve) => {
        socket.once('connect', resolve).once('close', resolve);
      });
  }

  close(): void {
    this.socket?.destroy();
  }

  private open(): Socket {
    const { protocol, hostname, port } = this.origin;
    const host = hostname.replace(/^\[|\]$/g, ''); // IPv6
    const socket =
      protocol === 'https:'
        ? connectTls({ port: Number(port || 443), host, ...(/[a-z]/i.test(host) ? { servername: host } : {}) })
        : connect({ port: Number(port || 80), host, localAddress: this.localAddress });
    socket.setNoDelay(true);
    socket.on('data', (data: Buffer) => this.read(data));
    socket.on('error', () => undefined); // `close` follows.
    socket.on('close', () => {
      if (this.socket !== socket) return;
      this.socket = null;
      this.received = nothing;
      for (const onResponse of this.waiting.splice(0)) onResponse(0, nothing);
    });
    return socket;
  }

  private read(data: Buffer): void {
    this.received = this.received.length > 0 ? Buffer.concat([this.received, data]) : data;
    while (this.received.length > 0) {
      const parsed = firstResponse(this.received);
      if (!parsed) return;
      const { response, rest } = parsed;
      this.received = rest;
      this.waiting.shift()?.(Number(response.toString('latin1', 9, 12)), response);
    }
  }
}

interface Parsed {
  response: Buffer;
  rest: Buffer;
}

/** Splits off the first response. Null while a part of it is missing. */
function firstResponse(text: Buffer): Parsed | null {
  const end = text.indexOf(headEnd);
  if (end < 0) return null;
  const head = text.toString('latin1', 0, end);
  const from = end + headEnd.length;
  const length = /\r\ncontent-length: *(\d+)/i.exec(head)?.[1];
  // Floodgate sends a length; a proxy may not.
  if (length === undefined && /\r\ntransfer-encoding: *chunked/i.test(head)) return withoutChunks(text, from);
  const size = from + Number(length ?? 0);
  if (text.length === size) return { response: text, rest: nothing };
  return text.length < size ? null : { response: text.subarray(0, size), rest: text.subarray(size) };
}

/** Joins the chunks of a body that begins at `from`. Null while one is missing. */
function withoutChunks(text: Buffer, from: number): Parsed | null {
  const parts = [text.subarray(0, from)];
  for (let at = from; ;) {
    const start = text.indexOf('\r\n', at) + 2;
    if (start < 2) return null;
    const size = Number.parseInt(text.toString('latin1', at, start), 16);
    at = start + size + 2;
    if (text.length < at) return null;
    if (!(size > 0)) return { response: Buffer.concat(parts), rest: size === 0 ? text.subarray(at) : nothing };
    parts.push(text.subarray(start, start + size));
  }
}
