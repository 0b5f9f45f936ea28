import { setTimeout as delay } from 'node:timers/promises';

import type { CrashPoint } from '@floodgate/platform';
import type { Listener } from '@floodgate/scenario/buyers/http-client.js';

import { withArena, type Arena, type ArenaOptions } from './arena.js';
import { crowdOf, queueDoubts, recoveriesOf, type ChaosReport } from './chaos-report.js';
import type { ChaosSale } from './chaos-sale.js';
import { evaluateChaos, type SaleFacts } from './chaos-verdict.js';
import { crashCaseOf, withdrawalsMax } from './crash-cases.js';
import { startImpatience } from './impatience.js';
import { Market } from './market.js';
import { nameOf, Nemesis, neverSoldAfter } from './nemesis.js';
import { Operations, operationNames, type OperationName } from './operations.js';
import { Operator } from './operator.js';
import { boughtAgain, countDeadLetters } from './own-records.js';
import { waitingAt } from './ranked/entrant.js';
import { QueueSale } from './ranked/queue-sale.js';
import { RaffleSale } from './ranked/raffle-sale.js';
import { RankedSale } from './ranked/ranked-sale.js';
import { SeenOutages } from './ranked/seen-outages.js';
import { makeSchedule, quickSteps, type Schedule } from './schedule.js';
import { ShopSale } from './shop-sale.js';
import {
  lateTerms,
  mainTerms,
  operatedTerms,
  paced,
  queueTerms,
  raffleTerms,
  shopTerms,
  withdrawnTerms,
  type Terms,
} from './terms.js';

export interface ChaosOptions extends ArenaOptions {
  readonly seed: number;
  readonly minutes: number;
  /** See {@link quickSteps}. */
  readonly quick?: boolean;
  /** Selects some of the scheduled faults; absent: all. */
  readonly only?: (step: Schedule['steps'][number]) => boolean;
  /** Buyers per second in the main sale. */
  readonly perSecond: number;
  /** The NDJSON file for all operations. */
  readonly historyFile?: string;
}

const lineEveryMs = 3_000;
/** The reaper checks each lane once a minute, and publishes reservations again that are at least a minute old. */
const foundWithinMs = 150_000;
/** Operations that occur in every run. */
const usual = operationNames.filter((name) => name !== 'withdraw' && name !== 'other');

/**
 * Causes faults in its own platform for that many minutes, and checks the buyers' answers. Throws if the platform does not start.
 */
export async function runChaos(options: ChaosOptions): Promise<ChaosReport> {
  const whole = makeSchedule(options.seed, options.minutes);
  const steps = options.quick ? quickSteps(whole) : whole.steps;
  const schedule = { ...whole, steps: steps.filter((step) => options.only?.(step) ?? true) };
  return withArena({ ...options, mailbox: true }, options.seed, async (arena) => {
    const run = new Run(arena, schedule, options);
    options.signal.addEventListener('abort', run.stopBuyers, { once: true });
    try {
      options.note(`seed ${options.seed}, ${options.minutes} minutes: ${schedule.steps.length} faults`);
      await arena.start();
      return await run.play();
    } finally {
      options.signal.removeEventListener('abort', run.stopBuyers);
      await run.close();
    }
  });
}

class Run {
  private readonly operations: Operations;
  private readonly markets: ChaosSale[] = [];
  private readonly outages = new SeenOutages();
  private readonly startedAtMs = Date.now();
  private nemesis!: Nemesis;
  private operator!: Operator;
  private stopImpatience!: () => Promise<void>;
  private main!: Market;
  private queue!: QueueSale;

  constructor(
    private readonly arena: Arena,
    private readonly schedule: Schedule,
    private readonly options: ChaosOptions,
  ) {
    this.operations = new Operations(options.historyFile);
  }

  readonly stopBuyers = (): void => {
    for (const { stage } of this.markets) stage.pauses.stop();
  };

  async close(): Promise<void> {
    await Promise.all(this.markets.map(({ stage }) => stage.close()));
    await this.operations.close();
  }

  async play(): Promise<ChaosReport> {
    await this.openMarkets();
    const progressStop = new AbortController();
    const reportProgress = this.reportProgress(progressStop.signal);
    try {
      await this.nemesis.run(this.schedule.steps);
      await this.nemesis.run(this.missed());
      this.nemesis.now = 'all faults have ended; waiting for the last buyers';
      await this.arena.heal();
      await this.stopImpatience();
      await Promise.all([this.operator.close(), ...this.markets.map((market) => market.close())]);
      this.nemesis.now = 'repeating requests with an unknown outcome, and some successful ones';
      await Promise.all(
        this.markets.filter((market) => market instanceof Market).map((market) => market.repeatRequests()),
      );
      this.nemesis.now = 'waiting until the reaper has recovered lost messages';
      await this.arena.pauses.sleep(Math.max(0, (this.nemesis.messagesLostAtMs ?? 0) + foundWithinMs - Date.now()));
      this.nemesis.now = 'reading the records';
      return await this.report();
    } finally {
      progressStop.abort();
      await reportProgress;
    }
  }

