import { randomUUID } from 'node:crypto';
import { hasLastingWaitlist, type QueueSnapshot } from '@floodgate/contracts';
import { Database, inTurn, Job, Jobs, Publisher, type ForEach } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { LedgerStore } from '../stock/ledger/ledger.store.js';
import { Dispatcher } from './dispatch/dispatcher.js';
import { GrantSender } from './dispatch/grant-sender.js';
import type { RoundResult } from './dispatch/queue-round.js';
import { DispatcherLag, type SaleLag } from './dispatcher-lag.js';
import { EditReview } from './edits/edit-review.js';
import { ExclusionMarks } from './edits/exclusion-marks.js';
import { QueueEmails } from './outcome/queue-emails.js';
import { showQueues } from './queue-metrics.js';
import { readSnapshot } from './queue-snapshot.js';
import { Obstacles } from './obstacles.js';
import { QueueSales, servedUntilMs, type QueueSale } from './state/queue-sales.js';
import { QueueSettings } from './state/queue-settings.js';
import { QueueStore } from './state/queue.store.js';
import { RunningQueuesStore, type ListedQueue, type RunningQueue } from './state/running-queues.store.js';
import { WaitlistAnnouncer } from './waitlist/waitlist-announcer.js';
import { QueueDraw } from './draw/queue-draw.js';

/** A queue is read once more this long after a change, when the cached copy of an unarmed sale has expired. It also paces retries. */
const lookAgainMs = 2_000;
/** The wait until the next round if queue, sale and stock are unchanged. For an idle queue, it is only a safety net. */
const pauseMs: Record<RoundResult['state'], number> = {
  more: 0,
  waiting: 0,
  stalled: 0,
  skipping: Infinity,
  idle: 600_000,
};
/** An idle queue polls while free units don't reach its entries, because the real inventory can change. */
const pollEveryMs = 10_000;
/** A round reads every skipped entry, so a queue that has some watches their obstacles instead. */
const watchEveryMs = 1_000;
/** The instance that frees a unit also allocates it. In case it dies first, all instances check the stock of resting queues. */
const sweepEveryMs = 4_000;
/** The job is not idle from this time before a deadline. */
const soonMs = 10_000;
/** A queue ends this long after its deadline, because the message that extends the sale may be late. */
const overAfterMs = 10_000;

interface DueQueue extends RunningQueue {
  /** Changes with the queue, its sale, and the stock changes of this process. */
  revision: string;
}

/** What this process saw when it last attended to a queue. */
interface Visit extends Pick<DueQueue, 'revision' | 'stock' | 'wantedStock'> {
  state: RoundResult['state'];
  nextRoundAtMs: number;
  /** The next visit, even if no round is due. Unlike a poll, it has to be on time. */
  nextLookAtMs: number;
  /** The fingerprint of the obstacles before the last round, if they were being watched. */
  obstacles: string | null;
  /** Since when the queue has had work without the stock changing. */
  stuckSinceMs: number | null;
  snapshot: QueueSnapshot | null;
}

/**
 * Drives every running queue: it schedules the draw, starts the dispatcher's rounds, sends overdue grants again, and broadcasts a
 * snapshot to the gateways. It works from what Postgres has stored, so any instance picks up where a crashed one left off.
 * A queue without work rests until it changes, its sale or stock changes, or its next deadline comes.
 */
@Injectable()
export class QueueJob {
  private readonly visits = new Map<string, Visit>();
  private readonly lag = new DispatcherLag();
  private readonly source = randomUUID();
  private seq = 0;
  private sweptAtMs = -Infinity;

  constructor(
    private readonly database: Database,
    private readonly queues: QueueStore,
    private readonly running: RunningQueuesStore,
    private readonly ledger: LedgerStore,
    private readonly sales: QueueSales,
    private readonly settings: QueueSettings,
    private readonly obstacles: Obstacles,
    private readonly draw: QueueDraw,
    private readonly edits: EditReview,
    private readonly marks: ExclusionMarks,
    private readonly emails: QueueEmails,
    private readonly waitlist: WaitlistAnnouncer,
    private readonly dispatcher: Dispatcher,
    private readonly sender: GrantSender,
    private readonly publisher: Publisher,
    private readonly jobs: Jobs,
  ) {
    showQueues(() => this.snapshots, this.lag, settings);
  }

  /** The running queues as they were last broadcast. */
  get snapshots(): QueueSnapshot[] {
    return [...this.visits.values()].flatMap(({ snapshot }) => snapshot ?? []);
  }

  /** For how long a queue has had work without progress, or has not been attended to. */
  stalledMs(saleId: string): number {
    const lag = this.lag.read().find((one) => one.saleId === saleId);
    return lag ? this.stalledMsOf(lag) : 0;
  }

