import { createSecretKey } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';

import { Agenda } from './agenda.js';
import { ConnectionPool } from './connection-pool.js';
import { LatencyRecorder, type Latency } from './latency-recorder.js';
import { heldMsOf } from './load-connection.js';
import { numberOf, Places } from './places.js';
import { TextStore } from './text-store.js';

/** A sale that has not opened yet. Times are by this machine's clock, accounts are numbered from 0. */
export interface CrowdSale {
  readonly origin: URL;
  readonly id: string;
  readonly opensAtMs: number;
  readonly drawAtMs: number;
  readonly tokenOf: (buyer: number) => string;
  /** The item of which the account wants a unit. */
  readonly itemOf: (buyer: number) => string;
  /** Sent in X-Forwarded-For, as by a proxy. */
  readonly addressOf?: (buyer: number) => string;
}

export interface CrowdPlan {
  readonly sale: CrowdSale;
  /** All accounts, machines included. */
  readonly buyers: number;
  /** How many of them join only after the opening, spread over the measured time. */
  readonly late: number;
  /** How many of the others are machines: scripts that try to reserve every second, even if their number is not called yet. */
  readonly machines: number;
  /** Measured from the opening. */
  readonly seconds: number;
  /** Ends earlier, if nothing is left to sell, or every buyer is served. */
  readonly untilServed?: boolean;
  readonly signal: AbortSignal;
}

export interface CrowdProgress {
  readonly joined: number;
  readonly reserved: number;
}

export interface CrowdResult {
  /** Answers to reservation requests by status; 0: no response. */
  readonly answers: ReadonlyMap<number, number>;
  /** Reservation requests that failed, by problem code. */
  readonly errors: ReadonlyMap<string, number>;
  /** How long reservation requests took, without their wait for lower numbers. Without those of machines, whose responses may wait. */
  readonly answerMs: Latency;
  /** After the opening. */
  readonly joinsPerSecond: number;
  /** Refused because the number was not called yet. */
  readonly earlyPerSecond: number;
}

interface LineDocument {
  readonly state?: string;
  readonly counter: number;
  readonly draw: { readonly key: string; readonly joined: number } | null;
}

interface StockDocument {
  /** Absent in versions in which late buyers ask at once. */
  readonly newcomersWaitMs?: number;
}

interface Joined {
  readonly token: string;
  /** Absent in versions without a waiting line. */
  readonly line?: { readonly number: number | null; readonly pseudonym?: string } | null;
}

const joinersAtOnce = 256;
/** More than the buyers and machines who wait for a response at the same time. */
const connectionsMax = 12_000;
/** The connections of the pages that wait for the opening. More are opened when they are needed. */
const connectionsAtOpening = 4_000;
const tickMs = 5;
const second = 1_000;
/** Unanswered requests are waited for this long after the measured time. */
const lingerMs = 10_000;
/** A draw may come this long after the opening. */
const drawLateMaxMs = 5_000;
/** HTTP statuses after which a buyer stops trying: reserved, or sold out. */
const served: ReadonlySet<number> = new Set([202, 409]);
/** HTTP statuses that do not count as errors: the buyer needs a number, or it is not the buyer's turn yet. */
const expected: ReadonlySet<number> = new Set([403, 429]);
/** Late buyers decide after each of these pauses whether they ask for a number, as the storefront's pages do. */
const decideMs = 3_000;
/** The time in which a page reads the stock. */
const stockMs = 50;
/** Spreads any number of buyers evenly over an interval: the golden ratio. */
const spread = (nth: number): number => (nth * 0.618_033_988_75) % 1;

/**
 * Buyers who behave like the pages of the storefront: they join before the opening, wait until their number is called, and then reserve one
 * unit. Pages near their turn look at the line once a second, through a cache, so buyers who are called reserve within the following
 * second, over connections that are already open. After a temporary refusal, they try again when `Retry-After` is over.
 */
export class Crowd {
  private readonly pool: ConnectionPool;
  private readonly entryTokens: TextStore;
  private pseudonyms: TextStore | null;
  private readonly places: Places;
  private readonly presses = new Agenda();
  private readonly joins = new Agenda();
  private readonly responses = new Map<number, number>();
  private readonly errors = new Map<string, number>();
  private readonly responseMs = new LatencyRecorder();
  private readonly counts = { joined: 0, served: 0, joins: 0, early: 0, pending: 0 };
  private startedAtMs = 0;
  private hasLine = true;
  private isSoldOut = false;
  /**
   * How long late buyers should wait on average before they ask for a number. Null until the first response: pages read
   * the stock first.
   */
  private newcomersWaitMs: number | null = null;

  constructor(private readonly plan: CrowdPlan) {
    this.pool = new ConnectionPool(plan.sale.origin, connectionsMax);
    this.places = new Places(plan.buyers);
    this.entryTokens = new TextStore(plan.buyers);
    this.pseudonyms = new TextStore(plan.buyers);
  }

  get progress(): CrowdProgress {
    return { joined: this.counts.joined, reserved: this.responses.get(202) ?? 0 };
  }

