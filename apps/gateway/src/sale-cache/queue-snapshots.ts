import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import {
  drawKey,
  drawSeed,
  isRehearsal,
  rehearsalDrawMs,
  seedHash,
  type QueueSnapshot,
  type Draw,
  type SaleDocument,
  type StockUpdate,
} from '@floodgate/contracts';

/** A queue that has not been broadcast for this long is over. */
const keptMs = 3_600_000;
/** A guess: this long before or after an opening, half of its buyers have their page open. */
const halfLeaveMs = 600_000;

/** The draw of a queue with the secrets that are published after it, so that buyers can check their ranks. */
export interface DrawView extends Draw {
  key: string;
  seed: string;
}

/** The state of each sale's queue, from the order service's broadcasts. A quiet queue is rarely broadcast. */
@Injectable()
export class QueueSnapshots {
  private readonly known = new Map<string, QueueSnapshot>();
  private readonly draws = new WeakMap<NonNullable<QueueSnapshot['draw']>, DrawView>();
  private readonly lastSeq = new QuickLRU<string, number>({ maxSize: 64 });
  /** Postgres's time of the latest broadcast that followed its predecessor. */
  private confirmedAtMs = 0;

  /** Returns false if a broadcast was missed, so that all snapshots must be requested. */
  follow({ source, seq, atMs, lines = [] }: StockUpdate): boolean {
    const isComplete = seq === (this.lastSeq.get(source) ?? -1) + 1;
    this.lastSeq.set(source, seq);
    if (isComplete) this.confirmedAtMs = Math.max(this.confirmedAtMs, atMs);
    this.apply(lines);
    return isComplete;
  }

  /** When the snapshot was last known to be current. */
  asOfMs({ atMs }: QueueSnapshot): number {
    return Math.max(atMs, this.confirmedAtMs);
  }

  apply(snapshots: readonly QueueSnapshot[]): void {
    for (const snapshot of snapshots) {
      const known = this.known.get(snapshot.saleId);
      if (known && snapshot.atMs < known.atMs) continue;
      // The known object is kept, so that the draw's key is computed only once.
      if (known && isDeepStrictEqual(known.draw, snapshot.draw)) snapshot.draw = known.draw;
      this.known.set(snapshot.saleId, snapshot);
    }
  }

  /**
   * Takes the list of all running queues. A closed sale's queue that it lacks is over, and its last broadcast may have been missed. Other
   * queues are kept, because an instance that has just started doesn't list them yet.
   */
  applyRunning(snapshots: readonly QueueSnapshot[], nowMs: number): void {
    const running = new Set(snapshots.map(({ saleId }) => saleId));
    for (const [saleId, { closesAtMs }] of this.known)
      if (closesAtMs <= nowMs && !running.has(saleId)) this.known.delete(saleId);
    this.apply(snapshots);
  }

  /** An estimate of the open pages of all buyers who have joined a queue. */
  get openPages(): number {
    let pages = 0;
    for (const snapshot of this.known.values()) {
      const { joined, last, opensAtMs, closesAtMs } = snapshot;
      const atMs = this.asOfMs(snapshot);
      if (atMs < closesAtMs) pages += Math.max(joined, last) / 2 ** (Math.abs(atMs - opensAtMs) / halfLeaveMs);
    }
    return pages;
  }

  /** Undefined for a sale without a queue. */
  of(saleId: string): QueueSnapshot | undefined {
    return this.known.get(saleId);
  }

  all(): QueueSnapshot[] {
    return [...this.known.values()];
  }

  /** The time of the draw. @param drawSeconds time between draw and opening, for a sale that has no queue yet */
  drawAtMs({ saleId, opensAtMs }: Pick<SaleDocument, 'saleId' | 'opensAtMs'>, drawSeconds: number): number {
    return this.of(saleId)?.drawAtMs ?? opensAtMs - (isRehearsal(saleId) ? rehearsalDrawMs : drawSeconds * 1_000);
  }

  /** Null before the draw. */
  drawOf({ ridSecret }: Pick<SaleDocument, 'ridSecret'>, { draw }: QueueSnapshot): DrawView | null {
    if (!draw) return null;
    let view = this.draws.get(draw);
    if (!view) {
      const seed = drawSeed(ridSecret);
      this.draws.set(draw, (view = { ...draw, seed, key: drawKey(seed, draw) }));
    }
    return view;
  }

  /** Drops queues that are no longer broadcast. @param nowMs by the platform's clock */
  forgetOld(nowMs: number): void {
    for (const [saleId, { atMs }] of this.known) if (atMs < nowMs - keptMs) this.known.delete(saleId);
  }
}

/** The highest rank that has won any item, or 0. */
export const servedUpToRank = ({ queue }: QueueSnapshot): number =>
  queue.items.reduce((highest, item) => Math.max(highest, item.servedUpToRank), 0);

/** Hash of the draw's seed. It is public from the approval of the sale on; see `drawSeed`. */
export const seedHashOf = ({ ridSecret }: Pick<SaleDocument, 'ridSecret'>): string => seedHash(drawSeed(ridSecret));
