import { setTimeout as pause } from 'node:timers/promises';

import { memoryLimits, type InstalledEdge } from '@floodgate/local-platform/edge/installed-edge.js';
import type { Latency } from '@floodgate/platform/load';
import { signToken } from '@floodgate/scenario/buyers/sign-token.js';
import { startMeter, totalUs, type Measurement } from '../measurement.js';
import { readCpu, readMemory, readRunningCpu, type Roots } from '../process-cpu.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { Browsers } from '../subjects/shop.js';
import { Browser } from './browser.js';
import { Connection } from './connection.js';
import { makeOpeningSale } from './opening-sale.js';
import { PageLoads, periodMs } from './page-loads.js';
import { ResponseTimes } from './response-times.js';
import { SeenLine } from './seen-line.js';
import type { Storefront } from './storefront.js';
import { embeddedDescription, Visitor, type Scene } from './visitor.js';

/** Everything about an opening but the size of its crowd. */
export interface OpeningShape {
  readonly units: number;
  readonly sizes: number;
  /** The visitors arrive evenly during this time before the opening. */
  readonly arrivalSeconds: number;
  readonly drawSeconds: number;
  /** How long a buyer types the address, and how long the buyer stays at the provider. */
  readonly thinkMs: { readonly least: number; readonly most: number };
}

export interface OpeningPlan extends OpeningShape {
  readonly visitors: number;
  readonly edge: InstalledEdge;
  readonly h2load: string;
  readonly storefront: Storefront;
  /** Whether to play to the end, even if the crowd cannot be held any more. */
  readonly isPatient: boolean;
  readonly signal: AbortSignal;
  readonly note: (line: string) => void;
}

export interface OpeningResult extends Pick<Measurement, 'seconds' | 'cpuUs' | 'memoryBytes' | 'audit'> {
  readonly visitors: number;
  /** Whether all units were paid, 99 % of the responses took less than a second, all processes fit their memory, and the audit is clean. */
  readonly isHeld: boolean;
  /** The processes that had more memory of their own than the installation gives their containers. */
  readonly tooLarge: readonly string[];
  readonly paid: number;
  /** Buyers who had a unit, but could not start its payment. */
  readonly unpaid: number;
  /** The median, without pictures. */
  readonly requestsOfLoser: number;
  readonly requests: number;
  readonly slowShare: number;
  readonly failures: ReadonlyMap<number, number>;
  /** Without the time for which reservations wait for lower numbers. */
  readonly latencyMs: Latency;
  /** The reservations that have waited for lower numbers, and for how long. */
  readonly held: { readonly count: number; readonly ms: Latency };
  readonly passed: SeenLine['passed'];
  /** Shares of one core. The peaks are those of the busiest five seconds. */
  readonly load: { readonly arrival: number; readonly platformPeak: number; readonly generatorPeak: number };
}

const slowShareMax = 0.01;
/** An opening ends early above this share, if each visitor has had a slow response on average. It cannot recover. */
const hopelessShare = 0.05;
/** With fewer slow responses it goes on, so that a warm-up reaches the payments. */
const hopelessCount = 4_000;
/** The time to make and arm the sale. */
const preparationMs = 4_000;
/** All units must be paid within this time after the opening. */
const soldWithinMs = 45_000;
/** How long a patient opening waits for them. */
const patienceMs = 180_000;
/** At least so many visitors load their page in Node. The others send their calls over the connections of these. */
const connectedMin = 200;
/** The pages stay open for this long after the last payment, so that losers learn the end. */
const lingerMs = 3_000;
/** From the payment until the browser is back at the shop. */
const redirectMs = 500;
const tickMs = 20;
const sampleMs = 5_000;

