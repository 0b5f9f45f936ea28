import type { QueueSnapshot } from '@floodgate/contracts';
import type { ListedQueue } from './state/running-queues.store.js';

/** An idle job checks its queues every five seconds, so a queue without work only counts as unattended after this time. */
const restMs = 6_000;

/** Times on this process's monotonic clock. */
interface Progress {
  opensAtMs: number;
  visitedAtMs: number;
  caughtUpAtMs: number;
}

export interface SaleLag {
  readonly saleId: string;
  /** Since the dispatcher last had nothing left to do for the sale. */
  readonly lagMs: number;
  /** Since it last got through a visit to the sale's queue. */
  readonly unattendedMs: number;
}

/** Tracks how far the dispatcher is behind. Only a success resets a lag, so it also grows while rounds hang or fail. */
export class DispatcherLag {
  private sales = new Map<string, Progress>();

  /** Nothing is late before the opening. */
  read(): SaleLag[] {
    const nowMs = performance.now();
    return [...this.sales].map(([saleId, { opensAtMs, visitedAtMs, caughtUpAtMs }]) => {
      const since = (atMs: number): number => Math.max(0, nowMs - Math.max(atMs, opensAtMs));
      return { saleId, lagMs: since(caughtUpAtMs), unattendedMs: since(visitedAtMs) };
    });
  }

  /** Forgets all other queues. Until a queue has been broadcast, its opening is estimated from its draw. */
  track(running: readonly ListedQueue[], due: ReadonlySet<string>, snapshots: readonly QueueSnapshot[]): void {
    const openings = new Map(snapshots.map(({ saleId, opensAtMs }) => [saleId, opensAtMs]));
    const nowMs = performance.now();
    this.sales = new Map(
      running.map((queue) => {
        const known = this.sales.get(queue.saleId);
        const renewed = (atMs = nowMs): number => (due.has(queue.saleId) ? Math.min(atMs, nowMs) : nowMs + restMs);
        const opensAtMs = nowMs + (openings.get(queue.saleId) ?? queue.opensAtMs) - queue.nowMs;
        return [
          queue.saleId,
          { opensAtMs, visitedAtMs: renewed(known?.visitedAtMs), caughtUpAtMs: renewed(known?.caughtUpAtMs) },
        ];
      }),
    );
  }

  noteVisit(saleId: string, outcome: 'behind' | 'caught-up' | 'resting'): void {
    const progress = this.sales.get(saleId);
    if (!progress) return;
    progress.visitedAtMs = performance.now() + (outcome === 'resting' ? restMs : 0);
    if (outcome !== 'behind') progress.caughtUpAtMs = progress.visitedAtMs;
  }
}
