import { drawLateAfterMs, isFirstCome, isRaffle, stalledAfterMs, type SaleOverview } from '@floodgate/contracts';
import { Database, isoTime, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SellingGate } from '../../purchase/gate/selling-gate.js';
import { areOtherSessionsSettled } from '../../purchase/order/sessions-sql.js';
import { countUndecided } from '../../queue/demand/read-demand.js';
import { QueueJob } from '../../queue/queue.job.js';
import { rankedUpTo, readQueue, type Queue } from '../../queue/state/queue-row.js';
import { servedUntilMs, waitlistUntilOf, type QueueSale } from '../../queue/state/queue-sales.js';
import { readRaffle, takesNoEntries } from '../../raffle/raffle-row.js';
import { ReportStore } from '../report/report.store.js';
import { AttemptTallyStore } from '../report/attempt-tally.store.js';
import { readLapsingWins } from './lapsing-wins.js';
import { Prospects, wantedUnits } from './prospects.js';
import { readFigures, type Figures } from './read-figures.js';
import { statusOf, type StatusFacts } from './sale-status.js';

/** The facts in which a queue and a raffle differ. */
type Progress = Pick<StatusFacts, 'period' | 'draw' | 'hold' | 'prospect'> &
  Pick<SaleOverview, 'askedToAccept' | 'waitlistUntil'> & { drawAtMs: number };

/** Summarises a sale for every staff tool. Its status and units come from one snapshot, and it locks nothing. */
@Injectable()
export class SaleOverviews {
  constructor(
    private readonly database: Database,
    private readonly gate: SellingGate,
    private readonly queues: QueueJob,
    private readonly prospects: Prospects,
    private readonly tallies: AttemptTallyStore,
    private readonly reports: ReportStore,
  ) {}

  async of(sale: QueueSale): Promise<SaleOverview> {
    await this.gate.refreshSwitches();
    const overview = await this.database.transaction((tx) => this.read(tx, sale), { isolation: 'repeatable read' });
    return isFirstCome(sale) ? { ...overview, ...(await this.rushOf(sale, overview)) } : overview;
  }

  /** A merchant's latest sales whose overview may have `lapsingWins`. */
  async withExpiredWins(merchantId: string): Promise<string[]> {
    const rows = await this.database.query<{ saleId: string }>(
      `SELECT sale_id AS "saleId" FROM sale s
       WHERE merchant_id = $1 AND archived_at IS NULL AND ended_at_ms IS NULL
         AND (winners_window_seconds IS NOT NULL OR entries_close_at_ms IS NOT NULL AND NOT stock_freed)
         AND NOT EXISTS (SELECT FROM queue WHERE sale_id = s.sale_id AND closed_at IS NOT NULL)
         AND EXISTS (SELECT FROM orders WHERE sale_id = s.sale_id AND state = 'CLOSED' AND paid_at IS NULL OFFSET 0)
       ORDER BY opens_at_ms DESC LIMIT 20`,
      [merchantId],
    );
    return rows.map(({ saleId }) => saleId);
  }

  /** What a first-come sale shows instead of entrants. The time reads the whole ledger, so it waits until nothing is left. */
  private async rushOf(
    { saleId, opensAtMs, copy }: QueueSale,
    { total, items }: Figures,
  ): Promise<Pick<SaleOverview, 'attempts' | 'soldOutAfterMs'>> {
    const attempts = (copy && (await this.tallies.attempts(copy))?.total) ?? 0;
    if (total.left > 0) return { attempts };
    const sellOuts = new Map((await this.reports.sellOuts(saleId)).map((one) => [one.itemId, one.withAllUnitsAt]));
    const times = items
      .filter(({ units }) => units > 0)
      .map(({ itemId }) => sellOuts.get(itemId)?.getTime() ?? Infinity);
    const lastMs = times.reduce((last, atMs) => Math.max(last, atMs), opensAtMs);
    return times.length > 0 && lastMs < Infinity ? { attempts, soldOutAfterMs: lastMs - opensAtMs } : { attempts };
  }

  private async read(tx: Transaction, sale: QueueSale): Promise<SaleOverview> {
    const { saleId } = sale;
    const figures = await readFigures(tx, sale);
    const waves = await tx.query<{ itemId: string }>(
      'SELECT item_id AS "itemId" FROM sale_item WHERE sale_id = $1 AND (later_units > 0 OR leftovers_at_ms IS NOT NULL)',
      [saleId],
    );
    const inWaves = new Set(waves.map(({ itemId }) => itemId));
    const isRaffled = isRaffle(sale.copy ?? sale.document);
    const progress = await (isRaffled ? this.ofRaffle(tx, sale, figures) : this.ofQueue(tx, sale, figures));
    const status = statusOf({ ...figures, ...progress, inWaves, isRaffle: isRaffled });
    const { askedToAccept, waitlistUntil } = progress;
    const isSelling = progress.period === 'open' || progress.period === 'waitlist';
    const lapsingWins = isSelling && (await readLapsingWins(tx, sale, figures));
    return {
      saleId,
      status,
      ...(status === 'joining' && { nextAt: isoTime(progress.drawAtMs) }),
      ...(status === 'upcoming' && { nextAt: isoTime(sale.opensAtMs) }),
      ...(waitlistUntil && status !== 'ended' && { waitlistUntil }),
      askedToAccept,
      ...(lapsingWins && { lapsingWins }),
      ...figures,
    };
  }

