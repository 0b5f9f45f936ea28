import { Injectable } from '@nestjs/common';
import { LaneRegistry } from '../fence/lane-registry.js';
import { isAtRest } from '../fence/lane-rounds.js';
import { nextRecalls } from './calls.js';
import { ClaimStore } from './claims/claim.store.js';
import { unclaimedUnits } from './claims/claims.js';
import type { WaitingLineFacts } from './counter.js';
import type { Looked } from './waiting-line.store.js';

/** Tells the waiting lines about their sales, from what this process knows of the lanes. */
@Injectable()
export class LineSales {
  constructor(
    private readonly lanes: LaneRegistry,
    private readonly claims: ClaimStore,
  ) {}

  /** The sales that are not over. */
  active(): Set<string> {
    return new Set(this.lanes.all().flatMap((lane) => (isAtRest(lane) ? [] : lane.saleId)));
  }

  /** For how long reservations have waited for Postgres. */
  behindMs(): number {
    return this.lanes.behindMs();
  }

  /** Whether the sale sells now. Only lines of such sales get a part of the pace. */
  sells(saleId: string): boolean {
    const lanes = this.lanes.ofSale(saleId);
    return lanes.length > 0 && lanes.every((lane) => lane.open && lane.view?.state === 'ARMED');
  }

  /** Reads the stock for a step of the line, and notes the items that have run out or returned. @throws InfrastructureError */
  async stock(saleId: string, nowMs: number): Promise<Pick<WaitingLineFacts, 'selling' | 'available' | 'unclaimed'>> {
    if (!this.sells(saleId)) return { selling: false, available: 0, unclaimed: 0 };
    const units = new Map<string, number>();
    for (const { itemId, available, moving } of this.lanes.ofSale(saleId).flatMap(({ view }) => view!.items))
      units.set(itemId, (units.get(itemId) ?? 0) + Math.max(0, available) + moving);
    const [claims, known] = await Promise.all([this.claims.claim(saleId, [], nowMs), this.claims.recalls(saleId)]);
    const recalls = nextRecalls(known, units, nowMs);
    if (recalls.length > 0) await this.claims.settle(saleId, { recalls });
    const available = units.values().reduce((sum, count) => sum + count, 0);
    return { selling: true, available, unclaimed: unclaimedUnits(claims?.all ?? [], units) };
  }

  /**
   * The times of the line, if they differ from those of the sale in Redis. Buyers who join bring the times that their gateway knows, which
   * may be old. A sale that was ended early ends its line too. Otherwise gateways would go on waiting for buyers.
   */
  newTimes(saleId: string, { fields, nowMs }: Looked): { opensAtMs?: number; closesAtMs?: number } {
    const views = this.lanes.ofSale(saleId).flatMap(({ view }) => view ?? []);
    const [view] = views;
    if (!view) return {};
    const hasEnded = views.every(({ state }) => state === 'ENDED' || state === 'WITHDRAWN');
    const closesAtMs = Number(fields.get('closesAtMs'));
    if (hasEnded) return nowMs < closesAtMs ? { closesAtMs: nowMs } : {};
    const isSame = view.opensAtMs === Number(fields.get('opensAtMs')) && view.closesAtMs === closesAtMs;
    return isSame ? {} : { opensAtMs: view.opensAtMs, closesAtMs: view.closesAtMs };
  }
}