  /**
   * Joins as fast as the platform answers, until all have joined or the draw begins. A release without a waiting line refuses to let them
   * join; then all buyers come at the opening.
   *
   * @returns how many are in the draw
   */
  async join(): Promise<number> {
    const { buyers, late, signal, sale } = this.plan;
    let next = 0;
    const work = async (): Promise<void> => {
      while (this.hasLine && next < buyers - late && Date.now() < sale.drawAtMs && !signal.aborted) {
        const buyer = next++;
        const response = await this.request(this.joinRequest(buyer));
        if (response.status === 0 || response.status === 429 || response.status === 503) continue; // This buyer stays away.
        if (response.status === 425) {
          this.hasLine = false;
          return;
        }
        if (response.status !== 200)
          throw new Error(`a buyer could not join: ${response.text.toString('latin1').slice(0, 500)}`);
        const { token, line } = bodyOf(response.text) as Joined;
        this.entryTokens.set(buyer, token);
        if (line?.pseudonym) this.pseudonyms?.set(buyer, line.pseudonym);
        else if (buyer >= this.plan.machines) this.presses.add(spread(buyer) * second, buyer); // May reserve at once.
        this.counts.joined++;
      }
    };
    await Promise.all(Array.from({ length: joinersAtOnce }, work));
    return this.counts.joined;
  }

  /** Waits for the draw and the opening, then buys for the measured time. */
  async play(): Promise<CrowdResult> {
    const { seconds, signal, sale, untilServed = false } = this.plan;
    if (this.hasLine) {
      // With one address for all, so many requests would exceed its limit.
      if (sale.addressOf)
        void this.pool.prepare(Math.min(this.counts.joined, connectionsAtOpening), (nth) => this.lineRequest(nth));
      await this.draw();
    }
    await pause(Math.max(0, sale.opensAtMs - Date.now()), undefined, { signal }).catch(() => undefined);
    this.startedAtMs = performance.now();
    this.arrange();
    let lookAtMs = 0;
    for (let nowMs = 0; nowMs < seconds * second && !signal.aborted; nowMs = this.nowMs()) {
      if (untilServed && this.isServed()) break;
      if (this.hasLine && nowMs >= lookAtMs) {
        this.look();
        lookAtMs += second;
      }
      for (const buyer of this.joins.due(nowMs)) this.joinLate(buyer);
      for (const buyer of this.presses.due(nowMs)) this.press(buyer);
      await pause(tickMs);
    }
    const { joins, early } = this.counts;
    const giveUpMs = this.nowMs() + lingerMs;
    while (this.counts.pending > 0 && this.nowMs() < giveUpMs && !signal.aborted) await pause(tickMs);
    if (this.counts.pending > 0) {
      this.count(0, this.counts.pending);
      this.noteError('no answer', this.counts.pending);
    }
    return {
      answers: this.responses,
      errors: this.errors,
      answerMs: this.responseMs.latency,
      joinsPerSecond: joins / seconds,
      earlyPerSecond: early / seconds,
    };
  }

  close(): void {
    this.pool.close();
  }

  /** Computes the buyers' numbers as the storefront's pages do. Machines ignore their numbers. */
  private async draw(): Promise<void> {
    const { sale, signal, machines, buyers } = this.plan;
    while (!signal.aborted) {
      const { draw } = bodyOf((await this.request(this.lineRequest())).text) as LineDocument;
      if (draw) {
        const key = createSecretKey(Buffer.from(draw.key, 'hex'));
        for (let buyer = machines; buyer < buyers; buyer++) {
          const pseudonym = this.pseudonyms?.get(buyer);
          if (pseudonym) this.places.add(buyer, numberOf(key, pseudonym, draw.joined));
        }
        this.pseudonyms = null;
        return;
      }
      if (Date.now() > sale.opensAtMs + drawLateMaxMs) throw new Error('the sale opened without a draw');
      await pause(tickMs * 50);
    }
  }

  private isServed(): boolean {
    const { pending, served, joined } = this.counts;
    return pending === 0 && (this.isSoldOut || (joined > 0 && served >= joined && this.plan.late === 0));
  }

  private arrange(): void {
    const { buyers, late, machines, seconds } = this.plan;
    if (!this.hasLine)
      for (let buyer = 0; buyer < buyers - late; buyer++) this.joins.add(spread(buyer) * second, buyer);
    for (let buyer = 0; buyer < machines; buyer++)
      if (this.entryTokens.get(buyer)) this.presses.add(spread(buyer) * second, buyer);
    for (let buyer = buyers - late; buyer < buyers; buyer++) this.joins.add(spread(buyer) * seconds * second, buyer);
  }

  private look(): void {
    this.pool.send(
      () => this.lineRequest(),
      (status, text) => {
        if (status !== 200) return;
        const { state = '', counter } = bodyOf(text) as LineDocument;
        this.isSoldOut = state === 'sold-out' || state === 'over';
        for (const buyer of this.places.callUpTo(counter)) this.pressSoon(buyer);
      },
    );
    if (this.plan.late > 0)
      this.pool.send(
        () => this.getRequest('stock'),
        (status, text) => {
          this.newcomersWaitMs = status === 200 ? ((bodyOf(text) as StockDocument).newcomersWaitMs ?? 0) : 0;
        },
      );
  }