  /** The running queues that have made no progress for over a second. */
  get stalled(): { saleId: string; ms: number }[] {
    return this.lag
      .read()
      .map((lag) => ({ saleId: lag.saleId, ms: this.stalledMsOf(lag) }))
      .filter(({ ms }) => ms > 1_000);
  }

  /** Each queue is visited in a task of its own, so a slow or failing one delays no other. */
  @Job({ name: 'queues', everyMs: 250, watches: ['queue', 'queue_entry', 'queue_grant', 'sale', 'lane_item'] })
  async run(_stopping: AbortSignal, forEach: ForEach = inTurn): Promise<boolean> {
    const listed = await this.list();
    const due = new Map(listed.filter((queue) => this.isDue(queue)).map((queue) => [queue.saleId, queue]));
    const saleIds = new Set(listed.map(({ saleId }) => saleId));
    for (const saleId of this.visits.keys()) if (!saleIds.has(saleId)) this.visits.delete(saleId);
    this.lag.track(listed, new Set(due.keys()), this.snapshots);
    this.dispatcher.busyQueues = [...this.visits.values()].filter(({ state }) => pauseMs[state] === 0).length;
    const expectsWork = listed.some((queue) => this.isDue(queue, { withinMs: soonMs, ignoresPolls: true }));
    const queues = await this.running.read([...due.keys()]);
    await forEach(
      queues.map((queue) => ({ ...queue, revision: due.get(queue.saleId)!.revision })),
      ({ saleId }) => saleId,
      (queue) => this.visitAndMeasure(queue, expectsWork),
    );
    return expectsWork;
  }

  private stalledMsOf({ saleId, unattendedMs }: SaleLag): number {
    const snapshot = this.visits.get(saleId)?.snapshot;
    return Math.max(unattendedMs, snapshot?.stillSinceMs ? snapshot.atMs - snapshot.stillSinceMs : 0);
  }

  private async list(): Promise<ListedQueue[]> {
    const isSweep = performance.now() - this.sweptAtMs >= sweepEveryMs;
    const listed = await this.running.list({ withStock: isSweep });
    if (isSweep) {
      this.sweptAtMs = performance.now();
      for (const { saleId, wantedStock } of listed) {
        const last = this.visits.get(saleId);
        if (last && last.wantedStock !== wantedStock) last.revision = '';
      }
      // This empty message lets gateways notice that they have missed a snapshot.
      if (listed[0]) this.publish(listed[0].nowMs, []);
    }
    return listed.map((queue) => ({
      ...queue,
      revision: `${queue.revision}/${this.ledger.revisions.of(queue.saleId)}`,
    }));
  }

  private isDue(
    { saleId, revision, hasGrants, nowMs }: ListedQueue,
    { withinMs = 0, ignoresPolls = false } = {},
  ): boolean {
    const last = this.visits.get(saleId);
    if (last?.revision !== revision || last.state !== 'idle' || hasGrants) return true;
    return nowMs + withinMs >= Math.min(last.nextLookAtMs, ignoresPolls ? Infinity : last.nextRoundAtMs);
  }

  /** @param isAwake whether the next run follows within the job's usual interval */
  private async visitAndMeasure(queue: DueQueue, isAwake: boolean): Promise<void> {
    await this.visit(queue);
    const { state, stuckSinceMs = null } = this.visits.get(queue.saleId) ?? {};
    const isBehind = state === 'more' || state === 'stalled' || stuckSinceMs !== null;
    this.lag.noteVisit(queue.saleId, isBehind ? 'behind' : isAwake ? 'caught-up' : 'resting');
  }

