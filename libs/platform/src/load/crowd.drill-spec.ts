/**
 * @seconds 28
 */
import { createSecretKey } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

import { afterEach, describe, expect, it } from '@jest/globals';

import { Crowd, type CrowdPlan, type CrowdResult, type CrowdSale } from './crowd.js';
import { numberOf } from './places.js';

const key = createSecretKey(Buffer.alloc(32, 1));
const seconds = 3.5;

/** Imitates a gateway with a waiting line. The counter moves each time a buyer reads it. */
class FakeLine {
  readonly joined = new Map<string, number | null>();
  readonly sold = new Set<string>();
  readonly early = new Set<string>();
  private readonly server: Server = createServer((request, response) => void this.respond(request, response));
  /** Connections that clients opened before the sale. */
  connectedBefore = 0;
  newcomersWaitMs = 0;
  private counter = 0;
  private last = 0;
  private drawn = 0;

  constructor(
    private readonly times: { opensAtMs: number; drawAtMs: number },
    /** How far the counter moves each time it is read; 0: a release without a waiting line. */
    private readonly step: number,
  ) {}

  async start(): Promise<URL> {
    this.server.on('connection', () => {
      if (Date.now() < this.times.opensAtMs) this.connectedBefore++;
    });
    this.server.listen(0, '127.0.0.1');
    await once(this.server, 'listening');
    return new URL(`http://127.0.0.1:${(this.server.address() as AddressInfo).port}`);
  }

  stop(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  private async respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let body = '';
    for await (const part of request) body += String(part);
    const account = request.headers.authorization?.slice('Bearer '.length) ?? '';
    const { status, ...rest } = request.url!.endsWith('/line')
      ? this.look()
      : request.url!.endsWith('/stock')
        ? { status: 200, newcomersWaitMs: this.newcomersWaitMs }
        : request.url!.endsWith('/entry-token')
          ? this.join(account)
          : this.reserve(account, JSON.parse(body) as { entryToken: string });
    const text = JSON.stringify(rest);
    response.writeHead(status, { 'content-length': text.length, ...(status === 429 ? { 'retry-after': '1' } : {}) });
    response.end(text);
  }

  private look(): { status: number; counter: number; draw: object | null } {
    if (Date.now() >= this.times.opensAtMs) this.counter += this.step;
    if (Date.now() >= this.times.drawAtMs && this.drawn === 0) this.drawn = this.last = this.joined.size;
    const draw = this.drawn > 0 ? { key: key.export().toString('hex'), joined: this.drawn } : null;
    return { status: 200, counter: this.counter, draw };
  }

  private join(account: string): { status: number; token?: string; line?: object } {
    if (this.step === 0) {
      if (Date.now() < this.times.opensAtMs) return { status: 425 };
      this.joined.set(account, 0);
      return { status: 200, token: `entry-${account}` };
    }
    const number = this.last === 0 ? null : ++this.last;
    this.joined.set(account, number);
    return { status: 200, token: `entry-${account}`, line: { number, pseudonym: account } };
  }

  private reserve(account: string, { entryToken }: { entryToken: string }): { status: number; counter?: number } {
    const number = this.joined.get(account) ?? numberOf(key, account, this.drawn);
    if (entryToken !== `entry-${account}`) return { status: 403 };
    if (number > this.counter) {
      this.early.add(account);
      return { status: 429, counter: this.counter };
    }
    this.sold.add(account);
    return { status: 202 };
  }
}

let line: FakeLine | null = null;
afterEach(() => line?.stop());

/** Lets the buyers join, then opens the sale, and plays to the end. */
async function play(
  {
    sale: more,
    waitMs = 0,
    ...changes
  }: Partial<Omit<CrowdPlan, 'sale'>> & { sale?: Partial<CrowdSale>; waitMs?: number },
  step: number,
): Promise<CrowdResult & { joined: number }> {
  const times = { drawAtMs: Infinity, opensAtMs: Infinity };
  line = new FakeLine(times, step);
  line.newcomersWaitMs = waitMs;
  const sale = Object.assign(times, {
    origin: await line.start(),
    id: 's',
    itemOf: () => 's-1',
    tokenOf: String,
    ...more,
  });
  const signal = new AbortController().signal;
  const crowd = new Crowd({ sale, buyers: 200, late: 0, machines: 0, seconds, signal, ...changes });
  try {
    const joined = await crowd.join();
    times.drawAtMs = Date.now();
    times.opensAtMs = times.drawAtMs + 500;
    return { joined, ...(await crowd.play()) };
  } finally {
    crowd.close();
  }
}

describe('a crowd', () => {
  it('joins before the opening, and each buyer reserves once, when the number is called', async () => {
    const { joined, answers, earlyPerSecond, joinsPerSecond } = await play({}, 100);
    expect([joined, ...answers]).toEqual([200, [202, 200]]);
    expect([line!.sold.size, earlyPerSecond, joinsPerSecond]).toEqual([200, 0, 0]);
  });

  it('is connected before the opening, as pages are that read the line', async () => {
    const { answers } = await play({ buyers: 300, sale: { addressOf: () => '10.0.0.1' } }, 100);
    expect([...answers]).toEqual([[202, 300]]);
    expect(line!.connectedBefore).toBe(300);
  });

  it('comes at the opening if there is no waiting line', async () => {
    const { joined, answers, joinsPerSecond } = await play({}, 0);
    expect([joined, ...answers]).toEqual([0, [202, 200]]);
    expect(joinsPerSecond * seconds).toBeCloseTo(200);
  });

  it('some buyers join only after the opening, and machines try to reserve every second without being called', async () => {
    const { joined, answers, earlyPerSecond, joinsPerSecond } = await play({ late: 50, machines: 20 }, 10);
    expect([joined, line!.joined.size]).toEqual([150, 200]);
    expect(joinsPerSecond * seconds).toBeCloseTo(50);
    // Only machines try to reserve too early: each again and again, until its number is called.
    for (const account of line!.early) expect(Number(account)).toBeLessThan(20);
    expect(answers.get(429)).toBeGreaterThan(20);
    expect(earlyPerSecond * seconds).toBeCloseTo(answers.get(429)!);
    expect(answers.get(202)).toBe(line!.sold.size);
  });

  it('late buyers wait before they join, if the platform asks them to', async () => {
    const { joinsPerSecond } = await play({ late: 100, waitMs: 1e9 }, 10);
    expect(joinsPerSecond).toBe(0);
  });

  it('the waiting time of machines does not count, because a gateway answers them last', async () => {
    const { answers, answerMs } = await play({ buyers: 20, machines: 20 }, 10);
    expect([answers.get(202), answerMs.p99]).toEqual([20, 0]);
  });
});
