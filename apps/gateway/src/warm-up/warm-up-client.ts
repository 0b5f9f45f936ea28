import { connect, type Socket } from 'node:net';

/** More than a turn of the event loop serves, so that some requests wait, as in an opening. */
const connections = 96;
/** V8 optimizes a function fully after 3,000 calls, and begins again when it meets objects of a new shape. */
const requestsMax = 12_000;

export interface WarmUpRequest {
  readonly bytes: string;
  readonly status: number;
}

/** Sends requests over a few connections, each after the response to the one before. */
export class WarmUpClient {
  private sent = 0;
  private readonly untilMs: number;

  constructor(
    private readonly port: number,
    maxMs: number,
    private readonly request: (nth: number) => WarmUpRequest,
  ) {
    this.untilMs = performance.now() + maxMs;
  }

  /** @throws if a response has an unexpected status */
  async run(): Promise<void> {
    await Promise.all(Array.from({ length: connections }, () => this.send()));
  }

  private send(): Promise<void> {
    return new Promise((resolve, reject) => {
      const socket: Socket = connect(this.port, '127.0.0.1');
      let expected = '';
      const next = (): void => {
        if (this.sent >= requestsMax || performance.now() >= this.untilMs) {
          socket.end(resolve);
          return;
        }
        const { bytes, status } = this.request(this.sent++);
        expected = `HTTP/1.1 ${status}`;
        socket.write(bytes);
      };
      socket.setNoDelay(true);
      socket.on('error', reject);
      socket.on('connect', next);
      socket.on('data', (response) => {
        if (response.toString('latin1', 0, 12) === expected) next();
        else {
          socket.destroy();
          reject(new Error(`the warm-up was answered: ${response.toString('latin1', 0, 500)}`));
        }
      });
    });
  }
}
