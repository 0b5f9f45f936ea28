import { Injectable } from '@nestjs/common';
import type { StockUpdate, LaneUpdate, SaleDocument } from '@floodgate/contracts';
import QuickLRU from 'quick-lru';
import { saleCacheCurrent } from '../metrics.js';
import { LaneSnapshot } from './lane-snapshot.js';
import { PlatformClock } from './platform-clock.js';

/** A sale that no broadcast named for this long is no longer in Redis. */
const keptMs = 3_600_000;
/** A stock update older than this is not used. The gateway asks seckill instead. */
const updateTrustedMs = 3_000;

export interface CachedSale {
  lanes: Map<number, LaneSnapshot>;
  /** `hash32` of every account ever admitted in the sale. */
  admitted: Set<number>;
}

/**
 * The state of every sale in Redis, from seckill's broadcasts. Gateways use it to refuse attempts and to show stock,
 * never to admit. If it is incomplete or old, they ask seckill.
 */
@Injectable()
export class SaleCache {
  private readonly sales = new Map<string, CachedSale>();
  /** Only a few instances broadcast at the same time. The limit drops the entries of stopped processes. */
  private readonly lastSeq = new QuickLRU<string, number>({ maxSize: 64 });
  /** Number of gaps in the broadcasts. The start counts as the first gap, because the sale cache is empty then. */
  private gaps = 1;
  private gapsClosed = 0;
  private newestMs = 0;
  /** When the last broadcast of lanes arrived, in monotonic milliseconds. */
  heardAtMs = performance.now();

  constructor(private readonly clock: PlatformClock) {
    saleCacheCurrent.read = () => [[{}, Number(this.isCurrent())]];
  }

  /**
   * Sets the clock, except before the whole stock update was received for the first time. Without the clock, a gateway serves
   * nobody: it does not know the lanes of all sales yet.
   */
  private see(atMs: number): void {
    if (this.gapsClosed > 0) this.clock.see(atMs);
  }

  /** Applies a broadcast. @returns false if messages were missed, so that the whole stock update must be requested */
  apply(message: StockUpdate): boolean {
    this.heardAtMs = performance.now();
    this.see(message.atMs);
    this.newestMs = Math.max(this.newestMs, message.atMs);
    const last = this.lastSeq.get(message.source);
    let complete = message.seq === (last ?? NaN) + 1 || message.lanes.every((lane) => lane.whole);
    this.lastSeq.set(message.source, message.seq);
    for (const lane of message.lanes) complete = this.applyLane(lane) && complete;
    if (!complete) this.gaps++;
    return !this.hasGap;
  }

  /**
   * Applies a response with whole lanes.
   * @param closes the `gapCount` before the request, or null if not all lanes were requested
   */
  applyWhole(response: { atMs: number; lanes: LaneUpdate[] }, closes: number | null): void {
    for (const lane of response.lanes) this.applyLane(lane);
    if (closes !== null) {
      this.newestMs = Math.max(this.newestMs, response.atMs);
      this.gapsClosed = Math.max(this.gapsClosed, closes);
    }
    this.see(response.atMs);
  }

  /** Whether a message was missed, so that only a response with all lanes completes the sale cache. */
  get hasGap(): boolean {
    return this.gapsClosed < this.gaps;
  }

  get gapCount(): number {
    return this.gaps;
  }

  all(): IterableIterator<[saleId: string, CachedSale]> {
    return this.sales.entries();
  }

  sale(saleId: string): CachedSale | undefined {
    return this.sales.get(saleId);
  }

  /** The known lanes of a sale, however old they are. */
  lanesOf(saleId: string): LaneSnapshot[] {
    return [...(this.sales.get(saleId)?.lanes.values() ?? [])];
  }

  /**
   * The admissions that this gateway has, so that a response from seckill can leave them out.
   * @param saleId absent: those of all sales
   */
  known(saleId?: string): { saleId: string; lane: number; load: string; admitted: number }[] {
    return [...this.sales]
      .filter(([id]) => saleId === undefined || id === saleId)
      .flatMap(([id, { lanes }]) =>
        [...lanes].map(([lane, { load, admitted }]) => ({ saleId: id, lane, load, admitted })),
      );
  }

  /** Whether the sale cache is complete and at most 3 s old. */
  isCurrent(): boolean {
    return !this.hasGap && this.isFresh(this.newestMs);
  }

  /** All lanes of the sale, or null if one is missing or older than 3 s. */
  trustedLanes(document: SaleDocument): LaneSnapshot[] | null {
    if (this.hasGap) return null;
    const known = this.sales.get(document.saleId)?.lanes;
    if (!known || known.size < document.lanes) return null;
    const lanes = [...known.values()];
    return lanes.every((lane) => this.isFresh(lane.atMs)) ? lanes : null;
  }

  /**
   * Whether the account was admitted in the sale. If so, a repeated request may have to get its first response again (a
   * replay).
   */
  isAdmitted(saleId: string, accountHash: number): boolean {
    return this.sales.get(saleId)?.admitted.has(accountHash) ?? false;
  }

  /** Adds an account that has just reserved through this gateway, because its retry can arrive before seckill's next broadcast. */
  noteAdmitted(saleId: string, accountHash: number): void {
    this.sales.get(saleId)?.admitted.add(accountHash);
  }

  /** Drops sales that have left Redis. A sale with a million buyers takes megabytes. */
  forgetOld(): void {
    for (const [saleId, { lanes }] of this.sales) {
      if ([...lanes.values()].every((lane) => lane.atMs < this.newestMs - keptMs)) this.sales.delete(saleId);
    }
  }

  private isFresh(atMs: number): boolean {
    const nowMs = this.clock.nowMs();
    return nowMs !== null && nowMs - atMs < updateTrustedMs;
  }

  private applyLane(message: LaneUpdate): boolean {
    const sale = this.sales.get(message.saleId) ?? {
      lanes: new Map<number, LaneSnapshot>(),
      admitted: new Set<number>(),
    };
    this.sales.set(message.saleId, sale);
    const lane = sale.lanes.getOrInsertComputed(message.lane, () => new LaneSnapshot());
    return lane.apply(message, sale.admitted);
  }
}
