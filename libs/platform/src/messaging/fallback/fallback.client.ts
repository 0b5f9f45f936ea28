import { Agent, request } from 'node:http';
import { RequestError } from '../../errors.js';
import { fallbackCalls } from '../../telemetry/metrics.js';
import { callBytesMax, fallbackPath, type Call, type CallCipher, type Reply } from './fallback-call.js';

/** Per service. Further calls wait for a connection, within their time-out. */
const connectionsMax = 512;
const pendingMax = 10_000;
/** Shorter than the five seconds after which the listener closes an idle connection. */
const idleMs = 3_000;
/** An instance that stops refuses calls and closes the connection, so the next attempt may reach another instance. */
const attemptsMax = 3;

/** The statuses with which a listener refuses a call before it does anything. */
const refusals: Record<number, string> = {
  401: 'it has another secret, or its clock differs',
  404: 'it starts, or has no FALLBACK_URLS',
  503: 'it stops',
};

/** Posts calls to the internal listeners of the services. */
export class FallbackClient {
  // `fifo` uses all connections in turn, and so all instances behind a load balancer.
  private readonly agent = new Agent({
    keepAlive: true,
    maxSockets: connectionsMax,
    timeout: idleMs,
    scheduling: 'fifo',
  });
  private pending = 0;

  constructor(
    private readonly urls: Readonly<Record<string, string>>,
    private readonly cipher: CallCipher,
  ) {
    // Start at 0: rate() misses a first sample of 1.
    for (const to of this.services) fallbackCalls.inc({ to, outcome: 'answered' }, 0);
  }

  get services(): string[] {
    return Object.keys(this.urls);
  }

  /** @throws RequestError without a reply; its outcome is `not-executed` only if the service certainly did nothing */
  async send(service: string, call: Call, timeoutMs: number): Promise<Reply> {
    this.pending++;
    try {
      if (this.pending > pendingMax) throw new RequestError('OVERLOADED', `${pendingMax} calls by HTTP are open`);
      const reply = await this.exchange(service, this.cipher.sealCall(call), performance.now() + timeoutMs);
      fallbackCalls.inc({ to: service, outcome: 'error' in reply ? 'FAILED' : 'answered' });
      return reply;
    } catch (error) {
      fallbackCalls.inc({ to: service, outcome: error instanceof RequestError ? error.code : 'error' });
      throw error;
    } finally {
      this.pending--;
    }
  }

  close(): void {
    this.agent.destroy();
  }

  private async exchange(service: string, call: Buffer, untilMs: number): Promise<Reply> {
    if (!(service in this.urls)) throw new RequestError('UNROUTABLE', `FALLBACK_URLS has no address of ${service}`);
    if (call.length > callBytesMax) throw new RequestError('UNROUTABLE', `the call to ${service} is too long`);
    for (let attempt = 1; ; attempt++) {
      const { status, body } = await this.post(service, call, untilMs - performance.now());
      if (status === 503 && attempt < attemptsMax) continue;
      if (status in refusals) throw new RequestError('UNROUTABLE', `${service} refuses HTTP: ${refusals[status]}`);
      const reply = status === 200 ? this.cipher.openReply(body, call) : null;
      if (reply) return reply;
      throw new RequestError('CLOSED', `${service} sent no valid reply by HTTP (status ${status})`);
    }
  }

  private post(service: string, call: Buffer, timeoutMs: number): Promise<{ status: number; body: Buffer }> {
    return new Promise((resolve, reject) => {
      // Once there is a connection, the service may have the call.
      let isSent = false;
      const fail = (code: 'TIMEOUT' | 'CLOSED', detail: string): void => {
        clearTimeout(timer);
        reject(new RequestError(isSent ? code : 'UNROUTABLE', `${service} by HTTP: ${detail}`));
        posted.destroy();
      };
      const broke = (error: NodeJS.ErrnoException): void => fail('CLOSED', error.code ?? error.message);
      const timer = setTimeout(() => fail('TIMEOUT', 'no answer in time'), Math.max(1, timeoutMs));
      const posted = request(
        `${this.urls[service]}${fallbackPath}`,
        { method: 'POST', agent: this.agent },
        (response) => {
          const chunks: Buffer[] = [];
          response.on('data', (chunk: Buffer) => chunks.push(chunk)).on('error', broke);
          response.on('end', () => {
            clearTimeout(timer);
            resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks) });
          });
        },
      );
      posted.on('error', broke).on('socket', (socket) => {
        if (socket.connecting) socket.once('connect', () => (isSent = true));
        else isSent = true;
      });
      posted.end(call);
    });
  }
}