/** Plays one opening, from the first visitor to the audit. */
export async function playOpening(subject: FloodgateSubject, plan: OpeningPlan): Promise<OpeningResult> {
  const opensAtMs = Date.now() + preparationMs + plan.arrivalSeconds * 1_000;
  const { sale, stage, audit, closeSale } = await makeOpeningSale(subject.run, { ...plan, opensAtMs });
  const description = await embeddedDescription(subject.run.gatewayUrl, sale.id);
  const itemIds = sale.items.map(({ id }) => id);
  const opening = new Opening(subject, plan, { id: sale.id, itemIds, opensAtMs, description });
  try {
    const played = await opening.play().finally(() => opening.close());
    plan.signal.throwIfAborted();
    const verdict = await audit();
    await closeSale();
    const limits = memoryLimits();
    const tooLarge = Object.keys(played.memoryBytes).filter((name) => played.memoryBytes[name]! > limits[name]!);
    const isSold =
      played.paid === plan.units && played.seconds - plan.arrivalSeconds <= (soldWithinMs + lingerMs) / 1_000;
    const isHeld = tooLarge.length === 0 && isSold && played.slowShare <= slowShareMax && verdict === 'clean';
    return { ...played, audit: verdict, tooLarge, isHeld };
  } finally {
    await stage.close();
  }
}

interface OpeningSale extends Pick<Scene, 'description'> {
  readonly id: string;
  readonly itemIds: readonly string[];
  readonly opensAtMs: number;
}

class Opening {
  private readonly times = new ResponseTimes();
  private readonly visitors: Visitor[] = [];
  private readonly line = new SeenLine();
  private readonly provider: Browsers;
  private readonly scene: Omit<Scene, 'itemId'>;
  private readonly connections: Connection[] = [];
  private readonly memoryPeaks: Record<string, number> = {};
  /** The page, and the files that every visitor loads. */
  private readonly paths: readonly string[];
  private pageLoads: PageLoads | null = null;
  /** The share of the visitors who have their own connection in this process. */
  private connectedShare = 1;
  private paid = 0;
  private unpaid = 0;
  private failure: Error | null = null;
  private isClosed = false;

  constructor(
    private readonly subject: FloodgateSubject,
    private readonly plan: OpeningPlan,
    private readonly sale: OpeningSale,
  ) {
    const { least, most } = plan.thinkMs;
    const think = (): Promise<void> => pause(least + Math.random() * (most - least));
    this.provider = new Browsers(subject.origin.origin);
    const { loaded, waiting } = plan.storefront.requests;
    this.paths = [`/sale/${sale.id}`, ...[...loaded, ...waiting].filter((entry) => entry.startsWith('/'))];
    this.scene = {
      description: sale.description,
      storefront: plan.storefront,
      origin: subject.origin,
      saleId: sale.id,
      typeAddress: think,
      payAt: async (redirectUrl) => {
        await think();
        if (!this.isClosed) await this.provider.pay(redirectUrl);
        await pause(redirectMs);
      },
    };
  }

  async play(): Promise<Omit<OpeningResult, 'audit' | 'isHeld' | 'tooLarge'>> {
    const { plan, times } = this;
    const { opensAtMs } = this.sale;
    await pause(Math.max(0, opensAtMs - plan.arrivalSeconds * 1_000 - Date.now()));
    const startedAtMs = Date.now();
    const roots = { ...this.subject.roots, proxy: plan.edge.pid };
    const used = startMeter(roots);
    this.startPageLoads();
    const sample = startSampling(roots, this.pageLoads ? { h2load: this.pageLoads.pid } : {});
    const samples: (Sample & { readonly atMs: number })[] = [];
    let endsAtMs = opensAtMs + (plan.isPatient ? patienceMs : soldWithinMs);
    for (let nowMs = startedAtMs; nowMs < endsAtMs && !plan.signal.aborted; nowMs = Date.now()) {
      if (this.failure) throw this.failure;
      const due =
        nowMs < opensAtMs ? (plan.visitors * (nowMs - startedAtMs)) / (opensAtMs - startedAtMs) : plan.visitors;
      while (this.visitors.length < due) this.arrive();
      this.pageLoads?.report();
      if (this.paid === plan.units) endsAtMs = Math.min(endsAtMs, nowMs + lingerMs);
      if (nowMs >= startedAtMs + (samples.length + 1) * sampleMs) {
        samples.push({ ...sample(), atMs: nowMs });
        this.noteMemory(roots);
        this.showProgress(samples.at(-1)!);
        // A sale cannot be closed before it has opened.
        const isHopeless = times.slow > Math.max(plan.visitors, hopelessCount, times.requests * hopelessShare);
        if (isHopeless && !plan.isPatient && nowMs > opensAtMs + sampleMs) break;
      }
      await pause(tickMs);
    }
    const peakOf = (name: keyof Sample, all = samples): number => Math.max(0, ...all.map((one) => one[name]));
    const arrival = samples.filter(({ atMs }) => atMs <= opensAtMs - sampleMs / 2);
    return {
      ...used(),
      visitors: plan.visitors,
      memoryBytes: this.memoryPeaks,
      paid: this.paid,
      unpaid: this.unpaid,
      requestsOfLoser: this.paths.filter((path) => !path.startsWith('/pictures/')).length + this.line.callsOfLoser,
      requests: times.requests,
      slowShare: times.slow / times.requests,
      failures: times.failures,
      latencyMs: times.latency,
      held: { count: times.held, ms: times.heldMs },
      passed: this.line.passed,
      load: {
        arrival: peakOf('platform', arrival),
        platformPeak: peakOf('platform'),
        generatorPeak: peakOf('generator'),
      },
    };
  }