  private async openMarkets(): Promise<void> {
    const { arena, schedule, options, operations } = this;
    const record: Listener = (call, response) => {
      operations.record(call, response);
      this.outages.record(call, response);
    };
    const start = async <Sale extends ChaosSale>(sale: Sale): Promise<Sale> => {
      this.markets.push(sale);
      await sale.start();
      return sale;
    };
    const open = (terms: Terms): Promise<Market> => start(new Market(arena.platform.run, terms, options.seed, record));
    // First, while the platform is idle, because it must be armed before its entries close.
    await start(new RaffleSale(arena, raffleTerms, options.seed, record));
    this.queue = await start(new QueueSale(arena, queueTerms, options.seed, record));
    this.main = await open(mainTerms(options.perSecond));
    const late = await open(paced(lateTerms, options.perSecond));
    const operated = await open(paced(operatedTerms, options.perSecond));
    await start(new ShopSale(arena.platform.run, paced(shopTerms, options.perSecond), options.seed, record));
    const withdrawals = schedule.steps.filter(
      ({ point }) => point !== undefined && crashCaseOf(point) === 'withdrawal',
    ).length;
    const doomed: Market[] = [];
    // Two sales per withdrawal, because it may have to be tried again.
    for (let nth = 1; nth <= Math.min(withdrawals * 2, withdrawalsMax * 2); nth++)
      doomed.push(await open(paced(withdrawnTerms(nth), options.perSecond)));
    this.nemesis = new Nemesis(arena, this.main, this.queue.entrants, async () => {
      const sale = doomed.shift();
      if (!sale) throw new Error('there is no sale left to withdraw');
      await sale.withdraw();
    });
    this.operator = new Operator(operated, options.seed);
    this.operator.start();
    this.stopImpatience = startImpatience(arena, [this.main.id, late.id]);
  }

  /** Crash points at which no process died yet. They are tried once more. */
  private missed(): Schedule['steps'] {
    return this.schedule.steps.filter(({ point }) => point !== undefined && this.arena.crashes.hits(point) === 0);
  }

  private async readSales(): Promise<SaleFacts[]> {
    const sales: SaleFacts[] = [];
    for (const market of this.markets) {
      const records = await market.records();
      sales.push({
        name: market.terms.name,
        history: { ...market.history, boughtAgain: await boughtAgain(this.arena) },
        records,
        ...(market instanceof RankedSale && { ranked: { ...(await market.facts()), outages: this.outages.all } }),
        ...(market instanceof ShopSale && { bookDifferences: await market.differences(records) }),
      });
    }
    return sales;
  }

  private async report(): Promise<ChaosReport> {
    const { arena, schedule, options, operations, nemesis } = this;
    const sales = await this.readSales();
    const faults = nemesis.struck.map((struck) => ({
      ...struck,
      waiting: waitingAt(this.queue.entrants, nemesis.startedAtMs + struck.atMs),
    }));
    const recoveries = recoveriesOf(faults);
    const letters = await countDeadLetters(arena, nemesis.poisoned);
    const points = schedule.steps.flatMap(({ point }) => point ?? []);
    const hits = new Map<CrashPoint, number>(points.map((point) => [point, arena.crashes.hits(point)]));
    const withdrawn: OperationName[] = this.markets.some((market) => market.withdrawn) ? ['withdraw'] : [];
    const evaluation = evaluateChaos({
      sales,
      counts: operations.counts,
      expectedOperations: [...usual, ...withdrawn],
      hits,
      neverSoldAgain: arena.pauses.stopped ? [] : faults.flatMap(neverSoldAfter),
      doubts: [
        ...nemesis.struck.flatMap(({ step, failed }) =>
          failed === undefined ? [] : [`${nameOf(step)} could not be caused: ${failed}`],
        ),
        ...this.markets.flatMap(({ terms, doubts }) => [...new Set(doubts)].map((doubt) => `${terms.name}: ${doubt}`)),
        ...queueDoubts(recoveries),
        ...(arena.pauses.stopped ? ['the run was stopped'] : []),
      ],
      strangeLetters: letters.others.length,
      missingLetters: Math.max(0, nemesis.poisoned - letters.poisoned),
    });
    const strange = letters.others.slice(0, 20).map((text) => `dead letter: ${text}`);
    return {
      verdict: evaluation.verdict,
      seed: options.seed,
      minutes: options.minutes,
      quick: options.quick ?? false,
      perSecond: options.perSecond,
      seconds: Math.round((Date.now() - this.startedAtMs) / 1_000),
      operations: {
        total: operations.total(),
        ok: operations.total('ok'),
        fail: operations.total('fail'),
        unknown: operations.total('unknown'),
      },
      operationsByName: operations.counts,
      classes: evaluation.classes,
      recovered: evaluation.recovered,
      crowds: sales.flatMap(({ name, ranked }) => (ranked ? crowdOf(name, ranked) : [])),
      outages: this.outages.all,
      faults: faults.length,
      recoveries,
      crashPoints: Object.fromEntries(hits),
      deadLetters: letters.poisoned + letters.others.length,
      steps: faults.map((struck) => ({ ...struck, step: nameOf(struck.step) })),
      findings: [...evaluation.findings, ...strange].slice(0, 200),
    };
  }

  private async reportProgress(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await delay(lineEveryMs, undefined, { signal }).catch(() => undefined);
      const { operations, nemesis } = this;
      const seconds = Math.round((Date.now() - this.startedAtMs) / 1_000);
      this.options.note(
        `${seconds} s · ${nemesis.struck.length} of ${nemesis.planned} faults done · ${nemesis.now} · ${operations.total()} operations, ${operations.total('unknown')} unknown · ${this.main.sold.length} sold · ${this.queue.stage.purchases.size} served by the queue`,
      );
    }
  }
}
