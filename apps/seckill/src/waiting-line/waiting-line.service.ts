import { randomUUID } from 'node:crypto';
import { isRehearsal, type WaitingLine, type Draw } from '@floodgate/contracts';
import { createLogger, errorText, InfrastructureError, Job, Publisher } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { callFields } from './calls.js';
import { moveCounter, newCounter, restoredCounter, speedOf, type Counter, type WaitingLineFacts } from './counter.js';
import { reportsIn, settingsIn, type Report } from './gateway-reports.js';
import { LineSales } from './line-sales.js';
import { WaitingLineDraw, roundIn } from './waiting-line-draw.js';
import { isRecorded, WaitingLineRecorder } from './waiting-line-recorder.js';
import { WaitingLineStore, nextVersion, type Looked } from './waiting-line.store.js';
import { firstPace, nextPace, queuedOf, rehearsedPace, type Load, type Pace } from './pace.js';

const stepMs = 250;
/** If another process has moved a counter or set the pace within this time, this process does nothing. */
const restMs = 150;
const searchEveryMs = 5_000;
/** Lines open together if the second opens within this time of the first. */
const together = 1_000;
/** Gateways report every 250 ms, if they are busy or know a line. */
const reportedWithinMs = 1_000;
/** This process keeps a line this long after the end of the sale, for buyers' pages that are still open. */
const keptAfterEndMs = 60_000;

/** Values that apply to all lines. */
interface Shared {
  pace: Pace;
  /** See `queuedOf`. */
  queued: number;
  /** How many called buyers came but have no response yet. */
  unserved: number;
  calling: boolean;
}

/**
 * Moves the counters of all waiting lines, and sends them to the gateways. Every process does this, but the version in Redis ensures that
 * only one process writes each step.
 */