  private async ofQueue(tx: Transaction, sale: QueueSale, { total, items }: Figures): Promise<Progress> {
    const { saleId, copy } = sale;
    const queue = await readQueue(tx, saleId);
    const nowMs = queue?.nowMs ?? copy?.readAtMs ?? Date.now();
    const period = periodOf(sale, nowMs, nowMs >= servedUntilMs(sale));
    const isServed = copy !== null && (period === 'open' || period === 'waitlist');
    const prospect = isServed ? await this.prospects.ofQueue(tx, copy, items) : null;
    const isAwaited = total.waiting > 0 || prospect === 'serving';
    // Once a long draw has ranked its front, it only holds up the units that the front has left over.
    const hasLeftovers = isServed && prospect === null && wantedUnits(items).size > 0;
    return {
      period,
      draw: queue && (rankedUpTo(queue) === 0 || hasLeftovers) ? drawOf(queue) : null,
      drawAtMs: queue?.drawAtMs ?? sale.opensAtMs,
      hold: this.holdOf(sale, 'queue') ?? (isAwaited ? await this.holdOfQueue(tx, sale) : null),
      prospect,
      askedToAccept: await countUndecided(tx, sale, nowMs),
      ...waitlistUntilOf(sale, nowMs),
    };
  }

  private async ofRaffle(tx: Transaction, sale: QueueSale, { items }: Figures): Promise<Progress> {
    const raffle = await readRaffle(tx, sale.saleId);
    const nowMs = raffle?.nowMs ?? Date.now();
    const progress: Progress = {
      period: periodOf(sale, nowMs, raffle?.isOver ?? nowMs >= sale.closesAtMs),
      draw: null,
      drawAtMs: raffle?.entriesCloseAtMs ?? sale.opensAtMs,
      hold: this.holdOf(sale, 'raffle'),
      prospect: null,
      askedToAccept: 0,
    };
    if (!raffle || !sale.copy || progress.period !== 'open') return progress;
    if (!takesNoEntries(raffle)) return { ...progress, draw: 'joining' };
    if (!raffle.drawnAt) return { ...progress, draw: drawDueAt(raffle.round?.atMs ?? progress.drawAtMs, nowMs) };
    const prospect = await this.prospects.ofRaffle(tx, sale.copy, items);
    const isStalled = prospect === 'serving' && this.gate.holdOf('raffle') === 'unknown';
    return { ...progress, prospect, hold: progress.hold ?? (isStalled ? 'stalled' : null) };
  }

  private holdOf({ state, copy }: QueueSale, way: 'queue' | 'raffle'): Progress['hold'] {
    if (state === 'PAUSED') return 'paused';
    if (this.gate.holdOf(way) === 'stopped') return 'stopped';
    return state === 'APPROVED' && !copy?.armed ? 'stalled' : null;
  }

  private async holdOfQueue(tx: Transaction, { saleId, exclusiveActivityId }: QueueSale): Promise<Progress['hold']> {
    if (!this.gate.switches['line.calling']) return 'stopped';
    if (this.queues.stalledMs(saleId) >= stalledAfterMs) return 'stalled';
    const mayStart = !exclusiveActivityId || (await areOtherSessionsSettled(tx, exclusiveActivityId, saleId));
    return mayStart ? null : 'other-session';
  }
}

function periodOf({ state, opensAtMs, closesAtMs }: QueueSale, nowMs: number, isOver: boolean): Progress['period'] {
  if (state === 'WITHDRAWN') return 'cancelled';
  if (isOver) return 'ended';
  if (nowMs < opensAtMs) return 'before';
  return nowMs < closesAtMs ? 'open' : 'waitlist';
}

function drawOf({ phase, joined, drawAtMs, beaconRound, nowMs }: Queue): Progress['draw'] {
  if (phase === 'ranked' || phase === 'over' || joined === 0) return null;
  if (phase === 'joining' && nowMs < drawAtMs) return 'joining';
  return drawDueAt(typeof beaconRound === 'object' ? beaconRound.atMs : drawAtMs, nowMs);
}

const drawDueAt = (dueAtMs: number, nowMs: number): Progress['draw'] =>
  nowMs < dueAtMs + drawLateAfterMs ? 'drawing' : 'draw-late';
