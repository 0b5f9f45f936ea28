import { connect, type Socket } from 'node:net';

/** The status line's number (or `LOST`) and the body. */
export type OnBotResponse = (word: string, text: string) => void;

const headEnd = '\r\n\r\n';

/**
 * A kept-alive HTTP connection with pipelining, for clients that must use little CPU time.
 * If the connection breaks, unanswered requests count as lost, and the next request opens another connection.
 */
export class BotConnection {
  private socket: Socket | null = null;
  private waiting: OnBotResponse[] = [];
  private received = '';
  private corked = false;

  constructor(
    private readonly host: string,
    private readonly port: number,
  ) {}

  get underWay(): number {
    return this.waiting.length;
  }

  /** @param done called once, with the response or `LOST` */
  send(path: string, headers: Record<string, string>, body: string, done: OnBotResponse): void {
    const socket = (this.socket ??= this.open());
    this.waiting.push(done);
    if (!this.corked) {
      // Requests of one event-loop turn leave in one packet.
      this.corked = true;
      socket.cork();
      process.nextTick(() => {
        this.corked = false;
        socket.uncork();
      });
    }
    const lines = Object.entries(headers)
      .map(([name, value]) => `${name}: ${value}\r\n`)
      .join('');
    socket.write(
      `POST ${path} HTTP/1.1\r\nhost: ${this.host}:${this.port}\r\n${lines}content-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`,
    );
  }

  close(): void {
    this.socket?.destroy();
  }

  private open(): Socket {
    const socket = connect(this.port, this.host);
    socket.setNoDelay(true).setEncoding('latin1');
    socket.on('data', (text: string) => this.read(socket, text));
    socket.on('error', () => undefined); // `close` follows, and reports the lost requests.
    socket.on('close', () => {
      if (this.socket === socket) this.lose();
    });
    return socket;
  }

  private read(socket: Socket, text: string): void {
    this.received += text;
    for (let at = 0; ;) {
      const end = this.received.indexOf(headEnd, at);
      const head = end < 0 ? '' : this.received.slice(at, end);
      const bodyAt = end + headEnd.length;
      const bodyEnd = bodyAt + Number(/\r\ncontent-length: *(\d+)/i.exec(head)?.[1] ?? 0);
      if (/\r\ntransfer-encoding:/i.test(head)) return void socket.destroy(); // The gateway never sends chunked answers.
      if (end < 0 || this.received.length < bodyEnd) {
        this.received = this.received.slice(at);
        return;
      }
      this.waiting.shift()?.(head.slice(9, 12), this.received.slice(bodyAt, bodyEnd));
      at = bodyEnd;
      if (/\r\nconnection: *close/i.test(head)) return void socket.destroy();
    }
  }

  private lose(): void {
    const lost = this.waiting;
    this.socket = null;
    this.received = '';
    this.waiting = [];
    for (const done of lost) done('LOST', '');
  }
}