  private pressSoon(buyer: number): void {
    this.presses.add(this.nowMs() + spread(buyer) * second, buyer);
  }

  private joinLate(buyer: number): void {
    if (this.hasLine && this.newcomersWaitMs === null) {
      this.joins.add(this.nowMs() + stockMs, buyer);
      return;
    }
    if (Math.random() * (this.newcomersWaitMs ?? 0) >= decideMs) {
      this.joins.add(this.nowMs() + decideMs * (0.75 + Math.random() / 2), buyer);
      return;
    }
    this.counts.joins++;
    this.pool.send(
      () => this.joinRequest(buyer),
      (status, text) => {
        if (status !== 200) {
          this.joins.add(this.nowMs() + retryAfterMs(text), buyer);
          return;
        }
        const { token, line } = bodyOf(text) as Joined;
        this.entryTokens.set(buyer, token);
        if (!line?.number || !this.places.add(buyer, line.number)) this.pressSoon(buyer);
      },
    );
  }

  private press(buyer: number): void {
    const sentAtMs = this.nowMs();
    this.counts.pending++;
    this.pool.send(
      () => this.reservationRequest(buyer),
      (status, text) => {
        const nowMs = this.nowMs();
        this.counts.pending--;
        this.count(status, 1);
        const isEarly = status === 429 && text.includes('"counter"');
        if (isEarly) this.counts.early++;
        else if (buyer >= this.plan.machines) this.responseMs.add(nowMs - sentAtMs - heldMsOf(text.toString('latin1')));
        if (served.has(status)) {
          this.counts.served++;
          return;
        }
        if (!expected.has(status)) this.noteError(codeOf(status, text), 1);
        if (buyer < this.plan.machines) this.presses.add(sentAtMs + second, buyer);
        else if (status === 403) this.joins.add(nowMs, buyer); // Others wait, so the buyer needs a number.
        else this.presses.add(nowMs + retryAfterMs(text), buyer);
      },
    );
  }

  private noteError(code: string, more: number): void {
    this.errors.set(code, (this.errors.get(code) ?? 0) + more);
  }

  private count(status: number, more: number): void {
    this.responses.set(status, (this.responses.get(status) ?? 0) + more);
  }

  private nowMs(): number {
    return performance.now() - this.startedAtMs;
  }

  private request(request: string): Promise<{ status: number; text: Buffer }> {
    return new Promise((resolve) => {
      this.pool.send(
        () => request,
        (status, text) => resolve({ status, text }),
      );
    });
  }

  private lineRequest(buyer?: number): string {
    return this.getRequest('line', buyer);
  }

  /** @param buyer whose page sends the request; absent: the cache */
  private getRequest(what: 'line' | 'stock', buyer?: number): string {
    const from = buyer === undefined ? '' : this.from(buyer);
    return `GET ${this.pathOf(what)} HTTP/1.1\r\nhost: ${this.plan.sale.origin.host}\r\n${from}\r\n`;
  }

  private joinRequest(buyer: number): string {
    return this.post(buyer, 'entry-token', '{"join":true}');
  }

  private reservationRequest(buyer: number): string {
    const itemId = this.plan.sale.itemOf(buyer);
    const body = { entryToken: this.entryTokens.get(buyer), items: [{ itemId, quantity: 1 }] };
    return this.post(buyer, 'reservations', JSON.stringify(body), 'idempotency-key: once\r\n');
  }

  private post(buyer: number, what: string, body: string, headers = ''): string {
    const { origin, tokenOf } = this.plan.sale;
    return `POST ${this.pathOf(what)} HTTP/1.1\r\nhost: ${origin.host}\r\nauthorization: Bearer ${tokenOf(buyer)}\r\n${this.from(buyer)}${headers}content-type: application/json\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
  }

  private from(buyer: number): string {
    const { addressOf } = this.plan.sale;
    return addressOf ? `x-forwarded-for: ${addressOf(buyer)}\r\n` : '';
  }

  private pathOf(what: string): string {
    const { origin, id } = this.plan.sale;
    return `${origin.pathname.replace(/\/$/, '')}/v1/sales/${id}/${what}`;
  }
}

const bodyOf = (response: Buffer): unknown =>
  JSON.parse(response.toString('utf8', response.indexOf('\r\n\r\n') + 4) || '{}');

const codeOf = (status: number, text: Buffer): string =>
  status === 0 ? 'no answer' : (/"code":"(\w+)"/.exec(text.toString('latin1'))?.[1] ?? `HTTP ${status}`);

/** The wait that the response asks for; one second if it has no `Retry-After`. */
const retryAfterMs = (text: Buffer): number =>
  Number(/\r\nretry-after: *(\d+)/i.exec(text.toString('latin1'))?.[1] ?? 1) * second;
