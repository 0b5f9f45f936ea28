import { Injectable } from '@nestjs/common';
import type { SaleDocument } from '@floodgate/contracts';
import { SaleCacheRefresher } from './sale-cache-refresher.js';
import type { LaneSnapshot } from './lane-snapshot.js';
import { Sales } from './sales.js';

/** Finds the lanes of a sale for endpoints that show the remaining units, which must be recent. */
@Injectable()
export class RecentLanes {
  constructor(
    private readonly sales: Sales,
    private readonly refresher: SaleCacheRefresher,
  ) {}

  /**
   * Returns the lanes, and requests them from seckill if the known ones are too old. Empty if Redis does not have the
   * sale; null if recent lanes cannot be had.
   */
  async of(document: SaleDocument, ageMaxMs: number): Promise<LaneSnapshot[] | null> {
    if (document.archived) return [];
    const known = this.known(document, ageMaxMs);
    if (known) return known;
    await this.refresher.refreshSale(document.saleId);
    return this.known(document, ageMaxMs);
  }

  /** Requests newer lanes in the background, if the known ones are older than this. */
  refreshIfOlder(document: SaleDocument, ageMs: number): void {
    if (!document.archived && !this.known(document, ageMs)) void this.refresher.refreshSale(document.saleId);
  }

  /** The age of the oldest reading. */
  ageMsOf(lanes: readonly LaneSnapshot[]): number {
    const nowMs = this.sales.clock.nowOrLocalMs();
    return Math.max(0, ...lanes.map(({ atMs }) => nowMs - atMs));
  }

  /** Like {@link of}, but without a request. */
  known(document: SaleDocument, ageMaxMs: number): LaneSnapshot[] | null {
    const nowMs = this.sales.clock.nowMs();
    if (nowMs === null) return null;
    const lanes = this.sales.saleCache.lanesOf(document.saleId);
    if (lanes.length === 0)
      return document.state === 'APPROVED' || this.sales.saleCache.isCurrent() ? emptyUnlessArmed(document) : null;
    const isRecent = lanes.every((lane) => nowMs - lane.atMs <= ageMaxMs && lane.items.size >= document.items.length);
    return isRecent && !this.sales.saleCache.hasGap ? lanes : null;
  }
}

/**
 * Returns no lanes if Redis does not have the sale yet, or has it no longer. Returns null for an armed sale, because
 * Redis must have it.
 */
const emptyUnlessArmed = ({ state }: SaleDocument): LaneSnapshot[] | null =>
  state === 'ARMED' || state === 'PAUSED' ? null : [];
