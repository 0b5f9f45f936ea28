import { connect, createSecureContext, type TLSSocket } from 'node:tls';

import { encodeHeaders, etagIn, statusIn } from './header-block.js';

/** The bench's own proxy on loopback, and the address to connect from. */
export interface Route {
  readonly servername: string;
  readonly port: number;
  readonly localAddress: string;
}

export interface StreamListener {
  onHead(status: number, etag: string | undefined): void;
  /** The chunk is only valid during the call. */
  onData(chunk: Buffer): void;
  onEnd(isComplete: boolean): void;
}

const frameTypes = { data: 0, headers: 1, reset: 3, settings: 4, goAway: 7, windowUpdate: 8 } as const;
const flags = { endStream: 1, acknowledge: 1, endHeaders: 4 } as const;
const frameHeadBytes = 9;
const initialWindowSetting = 4;
const cancelCode = 8;
/** More than a visitor ever downloads, so the window never needs an update. */
const windowBytes = 2 ** 30;
/** What current browsers offer. The post-quantum exchange costs the proxy more time and memory. */
const secureContext = createSecureContext({ ecdhCurve: 'X25519MLKEM768:X25519' });
const sharedBuffer = Buffer.allocUnsafe(65_536);

function unsigned(value: number, bytes: number): string {
  let text = '';
  for (let shift = 8 * (bytes - 1); shift >= 0; shift -= 8) text += String.fromCharCode((value >>> shift) & 0xff);
  return text;
}

/**
 * A minimal HTTP/2 client for nginx. With `node:http2`, a visitor costs the load generator more CPU time than it costs the whole
 * platform, so the bench would measure itself.
 */
export class Http2Connection {
  /** False once the proxy has closed the connection, or announced that it will. */
  isUsable = true;
  hasResponded = false;
  /** Lets the next connection resume the TLS session. */
  ticket: Buffer | undefined;
  private readonly socket: TLSSocket;
  private readonly streams = new Map<number, StreamListener>();
  private nextStreamId = 1;
  private output = '';
  /** The start of a frame that is not complete yet. Bodies are passed on piece by piece instead. */
  private partial: Buffer | null = null;
  private body: { streamId: number; bytesLeft: number; isLast: boolean } | null = null;

  constructor(route: Route, ticket?: Buffer) {
    const callback = (length: number): boolean => {
      this.receive(sharedBuffer.subarray(0, length));
      return true;
    };
    const network = { ...route, host: '127.0.0.1', onread: { buffer: sharedBuffer, callback } };
    // The certificate is the bench's own, and checking it would only cost the generator time.
    this.socket = connect({
      ...network,
      secureContext,
      session: ticket,
      ALPNProtocols: ['h2'],
      rejectUnauthorized: false,
    });
    this.socket.setNoDelay(true);
    this.socket.on('session', (next: Buffer) => (this.ticket = next));
    this.socket.on('error', () => undefined); // `close` follows.
    this.socket.on('close', () => {
      this.isUsable = false;
      for (const streamId of this.streams.keys()) this.end(streamId, false);
    });
    this.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
    this.writeFrame('settings', 0, 0, unsigned(initialWindowSetting, 2) + unsigned(windowBytes, 4));
    this.writeFrame('windowUpdate', 0, 0, unsigned(windowBytes, 4));
  }

  /** @param body ASCII, or empty for none @returns a function that cancels the request, without telling the listener */
  request(headers: Readonly<Record<string, string>>, body: string, listener: StreamListener): () => void {
    const streamId = this.nextStreamId;
    this.nextStreamId += 2;
    this.streams.set(streamId, listener);
    const block = encodeHeaders(headers, streamId === 1);
    this.writeFrame('headers', flags.endHeaders | (body ? 0 : flags.endStream), streamId, block);
    if (body) this.writeFrame('data', flags.endStream, streamId, body);
    return () => {
      if (this.streams.delete(streamId)) this.writeFrame('reset', 0, streamId, unsigned(cancelCode, 4));
    };
  }

  close(): void {
    this.socket.destroy();
  }

  private writeFrame(type: keyof typeof frameTypes, bits: number, streamId: number, payload: string): void {
    this.write(
      unsigned(payload.length, 3) + String.fromCharCode(frameTypes[type], bits) + unsigned(streamId, 4) + payload,
    );
  }

  /** Frames of the same tick share a TLS record. */
  private write(bytes: string): void {
    if (this.output === '') process.nextTick(() => this.flush());
    this.output += bytes;
  }

  private flush(): void {
    this.socket.write(this.output, 'latin1');
    this.output = '';
  }

  private receive(chunk: Buffer): void {
    let rest = this.partial ? Buffer.concat([this.partial, chunk]) : chunk;
    while (rest.length > 0) {
      const used = this.body ? this.readBody(rest) : this.readFrame(rest);
      if (used === 0) break;
      rest = rest.subarray(used);
    }
    this.partial = rest.length > 0 ? Buffer.from(rest) : null;
  }

  /** @returns the number of bytes used */
  private readBody(input: Buffer): number {
    const body = this.body!;
    const used = Math.min(body.bytesLeft, input.length);
    this.streams.get(body.streamId)?.onData(input.subarray(0, used));
    body.bytesLeft -= used;
    if (body.bytesLeft > 0) return used;
    this.body = null;
    if (body.isLast) this.end(body.streamId, true);
    return used;
  }

  /** @returns the number of bytes used, or 0 if more are needed */
  private readFrame(input: Buffer): number {
    if (input.length < frameHeadBytes) return 0;
    const length = input.readUIntBE(0, 3);
    const type = input[3];
    const isLast = (input[4]! & flags.endStream) !== 0;
    const streamId = input.readUInt32BE(5);
    if (type === frameTypes.data) {
      this.body = { streamId, bytesLeft: length, isLast };
      return frameHeadBytes + this.readBody(input.subarray(frameHeadBytes));
    }
    if (input.length < frameHeadBytes + length) return 0;
    if (type === frameTypes.headers) {
      const block = input.subarray(frameHeadBytes, frameHeadBytes + length);
      this.hasResponded = true;
      this.streams.get(streamId)?.onHead(statusIn(block), etagIn(block));
      if (isLast) this.end(streamId, true);
    }
    if (type === frameTypes.reset) this.end(streamId, false);
    if (type === frameTypes.settings && length > 0) this.writeFrame('settings', flags.acknowledge, 0, '');
    if (type === frameTypes.goAway) this.isUsable = false;
    return frameHeadBytes + length;
  }

  private end(streamId: number, isComplete: boolean): void {
    const listener = this.streams.get(streamId);
    this.streams.delete(streamId);
    listener?.onEnd(isComplete);
  }
}
