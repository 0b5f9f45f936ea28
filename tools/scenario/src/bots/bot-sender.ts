import { LoadConnection } from '@floodgate/platform/load';
import { botKinds, BotRequests, type BotKind, type BotRequest, type BotScene } from './bot-requests.js';

const tickMs = 5;
const connectionCount = 8;
/** Maximum number of unanswered requests per connection. */
const pipelining = 4;
/** How long to wait for responses after the last request. */
const lingerMs = 5_000;
const pollMs = 20;
/** Send 4% more than required, because requests still due at the end count as not sent. */
const ahead = 1.04;

/** Requests sent, and the responses by kind of bot and word (a problem code, or the status). */
export interface BotCounts {
  answers: Record<BotKind, Record<string, number>>;
  sent: number;
  /** Successful requests of bots that should have been refused, described for the report. */
  gains: string[];
}

/**
 * How many requests to send: at first a steady rate from the expected number of buyers' requests, then in proportion to the real
 * number.
 */
export interface BotPace {
  timesTraffic: number;
  buyers: { requests: number; ms: number };
}

/** A response to a hoarder that made a reservation, or may have made one. */
export interface HoarderResponse {
  account: string;
  key: string;
  word: string;
  text: string;
  sentAtMs: number;
  answeredAtMs: number;
}

const maybeReserved = new Set(['202', 'LOST', 'OUTCOME_UNKNOWN', 'INTERNAL']);

/** Sends pipelined requests to the gateway, several times as many as the buyers, until it is stopped. */
export class BotSender {
  readonly counts: BotCounts = {
    answers: Object.fromEntries(botKinds.map((kind) => [kind, {}])) as BotCounts['answers'],
    sent: 0,
    gains: [],
  };
  readonly entryTokens = new Map<string, string>();
  /** Requests that the buyers have sent since the bots started. */
  honest = 0;
  private readonly requests: BotRequests;
  private readonly origin: URL;
  private readonly connections: readonly LoadConnection[];
  private readonly startedAtMs = performance.now();
  private readonly timer = setInterval(() => this.tick(), tickMs);

  constructor(
    scene: BotScene,
    private readonly pace: BotPace,
    private readonly onHoarder: (response: HoarderResponse) => void,
  ) {
    this.requests = new BotRequests(scene, this.entryTokens);
    this.origin = new URL(scene.gatewayUrl);
    this.connections = Array.from({ length: connectionCount }, () => new LoadConnection(this.origin));
  }

  /** Stops sending. Resolves when all requests are answered, or after a time limit. */
  async end(): Promise<void> {
    clearInterval(this.timer);
    const untilMs = Date.now() + lingerMs;
    while (this.connections.some(({ underWay }) => underWay > 0) && Date.now() < untilMs)
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    for (const connection of this.connections) connection.close();
  }

  private tick(): void {
    const { timesTraffic, buyers } = this.pace;
    const passed = (performance.now() - this.startedAtMs) / buyers.ms;
    const due = timesTraffic * ahead * (passed < 1 ? buyers.requests * passed : Math.max(buyers.requests, this.honest));
    for (const connection of this.connections) {
      while (this.counts.sent < due && connection.underWay < pipelining) this.send(connection, this.requests.next());
    }
  }

  private send(connection: LoadConnection, request: BotRequest): void {
    this.counts.sent++;
    const sentAtMs = Date.now();
    const body = Buffer.from(JSON.stringify(request.body));
    const head = [
      `POST ${request.path} HTTP/1.1`,
      `host: ${this.origin.host}`,
      `authorization: Bearer ${request.token}`,
      `x-forwarded-for: ${request.from}`,
      'content-type: application/json',
      `content-length: ${body.length}`,
    ];
    if (request.key !== undefined) head.push(`idempotency-key: ${request.key}`);
    connection.send(`${head.join('\r\n')}\r\n\r\n${body.toString('latin1')}`, (status, response) => {
      const text = response.toString('latin1', response.indexOf('\r\n\r\n') + 4);
      this.responded(request, /"code":"(\w+)"/.exec(text)?.[1] ?? String(status || 'LOST'), text, sentAtMs);
    });
  }

  private responded({ kind, account, key = '' }: BotRequest, word: string, text: string, sentAtMs: number): void {
    const counts = this.counts.answers[kind];
    counts[word] = (counts[word] ?? 0) + 1;
    if (kind !== 'hoarder') {
      if (/^2/.test(word) || word === 'OUTCOME_UNKNOWN')
        this.counts.gains.push(`${kind}: ${account} was answered ${word} ${text.slice(0, 100)}`);
    } else if (maybeReserved.has(word)) {
      this.onHoarder({ account, key, word, text, sentAtMs, answeredAtMs: Date.now() });
    }
  }
}
