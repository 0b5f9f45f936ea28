import { setTimeout as pause } from 'node:timers/promises';

import { LatencyRecorder, LoadConnection, type Latency } from '@floodgate/platform/load';
import type { Duet } from '../duet/duet.js';

export interface LoadPlan {
  readonly origin: URL;
  readonly connections: number;
  readonly seconds: number;
  /**
   * The load continues until this many requests are answered, up to five times `seconds`, because few answers give imprecise
   * results.
   */
  readonly responsesMin?: number;
  /**
   * Open loop: requests per second, whether or not earlier ones were answered. Null: each connection sends as soon as it has an
   * answer.
   */
  readonly perSecond: number | null;
  /** The bytes of a request, latin1. @param nth from 0 */
  readonly request: (nth: number) => string;
  readonly signal: AbortSignal;
  /** True: each client connects when it sends. False: all connections are open before the first request. */
  readonly newcomers?: boolean;
  /**
   * Keeps this load in step with that of another version, so that both get the same requests at the same times. A closed loop then
   * sends bursts: a request on each connection, and the next ones when both versions have answered all. It lasts twice
   * as long, because the versions share the time.
   */
  readonly duet?: Duet;
}

export interface LoadResult {
  /** Number of responses by status; 0: no response. Requests that got no connection were not sent, and do not count. */
  readonly answers: ReadonlyMap<number, number>;
  /** `performance.now()` at the first request. */
  readonly startedAtMs: number;
  /** From the first request to the last response. */
  readonly seconds: number;
  /** Measured from the time at which a request was due. */
  readonly latencyMs: Latency;
  /** Measured from the time at which it was sent, without waiting for a connection. */
  readonly answerMs: Latency;
}

/** How long to wait for responses after the last request. */
const lingerMs = 20_000;
const pollMs = 5;
const timesLongerMax = 5;
/** Connections are opened a few at a time, because the queue of a listening socket is short. */
const connectedAtOnce = 200;

/** Sends requests for `seconds`, and waits for the responses. */
export async function load(plan: LoadPlan): Promise<LoadResult> {
  return (await connectedLoad(plan))();
}

/** Like {@link load}, but only connects. @returns a function that starts the load; call it once */
export async function connectedLoad(plan: LoadPlan): Promise<() => Promise<LoadResult>> {
  const run = new LoadRun(plan);
  if (!plan.newcomers) await run.connect();
  return async () => {
    try {
      return await run.play();
    } finally {
      run.close();
    }
  };
}

class LoadRun {
  private readonly responses = new Map<number, number>();
  private readonly sinceDue = new LatencyRecorder();
  private readonly sinceSent = new LatencyRecorder();
  private readonly free: LoadConnection[];
  private readonly all: readonly LoadConnection[];
  private sent = 0;
  private responded = 0;
  private lastResponseMs = 0;
  private untilMs = 0;
  private latestMs = 0;

  constructor(private readonly plan: LoadPlan) {
    this.all = Array.from({ length: plan.connections }, () => new LoadConnection(plan.origin));
    this.free = [...this.all];
  }

  async connect(): Promise<void> {
    for (let at = 0; at < this.all.length; at += connectedAtOnce)
      await Promise.all(this.all.slice(at, at + connectedAtOnce).map((connection) => connection.connect()));
    await this.untilAccepted();
  }

  /** The kernel completes a connection before the server accepts it. A response on the last ones shows that the server has them. */
  private async untilAccepted(): Promise<void> {
    if (this.all.length <= connectedAtOnce * 2) return;
    const request = `GET /v1/time HTTP/1.1\r\nhost: ${this.plan.origin.host}\r\n\r\n`;
    const responses = this.all.slice(-connectedAtOnce).map(
      (connection) =>
        new Promise((resolve) => {
          connection.send(request, resolve);
        }),
    );
    await Promise.all(responses);
  }

  async play(): Promise<LoadResult> {
    const { plan } = this;
    await plan.duet?.meet();
    const startedAtMs = performance.now();
    const durationMs = plan.seconds * 1_000 * (plan.duet ? 2 : 1);
    this.untilMs = startedAtMs + durationMs;
    this.latestMs = startedAtMs + durationMs * timesLongerMax;
    if (plan.perSecond !== null) await this.keepPace(startedAtMs, plan.perSecond);
    else if (plan.duet) await this.sendBursts(plan.duet);
    else for (const connection of this.free.splice(0)) this.sendAgain(connection);
    while (!plan.duet && this.isActive()) await pause(pollMs);
    const giveUpMs = performance.now() + lingerMs;
    while (this.responded < this.sent && performance.now() < giveUpMs && !plan.signal.aborted) await pause(pollMs);
    const lost = this.sent - this.responded;
    if (lost > 0) this.responses.set(0, (this.responses.get(0) ?? 0) + lost);
    await plan.duet?.meet();
    return {
      answers: this.responses,
      startedAtMs,
      seconds: (this.lastResponseMs - startedAtMs) / 1_000,
      latencyMs: this.sinceDue.latency,
      answerMs: this.sinceSent.latency,
    };
  }

  close(): void {
    for (const connection of this.all) connection.close();
  }

  private isActive(): boolean {
    const nowMs = performance.now();
    const enough = this.plan.perSecond !== null || this.responded >= (this.plan.responsesMin ?? 0);
    return !this.plan.signal.aborted && (nowMs < this.untilMs || (!enough && nowMs < this.latestMs));
  }

  private sendAgain(connection: LoadConnection): void {
    if (this.isActive()) this.send(connection, performance.now(), () => this.sendAgain(connection));
  }

  private async sendBursts(duet: Duet): Promise<void> {
    while (await duet.agree(this.isActive() && this.responded === this.sent)) {
      await new Promise<void>((resolve) => {
        const giveUp = setTimeout(resolve, lingerMs);
        for (const connection of this.all)
          this.send(connection, performance.now(), () => {
            if (this.responded < this.sent) return;
            clearTimeout(giveUp);
            resolve();
          });
      });
    }
  }

  /** Sends each request when it is due. If no connection is free, the request waits, and its latency includes this time. */
  private async keepPace(startedAtMs: number, rate: number): Promise<void> {
    const total = Math.round(this.plan.seconds * rate);
    const dueAtMs = (nth: number): number => startedAtMs + (nth * 1_000) / rate;
    let due = 0;
    const next = (): void => {
      while (this.sent < due && this.free.length > 0) {
        const connection = this.free.shift()!; // The one that was idle longest, because servers close idle connections.
        this.send(connection, dueAtMs(this.sent), () => {
          this.free.push(connection);
          next();
        });
      }
    };
    const { duet, signal } = this.plan;
    for (; duet ? !(await duet.agree(due === total)) : due < total && !signal.aborted; await pause(1)) {
      due = Math.min(total, Math.floor(((performance.now() - startedAtMs) * rate) / 1_000) + 1);
      next();
    }
    const giveUpMs = performance.now() + lingerMs;
    while (this.sent < total && performance.now() < giveUpMs && !this.plan.signal.aborted) await pause(pollMs);
    due = this.sent; // no more requests begin
  }

  private send(connection: LoadConnection, dueAtMs: number, then: () => void): void {
    const sentAtMs = performance.now();
    connection.send(this.plan.request(this.sent++), (status) => {
      this.responded++;
      this.lastResponseMs = performance.now();
      this.responses.set(status, (this.responses.get(status) ?? 0) + 1);
      this.sinceDue.add(this.lastResponseMs - dueAtMs);
      this.sinceSent.add(this.lastResponseMs - sentAtMs);
      then();
    });
  }
}
