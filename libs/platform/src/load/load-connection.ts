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
 * A kept-alive connection for one request at a time. It must use little CPU time, because it may run on the machine that it
 * measures.
 */
export class LoadConnection {
  private socket: Socket | null = null;
  private received: Buffer | null = null;
  private waiting: OnResponse | null = null;

  /**
   * @param origin `http:` or `https:`
   * @param localAddress this machine's address from which an `http:` connection is made; absent: any
   */
  constructor(
    private readonly origin: URL,
    private readonly localAddress?: string,
  ) {}

  /** @param request the bytes, latin1 */
  send(request: string, onResponse: OnResponse): void {
    this.socket ??= this.open();
    this.waiting = onResponse;
    this.socket.write(request, 'latin1');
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
      this.received = null;
      this.settle(0, nothing);
    });
    return socket;
  }

  private read(data: Buffer): void {
    const text = this.received ? Buffer.concat([this.received, data]) : data;
    const response = wholeResponse(text);
    this.received = response ? null : text;
    if (response) this.settle(Number(response.toString('latin1', 9, 12)), response);
  }

  private settle(status: number, response: Buffer): void {
    const { waiting } = this;
    this.waiting = null;
    waiting?.(status, response);
  }
}

/** Returns the complete answer, or null while a part is missing. */
function wholeResponse(text: Buffer): Buffer | null {
  const end = text.indexOf(headEnd);
  if (end < 0) return null;
  const head = text.toString('latin1', 0, end);
  const from = end + headEnd.length;
  const length = /\r\ncontent-length: *(\d+)/i.exec(head)?.[1];
  if (length !== undefined) return text.length < from + Number(length) ? null : text;
  // Floodgate sends a length; a proxy may not.
  return /\r\ntransfer-encoding: *chunked/i.test(head) ? withoutChunks(text, from) : text;
}

/** Joins the chunks of a body that begins at `from`. Null while one is missing. */
function withoutChunks(text: Buffer, from: number): Buffer | null {
  const parts = [text.subarray(0, from)];
  for (let at = from; ;) {
    const start = text.indexOf('\r\n', at) + 2;
    if (start < 2) return null;
    const size = Number.parseInt(text.toString('latin1', at, start), 16);
    if (text.length < start + size + 2) return null;
    if (!(size > 0)) return Buffer.concat(parts);
    parts.push(text.subarray(start, start + size));
    at = start + size + 2;
  }
}
