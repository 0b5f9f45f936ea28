import { randomBytes } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { laneAccount } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { Fence } from '../fence/fence.js';
import type { Lane } from '../fence/lane-registry.js';
import { RedisClock } from '../fence/redis-clock.js';
import { unitsMoved } from '../metrics.js';
import { RecordStore, type ItemUnits } from '../stock/record.store.js';
import { LaneReserver } from './lane-reserver.js';

const takeMaxMs = 1_000;
/**
 * How long to wait until Postgres has booked a transfer. During this time no more units are requested for the same lane and item. It is
 * longer than a restart of the order service takes.
 */
const inTransferMaxMs = 30_000;
/** How often to check whether a transfer is booked: `soon` while a buyer waits for the units, `later` after that. */
const pollMs = { soon: 10, later: 250 };
const soonMs = 500;
/** The stock of the other lanes is cached for this time, because many requests need it at the same time when an item runs out. */
const unitsCachedMs = 20;

/** The units of one item in each lane of a sale that sells now. */
export interface SaleUnits {
  lanes: readonly (ItemUnits & { lane: Lane })[];
  /** False if a lane does not sell now, so that its stock is unknown. */
  complete: boolean;
}

/** A transfer of units that are reserved in the lane `from`. `rid` is the id of this reservation. */
interface Transfer {
  readonly from: Lane;
  readonly rid: string;
}

/**
 * Moves units between the lanes of a sale. First the units are reserved in one lane, as for a buyer. Then Postgres changes the allotments
 * of both lanes in one transaction, and sends the other lane its new allotment. All steps use the same id, so a fault between them neither
 * loses nor creates units.
 */
@Injectable()
export class LaneTransfer {
  /** The current transfers, by receiving lane and item. Later callers wait for the same transfer. */
  private readonly inTransfer = new Map<string, Promise<boolean>>();
  private readonly cachedUnits = new Map<string, Promise<SaleUnits>>();

  constructor(
    private readonly lane: LaneReserver,
    private readonly records: RecordStore,
    private readonly fence: Fence,
    private readonly clock: RedisClock,
  ) {}

  /**
   * The units of an item in all lanes of the sale.
   * @param fresh read the units again, even if they are cached
   * @throws InfrastructureError
   */
  unitsOf(saleId: string, itemId: string, fresh = false): Promise<SaleUnits> {
    const name = `${saleId}/${itemId}`;
    const cached = fresh ? undefined : this.cachedUnits.get(name);
    if (cached) return cached;
    const units = this.readUnits(saleId, itemId);
    this.cachedUnits.set(name, units);
    setTimeout(() => {
      if (this.cachedUnits.get(name) === units) this.cachedUnits.delete(name);
    }, unitsCachedMs);
    return units;
  }

  /**
   * Transfers units of an item to this lane, or as many as the other lanes have. Takes at least half of the free units of another lane, so
   * that not every unit needs its own transfer. Resolves with true when the transfer is finished, even if it failed, and with false if no
   * other lane had units. A caller may stop waiting: the units then stay in this lane for the next buyer.
   * @throws InfrastructureError
   */
  bring(to: Lane, itemId: string, units: number): Promise<boolean> {
    const name = `${to.name}/${itemId}`;
    let transfer = this.inTransfer.get(name);
    if (!transfer) {
      transfer = this.transfer(to, itemId, units).finally(() => this.inTransfer.delete(name));
      this.inTransfer.set(name, transfer);
    }
    return transfer;
  }

  private async readUnits(saleId: string, itemId: string): Promise<SaleUnits> {
    const lanes = await this.fence.findLanes(saleId);
    const open = lanes.filter((lane) => lane.open);
    const units = await Promise.all(
      open.map(async (lane) => ({ lane, ...(await this.records.item(lane.keys, itemId)) })),
    );
    return { lanes: units, complete: open.length > 0 && open.length === open[0]!.view?.lanes };
  }

  private async transfer(to: Lane, itemId: string, units: number): Promise<boolean> {
    const { lanes } = await this.readUnits(to.saleId, itemId);
    const others = lanes.filter(({ lane }) => lane !== to).sort((a, b) => b.available - a.available);
    let missing = units;
    const takes: Promise<Transfer | null>[] = [];
    for (const { lane, available } of others) {
      if (missing <= 0 || available <= 0) break;
      const quantity = Math.max(Math.ceil(available / 2), Math.min(available, missing));
      takes.push(this.take(lane, to, itemId, quantity));
      missing -= quantity;
    }
    const transfers = (await Promise.all(takes)).filter((one) => one !== null);
    await this.untilRecorded(transfers);
    return transfers.length > 0;
  }

  /**
   * Reserves the units in the lane `from`. If the outcome is unknown, the relay and the reaper publish the reservation again, as for every
   * buyer.
   */
  private async take(from: Lane, to: Lane, itemId: string, quantity: number): Promise<Transfer | null> {
    const rid = `${from.saleId}.${randomBytes(16).toString('base64url')}`;
    const attempt = {
      rid,
      accountId: laneAccount(to.lane),
      ipHash: '',
      gate: 'transfer' as const,
      items: `${itemId}:${quantity}`,
    };
    const [result] = await this.lane.reserve({
      saleId: from.saleId,
      lane: from.lane,
      deadlineAtMs: this.clock.now() + takeMaxMs,
      attempts: [attempt],
    });
    if (result?.word === 'reserved') unitsMoved.inc(quantity);
    return result?.word === 'reserved' || result?.word === 'outcome-unknown' ? { from, rid } : null;
  }

  /**
   * Waits until Postgres has booked the transfers. Checks the lanes that give the units, because they are updated only after the receiving
   * lane has its units.
   */
  private async untilRecorded(transfers: readonly Transfer[]): Promise<void> {
    const startedAtMs = performance.now();
    for (let open = transfers; open.length > 0 && performance.now() - startedAtMs < inTransferMaxMs;) {
      await wait(performance.now() - startedAtMs < soonMs ? pollMs.soon : pollMs.later);
      const records = await Promise.all(open.map(({ from, rid }) => this.records.find(from.keys, rid)));
      open = open.filter((_, at) => records[at]?.version === 0);
    }
  }
}