  async close(): Promise<void> {
    this.isClosed = true;
    this.pageLoads?.close();
    for (const visitor of this.visitors) visitor.leave();
    await this.provider.close();
  }

  private startPageLoads(): void {
    const { visitors, arrivalSeconds, h2load, edge } = this.plan;
    const periods = (arrivalSeconds * 1_000) / periodMs;
    const visitorsPerPeriod = Math.floor((visitors - connectedMin) / periods);
    if (visitorsPerPeriod < 1) return;
    this.connectedShare = 1 - (periods * visitorsPerPeriod) / visitors;
    this.pageLoads = new PageLoads({ h2load, edge, paths: this.paths, periods, visitorsPerPeriod }, this.times);
  }

  private noteMemory(roots: Roots): void {
    for (const [name, bytes] of Object.entries(readMemory(roots)))
      this.memoryPeaks[name] = Math.max(this.memoryPeaks[name] ?? 0, bytes);
  }

  private arrive(): void {
    const nth = this.visitors.length;
    const token = signToken(this.subject.run.jwtSecret, `${this.sale.id}-${nth}`, ['buyer']);
    const itemId = this.sale.itemIds[nth % this.plan.sizes]!;
    const observer = this.line.observer(() => visitor.number, itemId, this.times);
    const connects = this.connections.length <= nth * this.connectedShare;
    if (connects) this.connections.push(new Connection(this.plan.edge, nth));
    const browser = new Browser(this.connections.at(-1)!, observer, connects ? [] : this.paths);
    const visitor: Visitor = new Visitor({ ...this.scene, itemId }, browser, token);
    this.visitors.push(visitor);
    visitor.visit().then(
      (outcome) => outcome === 'lost' || this[outcome]++,
      (error: Error) => (this.failure ??= error),
    );
  }

  private showProgress({ platform, generator }: Sample): void {
    const { requests, slow } = this.times;
    const second = Math.round((Date.now() - this.sale.opensAtMs) / 1_000);
    const counts = `${count(this.visitors.length)} pages, ${count(requests)} requests, ${count(slow)} slow, ${this.paid} paid`;
    this.plan.note(
      `  ${String(second).padStart(3)} s · ${counts} · platform ${percent(platform)}, generator ${percent(generator)}`,
    );
  }
}

/** Shares of one core. */
interface Sample {
  readonly platform: number;
  readonly generator: number;
}

/**
 * @param helpers further processes of the load generator
 * @returns a function that reads the load since its last call
 */
function startSampling(roots: Roots, helpers: Roots): () => Sample {
  let helpedUs = 0;
  const read = (): Sample & { readonly us: number } => {
    const platform = totalUs(readCpu(roots));
    helpedUs = Math.max(helpedUs, totalUs(readRunningCpu(helpers))); // A helper may have ended.
    const { user, system } = process.cpuUsage();
    return { platform, generator: user + system + helpedUs, us: performance.now() * 1_000 };
  };
  let last = read();
  return () => {
    const before = last;
    last = read();
    const shareOf = (name: keyof Sample): number => (last[name] - before[name]) / (last.us - before.us);
    return { platform: shareOf('platform'), generator: shareOf('generator') };
  };
}

export const count = (value: number): string => value.toLocaleString('en');
export const percent = (share: number, digits = 0): string => `${(share * 100).toFixed(digits)} %`;
