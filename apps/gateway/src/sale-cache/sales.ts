import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import {
  hash32,
  hasLastingWaitlist,
  isFirstCome,
  isRaffle,
  refuse,
  refuseWithoutQueue,
  type ItemQuantity,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { SaleCache } from './sale-cache.js';
import type { LaneSnapshot } from './lane-snapshot.js';
import { PlatformClock } from './platform-clock.js';
import { SaleCatalogue } from './sale-catalogue.js';
import { itemPulled, nextUnits, nextUnitsOf, soldOut } from './next-units.js';
import { mayReturn } from './returning-units.js';
import { ended, refusalIfClosed, refusalOutsideWindow } from './sale-window.js';

/**
 * The gateway's clock is an estimate. This close to the opening or the end, only Redis knows whether the sale is open.
 */
const boundaryMs = 50;

/**
 * Answers questions about sales from the catalogue, the sale cache and the clock, without asking seckill. Its methods return
 * null if the response is not certain.
 */
@Injectable()
export class Sales {
  constructor(
    readonly catalogue: SaleCatalogue,
    readonly saleCache: SaleCache,
    readonly clock: PlatformClock,
  ) {}

  /** The refusal for every account that was never admitted in the sale. Null if seckill must be asked. */
  refusalForAll(saleId: string): Refusal | null {
    const document = this.catalogue.get(saleId);
    if (document?.archived) return ended();
    if (isRaffle(document)) return onlyByDraw();
    const nowMs = this.clock.nowMs();
    if (!document || nowMs === null || isNearBoundary(document, nowMs)) return null;
    const lanes = this.sellingLanes(document);
    if (!lanes) return null;
    const closed = refusalIfClosed(document, lanes, nowMs);
    if (!closed) return allSoldOut(document, lanes, nowMs);
    return lanes.every((lane) => knowsAllAdmitted(document, lane, closed)) ? closed : null;
  }

  /** The refusal for a sold-out item, under the same conditions as {@link refusalForAll}. */
  refusalForItems(document: SaleDocument, accountId: string, items: readonly ItemQuantity[]): Refusal | null {
    const nowMs = this.clock.nowMs();
    const lanes = this.sellingLanes(document);
    if (nowMs === null || !lanes || isNearBoundary(document, nowMs) || refusalIfClosed(document, lanes, nowMs))
      return null;
    const empty = items.find(({ itemId }) => lanes.every((lane) => (lane.items.get(itemId)?.available ?? 1) <= 0));
    if (!empty || this.saleCache.isAdmitted(document.saleId, hash32(accountId))) return null;
    const item = document.items.find(({ itemId }) => itemId === empty.itemId);
    if (item?.pulled) return itemPulled(item.itemId);
    const nextUnitsAt = item && nextUnitsOf(item, document, lanes, nowMs);
    return soldOut('item-sold-out', {
      itemId: empty.itemId,
      remaining: 0,
      mayReturn: mayReturn(document, lanes, empty.itemId),
      nextUnitsAt,
    });
  }

  /** A race takes queue entries until it ends: before the opening, and while it is paused or sold out. */
  refusalForQueue(document: SaleDocument): Refusal | null {
    if (document.archived) return ended();
    if (isRaffle(document)) return onlyByDraw();
    if (isFirstCome(document)) return refuseWithoutQueue();
    // Only the order service knows who is still waiting after the close, and for how long they can change their entry.
    const mayHaveWaitlist = document.returns === 'list' || hasLastingWaitlist(document);
    if (mayHaveWaitlist && document.state !== 'ENDED' && document.state !== 'WITHDRAWN') return null;
    const closed = refusalOutsideWindow(document, this.saleCache.lanesOf(document.saleId), this.clock.nowOrLocalMs());
    return closed?.code === 'SALE_ENDED' ? closed : null;
  }

  /**
   * The refusal for a raffle, and for a sale that certainly has no lane in Redis. Null if it may have a lane: only Redis
   * knows whether an attempt is a replay.
   */
  refusalWithoutLanes(document: SaleDocument): Refusal | null {
    if (document.archived) return ended();
    if (isRaffle(document)) return onlyByDraw();
    const nowMs = this.clock.nowMs();
    if (nowMs === null) return refuse('UNAVAILABLE', 'platform-starting');
    if (this.saleCache.sale(document.saleId)) return null;
    return document.state === 'APPROVED' || this.saleCache.isCurrent() ? refusalIfClosed(document, [], nowMs) : null;
  }

  /**
   * Whether the sale certainly sells now. Then the gateway may refuse attempts itself, because seckill would refuse
   * them too.
   */
  sellsForSure(document: SaleDocument): boolean {
    const nowMs = this.clock.nowMs();
    const lanes = this.sellingLanes(document);
    return (
      nowMs !== null &&
      lanes !== null &&
      !isNearBoundary(document, nowMs) &&
      refusalIfClosed(document, lanes, nowMs) === null
    );
  }

  /** Whether a running sale has free units of an item. */
  hasUnits(document: SaleDocument, itemId: string): boolean {
    return this.saleCache.trustedLanes(document)?.some((lane) => (lane.items.get(itemId)?.available ?? 0) > 0) ?? false;
  }

  /**
   * The platform's time for a request for an entry token, or null before the first clock reading. The estimate runs
   * behind Redis's clock, so a request that seems up to {@link boundaryMs} early may be in time: it waits until the
   * opening.
   */
  async nowForEntry({ opensAtMs }: SaleDocument): Promise<number | null> {
    const nowMs = this.clock.nowMs();
    const earlyMs = opensAtMs - (nowMs ?? opensAtMs);
    if (earlyMs <= 0 || earlyMs > boundaryMs) return nowMs;
    await wait(earlyMs);
    return Math.max(opensAtMs, this.clock.nowMs() ?? 0);
  }

  private sellingLanes(document: SaleDocument): LaneSnapshot[] | null {
    const lanes = this.saleCache.trustedLanes(document);
    return lanes?.every((lane) => lane.selling) ? lanes : null;
  }
}

const onlyByDraw = (): Refusal => refuse('NOT_ELIGIBLE', 'sale-is-raffle');

const isNearBoundary = ({ opensAtMs, closesAtMs }: SaleDocument, nowMs: number): boolean =>
  Math.abs(nowMs - opensAtMs) <= boundaryMs || Math.abs(nowMs - closesAtMs) <= boundaryMs;

/**
 * Whether this snapshot was read after the sale closed, so that it has all admitted accounts. With an earlier one, an
 * admitted buyer who missed the response could be refused instead of getting the replay.
 */
function knowsAllAdmitted(document: SaleDocument, lane: LaneSnapshot, { code }: Refusal): boolean {
  if (code === 'SALE_NOT_OPEN') return true;
  if (code === 'SALE_PAUSED') return lane.state === 'PAUSED';
  return lane.state === 'ENDED' || lane.state === 'WITHDRAWN' || lane.atMs >= document.closesAtMs;
}

/**
 * The refusal if all items are sold out. The refusal names the first item, because the body with the requested items
 * has not been read yet.
 */
function allSoldOut(document: SaleDocument, lanes: readonly LaneSnapshot[], nowMs: number): Refusal | null {
  const itemId = document.items[0]?.itemId;
  const isEmpty = lanes.every((lane) => lane.itemsLeft === 0 && lane.items.size >= document.items.length);
  if (!isEmpty || itemId === undefined) return null;
  return soldOut('sale-sold-out', {
    itemId,
    remaining: 0,
    mayReturn: mayReturn(document, lanes),
    nextUnitsAt: nextUnits(document, lanes, nowMs),
  });
}