  private async visit(queue: DueQueue): Promise<void> {
    const { saleId, nowMs, revision, stock, wantedStock, hasGrants } = queue;
    const last = this.visits.get(saleId);
    const hasChanged = last?.revision !== revision || last.stock !== stock;
    const hasWork = hasChanged || nowMs >= last.nextRoundAtMs || hasGrants;
    if (!hasWork && nowMs < last.nextLookAtMs) return;
    const seen = { revision, stock, wantedStock };
    const sale = await this.sales.find(saleId);
    if (!sale) {
      const times = { nextRoundAtMs: nowMs + pollEveryMs, nextLookAtMs: Infinity, stuckSinceMs: null };
      this.visits.set(saleId, { ...seen, ...times, state: 'idle', obstacles: null, snapshot: last?.snapshot ?? null });
      return;
    }
    await this.settings.refreshSwitches();
    await this.prepare(queue, sale);

    let { state = 'idle', nextRoundAtMs = 0 } = last ?? {};
    const isWatching = last?.state === 'skipping';
    const deadlineMs = nextDeadlineMs(queue, sale);
    const obstacles = isWatching && sale.copy ? await this.obstacles.fingerprint(sale) : null;
    if (hasWork || (isWatching && obstacles !== last.obstacles)) {
      if (hasGrants) await this.sender.resend(sale);
      if (sale.copy && (queue.phase !== 'joining' || hasGrants)) state = await this.dispatch(sale);
      if (state === 'more') this.jobs.wake('queues');
      const hasUnannounced = queue.hasEntries && queue.hasUnannounced;
      const mustPoll = state === 'idle' && nowMs >= sale.opensAtMs && (wantedStock !== null || hasUnannounced);
      nextRoundAtMs = Math.min(nowMs + (mustPoll ? pollEveryMs : pauseMs[state]), deadlineMs);
      // Winners come first. One page per visit leaves the queue's lock free most of the time.
      const isServed = !hasGrants && state !== 'more' && state !== 'stalled';
      const mayAnnounce = hasUnannounced && queue.exclusionsMarkedTo === null && isServed;
      if (mayAnnounce && (await this.waitlist.announceNextPage(sale)) === 'more') nextRoundAtMs = nowMs;
    }
    const isStuck = (state === 'stalled' || hasGrants) && last?.stock === stock;
    const stuckSinceMs = isStuck ? (last.stuckSinceMs ?? nowMs) : null;
    const snapshot = await this.broadcast(sale, stuckSinceMs);
    const isSettled = !hasChanged && !hasGrants && nextRoundAtMs > nowMs && isPrepared(queue, sale);
    const lookInMs = state === 'skipping' ? watchEveryMs : isSettled ? Infinity : lookAgainMs;
    const nextLookAtMs = Math.min((snapshot?.atMs ?? nowMs) + lookInMs, deadlineMs);
    this.visits.set(saleId, { ...seen, state, nextRoundAtMs, nextLookAtMs, obstacles, stuckSinceMs, snapshot });
  }

  /** Selling can be suspended for hours, so the job polls the cause instead of running rounds. */
  private async dispatch(sale: QueueSale): Promise<RoundResult['state']> {
    const state = await this.dispatcher.dispatch(sale.saleId);
    const isHeld = state === 'waiting' && (await this.obstacles.holdEveryone(sale));
    return isHeld ? 'skipping' : state;
  }

  /** Does whatever must precede a round, or ends the queue once its time is up. */
  private async prepare(queue: RunningQueue, sale: QueueSale): Promise<void> {
    if (queue.nowMs >= endsAtMs(queue, sale)) {
      if (!queue.hasGrants) await this.end(sale);
      return;
    }
    if (queue.phase === 'joining') await this.draw.schedule(queue, sale);
    if (queue.phase === 'drawing') this.jobs.wake('queue-draws');
    if (!queue.isEnforced) await this.queues.enforce(sale);
    if (queue.pricedVersion < sale.version) await this.edits.run(sale);
    if (queue.exclusionsMarkedTo !== null) {
      await this.marks.markNextPage(sale);
      this.jobs.wake('queues');
    }
  }

  /** Takes one visit per page of closing emails, which leaves room in the outbox for other sales. */
  private end(sale: QueueSale): Promise<void> {
    return this.queues.change(sale.saleId, async (tx, queue) => {
      if ((await this.emails.closeNextPage(tx, sale)) === 'done') queue.phase = 'over';
    });
  }

  private async broadcast(sale: QueueSale, stuckSinceMs: number | null): Promise<QueueSnapshot | null> {
    const snapshot = await readSnapshot(this.database, sale);
    if (!snapshot) return null;
    snapshot.stillSinceMs = stuckSinceMs !== null && snapshot.atMs - stuckSinceMs > lookAgainMs ? stuckSinceMs : null;
    this.publish(snapshot.atMs, [snapshot]);
    return snapshot;
  }

  private publish(atMs: number, lines: QueueSnapshot[]): void {
    this.publisher.publishStockUpdate({ source: this.source, seq: this.seq++, atMs, lanes: [], lines });
  }
}

function endsAtMs({ hasEntries, isReadmitting }: RunningQueue, sale: QueueSale): number {
  // Nobody can join after the close, so an empty waitlist stays empty.
  const isDeserted = hasLastingWaitlist(sale) && !hasEntries && !isReadmitting;
  return Math.min(servedUntilMs(sale), isDeserted ? sale.closesAtMs : Infinity) + overAfterMs;
}

/** When time alone will next change the queue. The waitlist of a sale that was never armed lapses at the close. */
function nextDeadlineMs(queue: RunningQueue, sale: QueueSale): number {
  const { opensAtMs, closesAtMs } = sale;
  const ends = [closesAtMs, closesAtMs + overAfterMs, servedUntilMs(sale), endsAtMs(queue, sale)];
  return Math.min(...[queue.drawAtMs, opensAtMs, ...ends].filter((atMs) => atMs > queue.nowMs));
}

/** False while the queue waits for its draw, or for a response from seckill. */
function isPrepared({ phase, beaconRound, isEnforced }: RunningQueue, { copy }: QueueSale): boolean {
  return phase !== 'drawing' && (phase !== 'joining' || beaconRound !== 'unknown') && (isEnforced || !copy);
}
