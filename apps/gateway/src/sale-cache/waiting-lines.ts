import { Injectable } from '@nestjs/common';
import {
  drawKey,
  drawnNumber,
  drawSeed,
  isRehearsal,
  rehearsalDrawMs,
  seedHash,
  type WaitingLine,
  type Draw,
  type SaleDocument,
} from '@floodgate/contracts';

/** A line that seckill has not named for this long is over. */
const keptMs = 3_600_000;
const longSeconds = 30;
/** A guess: this long before or after an opening, half of its buyers have their page open. */
const halfLeaveMs = 600_000;

/** The draw of a waiting line with the secrets that are published after it, so that buyers can check their numbers. */
export interface DrawView extends Draw {
  key: string;
  seed: string;
}

/** The waiting lines of all sales, from seckill's broadcasts. */
@Injectable()
export class WaitingLines {
  private readonly known = new Map<string, WaitingLine>();
  private readonly draws = new WeakMap<NonNullable<WaitingLine['draw']>, DrawView>();

  apply(waitingLines: readonly WaitingLine[]): void {
    for (const waitingLine of waitingLines) {
      const known = this.known.get(waitingLine.saleId);
      if (known && known.version > waitingLine.version) continue;
      // A draw never changes, even if Redis has lost it. The known object is kept, so that its key is computed only
      // once.
      waitingLine.draw = known?.draw ?? waitingLine.draw;
      this.known.set(waitingLine.saleId, waitingLine);
    }
  }

  /** Whether any line calls buyers at the moment. */
  get areCalling(): boolean {
    return this.known.values().some(isCalling);
  }

  /** Whether the line of this sale calls buyers at the moment. */
  isCalling(saleId: string): boolean {
    const waitingLine = this.known.get(saleId);
    return waitingLine !== undefined && isCalling(waitingLine);
  }

  /** How many buyers wait in lines that are longer than half a minute. */
  get waitingLong(): number {
    let count = 0;
    for (const waitingLine of this.known.values()) {
      const waiting = waitingLine.last - waitingLine.counter;
      if (isCalling(waitingLine) && waiting > longSeconds * waitingLine.perSecond) count += waiting;
    }
    return count;
  }

  /** Whether any line has its draw within this time. */
  drawsWithin(ms: number): boolean {
    return this.known.values().some(({ atMs, drawAtMs }) => atMs < drawAtMs && drawAtMs - atMs <= ms);
  }

  /** An estimate of the open pages of all buyers who have joined a line. */
  get openPages(): number {
    let pages = 0;
    for (const { joined, last, atMs, opensAtMs, closesAtMs } of this.known.values())
      if (atMs < closesAtMs) pages += Math.max(joined, last) / 2 ** (Math.abs(atMs - opensAtMs) / halfLeaveMs);
    return pages;
  }

  /** Whether the sale has a line and is open. */
  isOpen(saleId: string): boolean {
    const waitingLine = this.known.get(saleId);
    return waitingLine !== undefined && isOpen(waitingLine);
  }

  /** Undefined for a sale without a line. */
  of(saleId: string): WaitingLine | undefined {
    return this.known.get(saleId);
  }

  all(): WaitingLine[] {
    return [...this.known.values()];
  }

  /** The time of the draw, fixed when the first buyer joins. @param drawSeconds time between draw and opening until then */
  drawAtMs({ saleId, opensAtMs }: Pick<SaleDocument, 'saleId' | 'opensAtMs'>, drawSeconds: number): number {
    return this.of(saleId)?.drawAtMs ?? opensAtMs - (isRehearsal(saleId) ? rehearsalDrawMs : drawSeconds * 1_000);
  }

  /** Null before the draw. */
  drawOf({ ridSecret }: Pick<SaleDocument, 'ridSecret'>, { draw }: WaitingLine): DrawView | null {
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
    const waitingLine = this.of(document.saleId);
    const draw = waitingLine && this.drawOf(document, waitingLine);
    return draw ? drawnNumber(draw.key, pseudonym, draw.joined) : null;
  }

  /** Drops lines that seckill no longer has. @param nowMs by the platform's clock */
  forgetOld(nowMs: number): void {
    for (const [saleId, { atMs }] of this.known) if (atMs < nowMs - keptMs) this.known.delete(saleId);
  }
}

const isOpen = ({ atMs, opensAtMs, closesAtMs }: WaitingLine): boolean => atMs >= opensAtMs && atMs < closesAtMs;

const isCalling = (waitingLine: WaitingLine): boolean =>
  waitingLine.last > waitingLine.counter && !waitingLine.stopped && isOpen(waitingLine);

/** Hash of the draw's seed. It is public from the approval of the sale on; see `drawSeed`. */
export const seedHashOf = ({ ridSecret }: Pick<SaleDocument, 'ridSecret'>): string => seedHash(drawSeed(ridSecret));
