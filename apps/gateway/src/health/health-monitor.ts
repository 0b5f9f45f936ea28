import { setTimeout as wait } from 'node:timers/promises';
import {
  buyerSteps,
  healthCauses,
  healthStages,
  healthStates,
  type HealthState,
  type SaleHealth,
} from '@floodgate/contracts';
import { aside, createLogger, errorText, gaugeFrom, Shutdown } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { HealthReader } from './health-reader.js';
import { Judge } from './judge.js';
import type { Verdict } from './verdict.js';

/** From the start of one reading to the next. It is shorter while something is changing, to confirm faults and repairs sooner. */
const everyMs = { calm: 5_000, changing: 2_000 };
/** Longer than the usual scrape intervals, so that Prometheus alone keeps the verdict fresh. */
const watchedForMs = 75_000;
const validMs = 15_000;
const settledWithinMs = 15_000;

const legend = healthStates.map((state, value) => `${value} ${state}`).join(', ');
const stepGauge = gaugeFrom(
  'floodgate_health',
  `Whether buyers can join, order, pay and get emails: ${legend}.`,
  'step',
);
const stageGauge = gaugeFrom('floodgate_health_stage', `The state of each stage of the pipeline: ${legend}.`, 'stage');
const causeGauge = gaugeFrom(
  'floodgate_health_cause',
  '1 for each current root cause.',
  'cause',
  'stage',
  'subject',
  'runbook',
);
const failingGauge = gaugeFrom(
  'floodgate_health_failing',
  'Each step that is degraded (3) or down (4) for buyers, once for every cause that explains it.',
  'step',
  'cause',
  'subject',
  'runbook',
);

const unknownSale: SaleHealth = {
  state: 'unknown',
  buyers: { join: 'unknown', order: 'unknown', pay: 'unknown', email: 'unknown' },
  awaitingOrder: null,
};

/**
 * The only owner of the health verdict. It takes readings at its own pace for as long as someone keeps asking, so more consoles cost
 * nothing extra, and an unwatched platform costs nothing at all.
 */
@Injectable()
export class HealthMonitor {
  private readonly log = createLogger('health');
  private readonly stopping = new AbortController();
  private verdict: { value: Verdict; atMs: number } | null = null;
  private next = Promise.withResolvers<Verdict | null>();
  private watchedUntilMs = -Infinity;
  private isRunning = false;

  constructor(
    private readonly reader: HealthReader,
    private readonly catalogue: SaleCatalogue,
    shutdown: Shutdown,
  ) {
    shutdown.onDrain('health', () => this.stopping.abort());
    const valueOf = (state: HealthState = 'unknown'): number => healthStates.indexOf(state);
    stepGauge.read = () => buyerSteps.map((step) => [{ step }, valueOf(this.latest()?.forOperators().buyers[step])]);
    stageGauge.read = () => healthStages.map((stage, at) => [{ stage }, valueOf(this.latest()?.stages[at]?.state)]);
    failingGauge.read = () =>
      this.latest()?.failures.map(({ state, ...labels }) => [
        { ...labels, runbook: healthCauses[labels.cause].runbook },
        valueOf(state),
      ]) ?? [];
    causeGauge.read = () =>
      this.latest()?.causes.map(({ code, stage, subject, runbook }) => [
        { cause: code, stage, subject: subject ?? '', runbook },
        1,
      ]) ?? [];
  }

  /** Null until the first readings have arrived. */
  latest(): Verdict | null {
    this.watchedUntilMs = performance.now() + watchedForMs;
    if (!this.isRunning && !this.stopping.signal.aborted) void aside(() => this.run());
    return this.verdict && performance.now() - this.verdict.atMs < validMs ? this.verdict.value : null;
  }

  /** Waits for the first readings if necessary. Null if there are none, because the gateway is stopping. */
  async current(): Promise<Verdict | null> {
    return this.latest() ?? (this.isRunning ? await this.next.promise : null);
  }

  /** For those who ask only once: also waits until a suspected fault has been confirmed or dismissed. */
  async settled(): Promise<Verdict | null> {
    const untilMs = performance.now() + settledWithinMs;
    let verdict = await this.current();
    while (verdict && !verdict.isSettled && this.isRunning && performance.now() < untilMs)
      verdict = await this.next.promise;
    return verdict;
  }

  ofSale(saleId: string): SaleHealth {
    return this.latest()?.forSale(saleId) ?? unknownSale;
  }

  private async run(): Promise<void> {
    const { signal } = this.stopping;
    const judge = new Judge((saleId) => this.catalogue.get(saleId)?.title ?? saleId);
    this.isRunning = true;
    this.reader.forget();
    for (let isFirst = true; performance.now() < this.watchedUntilMs && !signal.aborted; isFirst = false) {
      const startedAtMs = performance.now();
      const verdict = await this.judgeOnce(judge);
      this.announce(verdict);
      // Rates need a second reading.
      const isChanging = isFirst || !verdict?.isSettled || verdict.forOperators().state === 'recovering';
      const pauseMs = startedAtMs + everyMs[isChanging ? 'changing' : 'calm'] - performance.now();
      await wait(Math.max(0, pauseMs), null, { signal, ref: false }).catch(() => undefined); // The gateway is stopping.
    }
    this.isRunning = false;
    this.announce(null);
  }

  private async judgeOnce(judge: Judge): Promise<Verdict | null> {
    try {
      return judge.judge(await this.reader.read(judge.expectedInstances));
    } catch (error) {
      this.log.error({ err: error }, `there is no health verdict: ${errorText(error)}`);
      return null;
    }
  }

  private announce(verdict: Verdict | null): void {
    const known = new Set(this.verdict?.value.causes.map(({ code, subject }) => `${code} ${subject}`));
    for (const { code, subject, error, text } of verdict?.causes ?? [])
      if (!known.has(`${code} ${subject}`)) this.log.warn({ cause: code, subject, problem: error }, text);
    this.verdict = verdict && { value: verdict, atMs: performance.now() };
    this.next.resolve(verdict);
    this.next = Promise.withResolvers();
  }
}
