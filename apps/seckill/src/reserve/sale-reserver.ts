import { setTimeout as wait } from 'node:timers/promises';
import { unpackItems } from '@floodgate/contracts';
import { createLogger, errorText } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { LaneRegistry, type Lane } from '../fence/lane-registry.js';
import type { LaneResult, ReserveAttempt } from '../stock/stock.store.js';
import { LaneReserver, type ReserveBatch } from './lane-reserver.js';
import { LaneTransfer, type SaleUnits } from './lane-transfer.js';

/**
 * The time for all transfers of one request. It is short, because the other attempts of the request are already decided and wait for the
 * same response.
 */
const transfersMaxMs = 400;
/**
 * How often transfers are tried for one request. An attempt may need several items, and other buyers may take the units that were
 * transferred.
 */
const roundsMax = 4;

type SoldOut = LaneResult & { itemId: string };

/**
 * Reserves units of a sale with one or more lanes. The buyer's lane decides first. If it does not have enough units, units are transferred
 * from other lanes, and the lane decides again. So a buyer gets "sold out" only if the whole sale is sold out.
 */
@Injectable()
export class SaleReserver {
  private readonly logger = createLogger('sale-reserver');

  constructor(
    private readonly lane: LaneReserver,
    private readonly transfer: LaneTransfer,
    private readonly lanes: LaneRegistry,
  ) {}

  /** As {@link LaneReserver.reserve}, but `remaining` and `mayReturn` of a sold-out item count all lanes of the sale. */
  async reserve(batch: ReserveBatch): Promise<LaneResult[]> {
    const results = await this.lane.reserve(batch);
    const lane = this.lanes.get(batch.saleId, batch.lane);
    if (lane?.view && lane.view.lanes > 1 && results.some(isSoldOut)) await this.tryOtherLanes(lane, batch, results);
    return results;
  }

  /** Replaces `sold-out` results, which are true only for this lane, by results for the whole sale. */
  private async tryOtherLanes(lane: Lane, batch: ReserveBatch, results: LaneResult[]): Promise<void> {
    try {
      const endsAtMs = performance.now() + transfersMaxMs;
      for (let round = 0; round < roundsMax && performance.now() < endsAtMs; round++) {
        const again = await this.bringMissing(lane, batch, results, { endsAtMs, fresh: round > 0 });
        if (again.length === 0) break;
        const decided = await this.lane.reserve({ ...batch, attempts: again.map((at) => batch.attempts[at]!) });
        for (const [index, at] of again.entries()) results[at] = decided[index]!;
        if (!results.some(isSoldOut)) break;
      }
      await this.describeSoldOut(batch, results);
    } catch (error) {
      // The stock of the other lanes is unknown, so "sold out" might be wrong. Nothing was reserved for these attempts.
      this.logger.warn({ lane: lane.name }, errorText(error));
      for (const [at, result] of results.entries()) if (isSoldOut(result)) results[at] = { word: 'unavailable' };
    }
  }

  /** Transfers missing units to this lane. @returns the indexes of the attempts that may succeed now */
  private async bringMissing(
    lane: Lane,
    { saleId, attempts }: ReserveBatch,
    results: readonly LaneResult[],
    { endsAtMs, fresh }: { endsAtMs: number; fresh: boolean },
  ): Promise<number[]> {
    const soldOut = soldOutByItem(results);
    const wanted = new Set(
      [...soldOut.values()]
        .flat()
        .flatMap((at) => unpackItems(attempts[at]!.items))
        .map(({ itemId }) => itemId),
    );
    const stock = new Map(
      await Promise.all(
        [...wanted].map(
          async (itemId) => [itemId, unitsAround(lane, await this.transfer.unitsOf(saleId, itemId, fresh))] as const,
        ),
      ),
    );
    const again: number[] = [];
    const timeout = wait(Math.max(0, endsAtMs - performance.now()), false);
    await Promise.all(
      [...soldOut].map(async ([itemId, places]) => {
        // Ignores attempts that want more than the sale has. Otherwise they would move units between the lanes again and again.
        const possible = places.filter((at) =>
          unpackItems(attempts[at]!.items).every((item) => {
            const { here, elsewhere } = stock.get(item.itemId)!;
            return item.quantity <= here + elsewhere;
          }),
        );
        if (possible.length === 0) return;
        const { here, elsewhere } = stock.get(itemId)!;
        const units = Math.min(
          possible.reduce((total, at) => total + quantityOf(attempts[at]!, itemId), 0) - here,
          elsewhere,
        );
        if (units <= 0 || (await Promise.race([this.transfer.bring(lane, itemId, units), timeout])))
          again.push(...possible);
      }),
    );
    return again;
  }

  /**
   * Changes the remaining `sold-out` results, so that their numbers are those of the whole sale. If the sale has enough units, but they are
   * in other lanes or in transfer, the result is `overloaded`, because a retry may succeed.
   */
  private async describeSoldOut({ saleId, attempts }: ReserveBatch, results: LaneResult[]): Promise<void> {
    for (const at of [...soldOutByItem(results).values()].flat()) {
      results[at] = { word: 'overloaded' };
      for (const { itemId, quantity } of unpackItems(attempts[at]!.items)) {
        const { lanes, complete } = await this.transfer.unitsOf(saleId, itemId);
        const remaining = sum(lanes, ({ available, moving }) => Math.max(0, available) + moving);
        if (quantity <= remaining) continue;
        results[at] = complete
          ? {
              word: 'sold-out',
              itemId,
              remaining,
              mayReturn: sum(lanes, ({ unsettled, moving }) => unsettled - moving) > 0,
            }
          : { word: 'unavailable' };
        break;
      }
    }
  }
}

const isSoldOut = (result: LaneResult): result is SoldOut => result.word === 'sold-out';
const quantityOf = ({ items }: ReserveAttempt, itemId: string): number =>
  unpackItems(items).find((item) => item.itemId === itemId)?.quantity ?? 0;

/**
 * The free units in this lane, and in all other lanes together. After a rebuild the number of a lane can be negative; then it counts as 0
 * for the others.
 */
function unitsAround(lane: Lane, { lanes }: SaleUnits): { here: number; elsewhere: number } {
  return {
    here: lanes.find((one) => one.lane === lane)?.available ?? 0,
    elsewhere: sum(
      lanes.filter((one) => one.lane !== lane),
      ({ available }) => Math.max(0, available),
    ),
  };
}

const sum = (lanes: SaleUnits['lanes'], of: (lane: SaleUnits['lanes'][number]) => number): number =>
  lanes.reduce((total, lane) => total + of(lane), 0);

/** The indexes of the sold-out attempts, by the item that they lack. */
function soldOutByItem(results: readonly LaneResult[]): Map<string, number[]> {
  const places = [...results.keys()].filter((at) => isSoldOut(results[at]!));
  return Map.groupBy(places, (at) => (results[at] as SoldOut).itemId);
}
