import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import {
  drawKey,
  drawnNumber,
  drawSeed,
  isRehearsal,
  rehearsalDrawMs,
  seedHash,
  type QueueSnapshot,
  type Draw,
  type SaleDocument,
} from '@floodgate/contracts';

/** A line that has not been broadcast for this long is over. */
const keptMs = 3_600_000;
/** A line that was read this much later is newer whatever its version, which falls when Postgres is restored from a backup. */
const surelyNewerMs = 5_000;
/** A guess: this long before or after an opening, half of its buyers have their page open. */
const halfLeaveMs = 600_000;

/** The draw of a waiting line with the secrets that are published after it, so that buyers can check their numbers. */
export interface DrawView extends Draw {
  key: string;
  seed: string;
}

/** The state of each sale's queue, from the order service's broadcasts. */
@Injectable()
export class QueueSnapshots {
  private readonly known = new Map<string, QueueSnapshot>();
  private readonly draws = new WeakMap<NonNullable<QueueSnapshot['draw']>, DrawView>();

  apply(snapshots: readonly QueueSnapshot[]): void {
    for (const snapshot of snapshots) {
      const known = this.known.get(snapshot.saleId);
      if (known && !replaces(snapshot, known)) continue;
      // The known object is kept, so that the draw's key is computed only once.
      if (known && isDeepStrictEqual(known.draw, snapshot.draw)) snapshot.draw = known.draw;
      this.known.set(snapshot.saleId, snapshot);
    }
  }

  /** Whether the line of this sale calls buyers at the moment. */
  isCalling(saleId: string): boolean {
    const snapshot = this.known.get(saleId);
    return snapshot !== undefined && isCalling(snapshot);
  }

  /** An estimate of the open pages of all buyers who have joined a line. */
  get openPages(): number {
    let pages = 0;
    for (const { joined, last, atMs, opensAtMs, closesAtMs } of this.known.values())
      if (atMs < closesAtMs) pages += Math.max(joined, last) / 2 ** (Math.abs(atMs - opensAtMs) / halfLeaveMs);
    return pages;
  }

  /** Undefined for a sale without a line. */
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

  /** The number that a pseudonym has if it takes part in the draw. Null before the draw. */
  drawnNumberOf(document: Pick<SaleDocument, 'saleId' | 'ridSecret'>, pseudonym: string): number | null {
    const snapshot = this.of(document.saleId);
    const draw = snapshot && this.drawOf(document, snapshot);
    return draw ? drawnNumber(draw.key, pseudonym, draw.joined) : null;
  }

  /** Drops lines that are no longer broadcast. @param nowMs by the platform's clock */
  forgetOld(nowMs: number): void {
    for (const [saleId, { atMs }] of this.known) if (atMs < nowMs - keptMs) this.known.delete(saleId);
  }
}

/** During an upgrade, the seckill service of an earlier release still broadcasts its line, which has versions of its own. */
function replaces(next: QueueSnapshot, known: QueueSnapshot): boolean {
  if (!next.queue !== !known.queue) return next.queue !== undefined;
  if (next.version === known.version) return next.atMs >= known.atMs;
  return next.version > known.version || next.atMs > known.atMs + surelyNewerMs;
}

/** What staff see of a queue: everyone who waits, whether or not their request is known, and the entries per item. */
export function demandOf({
  queue,
  last,
  joined,
  counter,
}: QueueSnapshot): Pick<NonNullable<QueueSnapshot['queue']>, 'waiting' | 'items'> {
  if (!queue) return { waiting: Math.max(0, (last || joined) - counter), items: [] };
  return { waiting: queue.waiting + queue.silent, items: queue.items };
}

const isOpen = ({ atMs, opensAtMs, closesAtMs }: QueueSnapshot): boolean => atMs >= opensAtMs && atMs < closesAtMs;

/** Entries have numbers too, but only entry-token clients wait for a call. */
export const hasUncalled = ({ last, counter, queue }: QueueSnapshot): boolean => last > counter && queue?.silent !== 0;

const isCalling = (snapshot: QueueSnapshot): boolean => hasUncalled(snapshot) && !snapshot.stopped && isOpen(snapshot);

/** Hash of the draw's seed. It is public from the approval of the sale on; see `drawSeed`. */
export const seedHashOf = ({ ridSecret }: Pick<SaleDocument, 'ridSecret'>): string => seedHash(drawSeed(ridSecret));