@Injectable()
export class WaitingLineService {
  /** The lines as they were last sent. They are used for metrics, and to restore lines that Redis has lost. */
  readonly known = new Map<string, WaitingLine>();
  /** See `Counter.stillSinceMs`. */
  readonly stillSince = new Map<string, number | null>();
  shared: Shared = { pace: firstPace(0), queued: 0, unserved: 0, calling: true };
  private readonly logger = createLogger('line');
  private readonly source = randomUUID();
  private seq = 0;
  private readonly noted = new Set<string>();
  private searchedAtMs = Number.NEGATIVE_INFINITY;
  private reportedAtMs = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly store: WaitingLineStore,
    private readonly draw: WaitingLineDraw,
    private readonly recorder: WaitingLineRecorder,
    private readonly sales: LineSales,
    private readonly publisher: Publisher,
  ) {}

  /** Makes this process move the counter of a sale's line. */
  note(saleId: string): void {
    this.noted.add(saleId);
  }

  /** Notes that a busy gateway has reported its load. */
  reported(): void {
    this.reportedAtMs = performance.now();
  }

  /** Remembers a line that a gateway has reported, if it is newer than the known one. It is used if Redis loses the line. */
  remember(waitingLine: WaitingLine): void {
    if ((this.known.get(waitingLine.saleId)?.version ?? 0) < waitingLine.version)
      this.known.set(waitingLine.saleId, waitingLine);
    this.note(waitingLine.saleId);
  }

  /** Sets the pace that a rehearsal has measured. Later measurements start from this pace. @throws InfrastructureError */
  async beginWith(perSecond: number): Promise<void> {
    for (;;) {
      const seen = await this.store.lookAtPace();
      const pace = JSON.stringify(rehearsedPace(perSecond, seen?.nowMs ?? 0));
      if ((await this.store.advancePace(seen?.version ?? 0, { pace })) === 'advanced') return;
    }
  }

  @Job({ name: 'line', everyMs: stepMs })
  async run(): Promise<void> {
    await this.search();
    const waiting = [...this.known.values()].filter(
      ({ saleId, last, counter, stopped, opensAtMs, atMs }) =>
        last > counter && !stopped && atMs >= opensAtMs && this.sales.sells(saleId),
    ).length;
    void this.recorder.next(waiting > 0); // Without `await`, because the counters must not wait for the recorder.
    const isReported = performance.now() - this.reportedAtMs < reportedWithinMs;
    if (this.noted.size > 0 || isReported) await this.setPace(waiting > 0);
    if (this.noted.size === 0) return;
    const waitingLines = await Promise.all(
      [...this.noted].map((saleId) =>
        this.keep(saleId, partOf(this.known.get(saleId), [...this.known.values()], waiting)).catch((error: unknown) => {
          if (error instanceof InfrastructureError) this.logger.debug({ saleId }, errorText(error));
          else this.logger.error({ saleId, err: error }, 'the line stands still');
          return null;
        }),
      ),
    );
    const moved = waitingLines.filter((waitingLine) => waitingLine !== null);
    if (moved.length === 0) return;
    const atMs = Math.max(...moved.map((waitingLine) => waitingLine.atMs));
    this.publisher.publishStockUpdate({ source: this.source, seq: this.seq++, atMs, lanes: [], lines: moved });
  }

  /** Finds lines that were begun by other processes. */
  private async search(): Promise<void> {
    if (performance.now() - this.searchedAtMs < searchEveryMs) return;
    this.searchedAtMs = performance.now();
    const unknown = this.sales.active().difference(this.noted);
    for (const saleId of await this.store.having([...unknown])) this.note(saleId);
  }

  /** Calculates the pace from the reports of all gateways. @param calls whether any line calls buyers */
  private async setPace(calls: boolean): Promise<void> {
    const seen = await this.store.lookAtPace();
    if (!seen) return;
    const { reports, gone } = reportsIn(seen);
    const settings = settingsIn(seen, reports);
    const decided = sum(reports, (report) => report.judged);
    const load: Load = {
      calls,
      judged: decided,
      waitedMs: decided === 0 ? 0 : sum(reports, (report) => report.waitedMs * report.judged) / decided,
      waiting: sum(reports, (report) => report.waiting),
      soon: sum(reports, ({ soon = 0 }) => soon),
      behindMs: this.sales.behindMs(),
    };
    // Uses defaults for missing fields, because an older release may have written the pace.
    let pace = { ...firstPace(0), ...(JSON.parse(seen.fields.get('pace') ?? '{}') as Partial<Pace>) };
    if (seen.nowMs - pace.steppedAtMs >= restMs) {
      pace = nextPace(pace, load, settings.pace, seen.nowMs);
      await this.store.advancePace(seen.version, { pace: JSON.stringify(pace), settings: JSON.stringify(settings) });
      await this.store.forgetGateways(gone);
    }
    this.shared = {
      pace,
      queued: queuedOf(load, pace),
      unserved: load.waiting + sum(reports, ({ away }) => away),
      calling: settings.calling,
    };
  }

  /**
   * Moves the counter of one line.
   * @param part the line's share of the pace, from 0 to 1
   * @returns the line for the gateways, or null if another process has just sent it
   */
  private async keep(saleId: string, part: number): Promise<WaitingLine | null> {
    const seen = await this.lookAndRestore(saleId);
    if (!seen || (seen.nowMs > Number(seen.fields.get('closesAtMs')) + keptAfterEndMs && isRecorded(saleId, seen))) {
      this.noted.delete(saleId);
      this.known.delete(saleId);
      this.stillSince.delete(saleId);
      return null;
    }
    await this.draw.drawIfDue(saleId, seen);
    await this.recorder.beginIfDue(saleId, seen);
    const known = readCounter(seen);
    const pace = this.shared.pace.pace * part;
    this.stillSince.set(saleId, known?.stillSinceMs ?? null);
    // Not `movedAtMs`: during an update, the steps of an earlier release must not keep this process from noting the calls.
    const steppedAtMs = seen.fields.get('steppedAtMs');
    if (known && seen.nowMs - Number(steppedAtMs ?? 0) < restMs) {
      // Also remembers steps of other processes, in case Redis loses the line.
      this.known.set(saleId, toWaitingLine(saleId, seen, known, this.shared));
      return null;
    }
    const counter = moveCounter(known ?? newCounter(seen.nowMs, pace), await this.factsOf(saleId, seen, part));
    const fields = {
      counter: JSON.stringify(counter),
      steppedAtMs: seen.nowMs,
      ...callFields(counter),
      // The line was restored, or begun by an earlier release.
      ...(known && steppedAtMs === undefined ? { usesUnknownTo: lastOf(seen.fields, seen.nowMs) } : {}),
      ...this.sales.newTimes(saleId, seen),
      ...this.draw.nameRound(seen),
    };
    if ((await this.store.advance(saleId, seen.version, fields)) === 'outdated') return null;
    const waitingLine = toWaitingLine(saleId, seen, counter, this.shared);
    this.known.set(saleId, waitingLine);
    return waitingLine;
  }

  /** Reads a line. If Redis has lost it, restores it from what this process remembers, because buyers keep their numbers in tokens. */
  private async lookAndRestore(saleId: string): Promise<Looked | null> {
    const seen = await this.store.look(saleId);
    const known = this.known.get(saleId);
    if (!known || (seen && seen.fields.has('counter'))) return seen;
    const nowMs = seen?.nowMs ?? known.atMs;
    if (nowMs > known.closesAtMs + keptAfterEndMs) return seen;
    const restored = { ...known };
    if (seen) {
      restored.joined = Math.max(known.joined, Number(seen.fields.get('joined') ?? '0'));
      restored.last = Math.max(known.last, Number(seen.fields.get('last') ?? '0'));
    }
    this.logger.warn({ saleId, counter: known.counter, last: restored.last }, 'Redis had lost the line');
    await this.store.restore(restored, seen?.version ?? 0, JSON.stringify(restoredCounter(known, nowMs)));
    return this.store.look(saleId);
  }

  private async factsOf(saleId: string, { nowMs, fields }: Looked, part: number): Promise<WaitingLineFacts> {
    const number = (name: string): number => Number(fields.get(name) ?? '0');
    return {
      nowMs,
      opensAtMs: number('opensAtMs'),
      last: lastOf(fields, nowMs),
      calling: this.shared.calling,
      isRehearsal: isRehearsal(saleId),
      ...(await this.sales.stock(saleId, nowMs)),
      pace: this.shared.pace.pace * part,
      queued: this.shared.queued,
      crowded: this.shared.pace.crowding > 1,
      // `came` also includes the buyers who were not served. In an overload, gateways refuse most requests before they read the buyer's
      // token.
      came: number('came') + this.shared.unserved * part,
      units: number('units'),
    };
  }
}

