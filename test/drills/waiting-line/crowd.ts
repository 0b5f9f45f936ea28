import { setTimeout as pause } from 'node:timers/promises';
import { expect } from '@jest/globals';
import { drawnNumber } from '@floodgate/contracts';
import { mapAtOnce, VirtualBuyer } from '@floodgate/platform/load';
import { addressOf } from '../../../tools/bench/src/subjects/subject.js';
import { isUncertain, type Exchange } from '../../../tools/scenario/src/buyers/history.js';
import { HttpClient, type Call, type HttpResult } from '../../../tools/scenario/src/buyers/http-client.js';
import { Pauses } from '../../../tools/scenario/src/buyers/pauses.js';
import { toExchange } from '../../../tools/scenario/src/buyers/press.js';
import type { Contender, CounterLook } from '../../../tools/scenario/src/verdict/overtaking.js';
import { expectStatus, type Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';

/** What a buyer wants, and how the buyer asks for it. */
export type Habit = { readonly itemId: string } &
  /** Asks this long after the call. */
  (
    | { readonly kind: 'person'; readonly delayMs: number }
    /** Asks from the opening on, whatever the counter is. Each connection has its own key, and one request at a time. */
    | { readonly kind: 'bot'; readonly everyMs: number; readonly connections: number }
    /** Joins, and never asks. */
    | { readonly kind: 'gone' }
  );

export interface Waiting extends Contender {
  readonly habit: Habit;
  readonly accountId: string;
  readonly token: string;
  readonly steps: VirtualBuyer<Promise<HttpResult>>;
  readonly entryToken: string;
  readonly pseudonym: string;
  number: number;
  askedAtMs: number;
  hasUnit: boolean;
}

/** One reservation request of a buyer in the line, and its response. */
export interface Press extends Exchange {
  readonly buyer: Waiting;
}

/** The requests of one buyer with one idempotency key. */
interface Attempt {
  readonly buyer: Waiting;
  readonly key: string;
  entryToken: string;
}

const joinersAtOnce = 32;
const connectionsMax = 2_000;
const lookEveryMs = 100;
const retryMs = 1_000;

/** Clients that join with an entry token. They share one poll of the line, and use the gateways in turn. Every response is recorded. */
export class WaitingLineCrowd {
  /** Those in the draw. */
  readonly buyers: Waiting[] = [];
  readonly presses: Press[] = [];
  /** Each counter has the time of the poll before it, so a slow test never takes a late buyer for a punctual one. */
  readonly looks: CounterLook[] = [];
  private readonly clients: HttpClient[];
  private readonly pauses = new Pauses();
  private readonly running: Promise<void>[] = [];
  /** Those whose last request had no response or an unknown outcome. */
  private readonly unsure = new Set<Attempt>();
  private uncalled: Waiting[] = [];
  private turn = 0;

  constructor(
    private readonly gateways: readonly Api[],
    private readonly saleId: string,
  ) {
    this.clients = gateways.map(({ run }) => new HttpClient(run.gatewayUrl, connectionsMax));
  }

  get winners(): Waiting[] {
    return this.buyers.filter(({ hasUnit }) => hasUnit);
  }

  /** Lets buyers join until all have joined, or until the draw. */
  async join(habits: readonly Habit[]): Promise<void> {
    let isDrawn = false;
    await mapAtOnce([...habits.entries()], joinersAtOnce, async ([nth, habit]) => {
      if (isDrawn) return;
      const accountId = `${this.saleId}-${nth}`;
      const token = this.gateways[0]!.as(accountId, 'buyer');
      const profile = {
        saleId: this.saleId,
        token,
        from: addressOf(nth),
        items: [{ itemId: habit.itemId, quantity: 1 }],
      };
      const account = { accountId, token, steps: new VirtualBuyer((call) => this.send(call), profile) };
      const { token: entryToken, line } = await eventually(() => this.enter(account));
      isDrawn ||= line?.number !== null;
      if (isDrawn) return;
      const seen = { number: Infinity, askedAtMs: Infinity, hasUnit: false };
      this.buyers.push({ ...account, ...seen, habit, itemId: habit.itemId, entryToken, pseudonym: line.pseudonym });
    });
  }

  /** Waits for the draw and the opening, and starts the requests. */
  async start(): Promise<void> {
    const { draw, opensAt } = await eventually(
      async () => {
        const line = expectStatus(200, await this.gateways[0]!.call('GET', `/v1/sales/${this.saleId}/line`));
        expect(line.draw).not.toBeNull();
        return line;
      },
      { timeoutMs: 120_000 },
    );
    for (const buyer of this.buyers) buyer.number = drawnNumber(draw.key, buyer.pseudonym, draw.joined);
    this.uncalled = this.buyers.filter(({ habit }) => habit.kind === 'person');
    await pause(Math.max(0, Date.parse(opensAt) - Date.now()));
    this.running.push(this.poll(Date.parse(opensAt)));
    for (const buyer of this.buyers) {
      const { habit, entryToken } = buyer;
      if (habit.kind !== 'bot') continue;
      for (let nth = 0; nth < habit.connections; nth++)
        this.running.push(this.insist({ buyer, key: `bot-${nth}`, entryToken }, habit.everyMs * habit.connections));
    }
  }

  /** Lets the called buyers ask once, stops all requests, and repeats those with an unknown outcome until the outcome is known. */
  async stop(): Promise<void> {
    await this.leave();
    await eventually(
      async () => {
        await Promise.all([...this.unsure].map((attempt) => this.press(attempt)));
        expect(this.unsure.size).toBe(0);
      },
      { timeoutMs: 60_000 },
    );
  }

  async close(): Promise<void> {
    await this.leave();
    await Promise.all(this.clients.map((client) => client.close()));
  }

  private async leave(): Promise<void> {
    this.pauses.stop();
    while (this.running.length > 0) await Promise.all(this.running.splice(0));
  }

  /** The last poll begins after the stop, so it has the counter that let the last winner in. */
  private async poll(opensAtMs: number): Promise<void> {
    for (let atMs = opensAtMs, isLast = false; !isLast; await this.pauses.sleep(lookEveryMs)) {
      isLast = this.pauses.stopped;
      const response = await this.send({ method: 'GET', path: `/v1/sales/${this.saleId}/line` });
      if (response.kind === 'lost' || response.status !== 200) continue;
      const { counter } = response.body as { counter: number };
      this.looks.push({ atMs, counter });
      atMs = response.sentAtMs;
      const called = this.uncalled.filter(({ number }) => number <= counter);
      this.uncalled = this.uncalled.filter(({ number }) => number > counter);
      for (const buyer of called) this.running.push(this.takeTurn(buyer));
    }
  }

  private async takeTurn(buyer: Waiting): Promise<void> {
    const { delayMs } = buyer.habit as Habit & { kind: 'person' };
    const attempt = { buyer, key: 'once', entryToken: buyer.entryToken };
    await pause(delayMs);
    do {
      const { word } = await this.press(attempt);
      if (word === 'SOLD_OUT' || word === 'ACCEPTED') return;
      await this.pauses.sleep(retryMs);
    } while (!this.pauses.stopped);
  }

  private async insist(attempt: Attempt, everyMs: number): Promise<void> {
    await this.pauses.sleep(Math.random() * everyMs);
    while (!this.pauses.stopped) {
      const { word, sentAtMs } = await this.press(attempt);
      if (word === 'ACCEPTED' || word === 'LIMIT_REACHED') return;
      if (word === 'ENTRY_TOKEN_INVALID')
        attempt.entryToken = (await this.enter(attempt.buyer).catch(() => null))?.token ?? attempt.entryToken;
      await this.pauses.sleep(sentAtMs + everyMs - Date.now());
    }
  }

  private async press(attempt: Attempt): Promise<Exchange> {
    const { buyer, key, entryToken } = attempt;
    const exchange = toExchange(await buyer.steps.reserve(entryToken, key));
    this.presses.push({ ...exchange, buyer });
    buyer.askedAtMs = Math.min(buyer.askedAtMs, exchange.sentAtMs);
    if (isUncertain(exchange)) this.unsure.add(attempt);
    else if (exchange.word !== 'LOST') this.unsure.delete(attempt);
    if (exchange.word === 'ACCEPTED') buyer.hasUnit = true;
    return exchange;
  }

  private async enter({ steps }: Pick<Waiting, 'steps'>): Promise<any> {
    const response = await steps.takeEntryToken({ join: true });
    if (response.kind === 'lost' || response.status !== 200) throw new Error(JSON.stringify(response));
    return response.body;
  }

  /** Not by `fetch`, with which the bots would need a core of their own. */
  private send(call: Call): Promise<HttpResult> {
    return this.clients[this.turn++ % this.clients.length]!.call(call);
  }
}