/**
 * The part of the pace that a line gets. Lines that open at the same time call their first buyers together, before they
 * count as waiting.
 * @param waiting how many lines call buyers already
 */
export function partOf(
  waitingLine: WaitingLine | undefined,
  waitingLines: readonly WaitingLine[],
  waiting: number,
): number {
  const opening =
    waitingLine && waitingLine.atMs < waitingLine.opensAtMs
      ? waitingLines.filter(
          ({ atMs, opensAtMs, last }) => last > 0 && atMs < opensAtMs && opensAtMs < waitingLine.opensAtMs + together,
        ).length
      : 0;
  return 1 / Math.max(1, waiting + opening);
}

const sum = (reports: readonly Report[], of: (report: Report) => number): number =>
  reports.reduce((total, report) => total + of(report), 0);

const readCounter = ({ fields }: Looked): Counter | undefined => {
  const text = fields.get('counter');
  return text === undefined ? undefined : { ...newCounter(0, 1), ...(JSON.parse(text) as Partial<Counter>) };
};

/** The last number that a buyer got. 0 before the draw, because no buyer has a number then. */
const lastOf = (fields: ReadonlyMap<string, string>, nowMs: number): number => {
  const isDrawn = nowMs >= Number(fields.get('drawAtMs'));
  return isDrawn ? Math.max(Number(fields.get('joined') ?? '0'), Number(fields.get('last') ?? '0')) : 0;
};

function toWaitingLine(
  saleId: string,
  { nowMs, version, fields }: Looked,
  counter: Counter,
  { calling, pace }: Shared,
): WaitingLine {
  const beacon = roundIn(fields);
  const digest = fields.get('digest');
  return {
    saleId,
    version: nextVersion(version),
    atMs: nowMs,
    drawAtMs: Number(fields.get('drawAtMs')),
    opensAtMs: Number(fields.get('opensAtMs')),
    closesAtMs: Number(fields.get('closesAtMs')),
    joined: Number(fields.get('joined') ?? '0'),
    ...(beacon ? { beacon } : {}),
    ...(digest === undefined ? {} : { digest }),
    draw: JSON.parse(fields.get('draw') ?? 'null') as Draw | null,
    counter: Math.floor(counter.counter),
    validFrom: 1,
    last: lastOf(fields, nowMs),
    perSecond: round(counter.perSecond),
    perSecondMax: round(speedOf(counter, pace.pace)),
    movedMs: counter.openMs,
    unitsPerNumber: round(counter.unitsPerNumber),
    stopped: calling ? (counter.soldOut ? 'sold-out' : null) : 'operator',
    stillSinceMs: counter.stillSinceMs,
    pace: { perSecond: round(pace.pace), limitedBy: pace.limitedBy },
  };
}

const round = (value: number): number => Math.round(value * 1_000) / 1_000;
